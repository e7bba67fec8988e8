package io.ringkv.model.keys;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.value.WholeNumber;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A hash field with a deadline, which is a command of its own in a {@link CollectionPart}.
 *
 * @param deadlineMs in milliseconds since 1970
 */
public record ExpiringField(byte[] name, byte[] value, long deadlineMs) {
    static final String COMMAND = "HSETEX";

    private static final int WORDS = 7;

    /** Returns the command that sets a field, without the key. The deadline may be {@link Row#NEVER}. */
    public static List<byte[]> toCommand(byte[] name, byte[] value, long deadlineMs) {
        return deadlineMs == Row.NEVER
                ? List.of(ascii("HSET"), name, value)
                : List.of(
                        ascii(COMMAND),
                        ascii("PXAT"),
                        WholeNumber.text(deadlineMs),
                        ascii("FIELDS"),
                        ascii("1"),
                        name,
                        value);
    }

    /** Returns null for a command that {@link #toCommand} does not produce for a field with a deadline. */
    public static @Nullable ExpiringField ofCommand(List<byte[]> command) {
        return command.size() == WORDS
                        && CollectionPart.name(command).equals(COMMAND)
                        && WholeNumber.isNumber(command.get(2))
                ? new ExpiringField(
                        command.get(WORDS - 2),
                        command.get(WORDS - 1),
                        WholeNumber.parse(command.get(2)))
                : null;
    }

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }
}
