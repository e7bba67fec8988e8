package io.ringkv.redis.command;

import io.ringkv.protocol.ParsedValue;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.wire.CommandReader;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A script with its keys and arguments. It travels as the block of an {@code EVAL} request, encoded like the Redis command.
 *
 * @param digest whether {@code source} is the SHA-1 of the source, as for {@code EVALSHA}
 * @param function the function of {@code FCALL}; {@code source} is then its library, or empty until a node has looked it up
 */
public record ScriptCall(
        boolean digest,
        ScriptSource source,
        List<byte[]> keys,
        List<byte[]> arguments,
        @Nullable String function)
        implements ParsedValue {
    /** The memory of a key or an argument besides its bytes. */
    private static final int WORD_BYTES = 24;

    private static final String FCALL = "fcall ";
    private static final byte[] EVAL = "eval".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] EVALSHA = "evalsha".getBytes(StandardCharsets.US_ASCII);

    public ScriptCall(boolean digest, byte[] script, List<byte[]> keys, List<byte[]> arguments) {
        this(digest, new ScriptSource(script), keys, arguments, null);
    }

    /**
     * Returns the call of an {@code EVAL} request.
     *
     * @throws IllegalArgumentException if the block is malformed
     */
    public static ScriptCall of(Request eval) {
        return eval.parsedValue() instanceof ScriptCall call ? call : decode(eval.requiredValue());
    }

    public byte[] script() {
        return source.bytes();
    }

    /** Returns the same call with this source in place of its digest or source. */
    public ScriptCall with(ScriptSource other) {
        return new ScriptCall(false, other, keys, arguments, function);
    }

    @Override
    public long size() {
        return (source.isRepetition() ? 0 : script().length) + sizeOf(keys) + sizeOf(arguments);
    }

    private static long sizeOf(List<byte[]> words) {
        long bytes = 0;
        for (int i = 0; i < words.size(); i++) {
            bytes += WORD_BYTES + words.get(i).length;
        }
        return bytes;
    }

    @Override
    public byte[] encode() {
        byte[] name = function != null
                ? (FCALL + function).getBytes(StandardCharsets.UTF_8)
                : digest ? EVALSHA : EVAL;
        List<byte[]> words =
                new ArrayList<>(List.of(name, script(), WholeNumber.text(keys.size())));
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
        String name = new String(words.get(0), StandardCharsets.UTF_8);
        String function = name.startsWith(FCALL) ? name.substring(FCALL.length()) : null;
        return new ScriptCall(
                function == null && words.get(0).length == EVALSHA.length,
                new ScriptSource(words.get(1)),
                List.copyOf(words.subList(3, keysEnd)),
                List.copyOf(words.subList(keysEnd, words.size())),
                function);
    }
}
