package io.ringkv.redis.command;

import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.wire.CommandReader;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A script with its keys and arguments. It travels as the block of an {@code EVAL} request, encoded like the Redis command.
 *
 * @param digest whether {@code script} is the SHA-1 of the source, as for {@code EVALSHA}
 */
public record ScriptCall(boolean digest, byte[] script, List<byte[]> keys, List<byte[]> arguments) {
    private static final byte[] EVAL = "eval".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] EVALSHA = "evalsha".getBytes(StandardCharsets.US_ASCII);

    /** Returns the same call with the source in place of the digest. */
    public ScriptCall with(byte[] source) {
        return new ScriptCall(false, source, keys, arguments);
    }

    public byte[] encode() {
        List<byte[]> words = new ArrayList<>(
                List.of(digest ? EVALSHA : EVAL, script, WholeNumber.text(keys.size())));
        words.addAll(keys);
        words.addAll(arguments);
        return RespArray.encode(words);
    }

    /** @throws IllegalArgumentException if the block is malformed */
    public static ScriptCall decode(byte[] block) {
        List<byte[]> words = CommandReader.parse(block);
        long count = words.size() >= 3 && WholeNumber.isNumber(words.get(2))
                ? WholeNumber.parse(words.get(2))
                : -1;
        if (count < 0 || count > words.size() - 3) {
            throw new IllegalArgumentException(
                    "the block needs EVAL, a script, the number of keys and these keys");
        }
        int keysEnd = 3 + (int) count;
        return new ScriptCall(
                words.get(0).length == EVALSHA.length,
                words.get(1),
                List.copyOf(words.subList(3, keysEnd)),
                List.copyOf(words.subList(keysEnd, words.size())));
    }
}
