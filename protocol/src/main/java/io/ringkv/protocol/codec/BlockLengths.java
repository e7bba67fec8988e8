package io.ringkv.protocol.codec;

import static io.ringkv.protocol.ErrorCode.SYNTAX;
import static io.ringkv.protocol.ErrorCode.TOO_LARGE;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The lengths of the blocks that one request line announces, in the order in which the blocks follow: the key, then the
 * value, then the blocks of options that this build does not know, as written. If the end of a block is ambiguous, the
 * server replies with an error and closes the connection. Otherwise the block's bytes could be read as requests.
 */
final class BlockLengths {
    private static final int NONE = -1;
    private static final int DIGITS_MAX = 18;
    private static final String CLOSES_SUFFIX =
            "; the end of the block is not known, so the connection closes";

    private final Limits limits;
    private final List<String> unknownNames = new ArrayList<>(0);
    private final List<Integer> unknownLengths = new ArrayList<>(0);
    private int key = NONE;
    private int value = NONE;

    BlockLengths(Limits limits) {
        this.limits = limits;
    }

    void clear() {
        key = NONE;
        value = NONE;
        unknownNames.clear();
        unknownLengths.clear();
    }

    /** True if an option of this name announces a block: length, or any name that ends in -length, in any case. */
    static boolean announces(byte[] line, int from, int to) {
        byte[] suffix = {'-', 'l', 'e', 'n', 'g', 't', 'h'};
        int start = to - suffix.length;
        boolean isPlainLength = start == from - 1;
        if (start < from && !isPlainLength) {
            return false;
        }
        for (int i = isPlainLength ? 1 : 0; i < suffix.length; i++) {
            byte b = line[start + i];
            if ((b >= 'A' && b <= 'Z' ? b + ('a' - 'A') : b) != suffix[i]) {
                return false;
            }
        }
        return true;
    }

    /**
     * Records an announced length. Returns null, or the error to send before the connection closes.
     *
     * @param known the option of this name, or null if this build has none
     * @param bytes the announced number, negative if it is malformed
     */
    @Nullable
    Reply add(@Nullable Option known, byte[] line, int from, int to, long bytes) {
        boolean isKey = known == Option.KEY_LENGTH;
        int max = isKey ? limits.keyBytesMax() : limits.blockBytesMax();
        boolean isDuplicate = isKey ? hasKey() : known == Option.LENGTH && hasValue();
        String unknownName = known == null ? lowerCase(line, from, to) : "";
        if (isDuplicate || known == null && unknownNames.contains(unknownName)) {
            return Reply.error(
                    SYNTAX,
                    optionText(line, from, to) + " is given twice" + CLOSES_SUFFIX
                            + ". Send it once");
        }
        if (bytes < 0) {
            return Reply.error(
                    SYNTAX,
                    optionText(line, from, to) + " needs a number of bytes in plain digits"
                            + CLOSES_SUFFIX);
        }
        if (bytes > max) {
            return tooLarge(
                    optionText(line, from, to), bytes, isKey ? max : limits.valueBytesMax());
        }
        if (isKey) {
            key = (int) bytes;
        } else if (known == Option.LENGTH) {
            value = (int) bytes;
        } else {
            unknownNames.add(unknownName);
            unknownLengths.add((int) bytes);
        }
        return null;
    }

    private static String optionText(byte[] line, int from, int to) {
        return "--" + PrintableText.of(line, from, to);
    }

    private static String lowerCase(byte[] line, int from, int to) {
        return new String(line, from, to - from, StandardCharsets.ISO_8859_1)
                .toLowerCase(Locale.ROOT);
    }

    int key() {
        return key;
    }

    int value() {
        return value;
    }

    boolean hasKey() {
        return key != NONE;
    }

    boolean hasValue() {
        return value != NONE;
    }

    int count() {
        return (hasKey() ? 1 : 0) + (hasValue() ? 1 : 0) + unknownLengths.size();
    }

    /** Returns the length of block i of {@link #count}. */
    int at(int i) {
        int known = (hasKey() ? 1 : 0) + (hasValue() ? 1 : 0);
        if (i >= known) {
            return unknownLengths.get(i - known);
        }
        return i == 0 && hasKey() ? key : value;
    }

    private static Reply tooLarge(String option, long bytes, int max) {
        return Reply.error(
                        TOO_LARGE,
                        option + "=" + bytes + " is above the limit, so the connection closes"
                                + " and nothing was applied. Send at most " + max + " bytes")
                .with("max", max);
    }

    /**
     * Returns a number of bytes written in plain digits, or -1. Signs, spaces and leading zeros are rejected, because
     * two parsers could interpret them differently.
     */
    static long parse(byte[] line, int from, int to) {
        if (from == to || to - from > DIGITS_MAX || line[from] == '0' && to - from > 1) {
            return -1;
        }
        long number = 0;
        for (int i = from; i < to; i++) {
            int digit = line[i] - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            number = number * 10 + digit;
        }
        return number;
    }
}
