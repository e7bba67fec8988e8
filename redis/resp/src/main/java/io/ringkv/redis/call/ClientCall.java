package io.ringkv.redis.call;

import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A command on its way from a client, which routes and retries it by its {@link Signature}. It cannot be executed. */
public final class ClientCall implements Invocation {
    private final Signature signature;
    private final List<byte[]> words;
    private final long size;
    private final List<byte[]> keys = new ArrayList<>();

    private ClientCall(Signature signature, List<byte[]> words) {
        this.signature = signature;
        this.words = words;
        long bytes = 0;
        for (byte[] word : words) {
            bytes += word.length;
        }
        this.size = bytes;
        signature.keys().forEach(positions -> positions.addKeys(words, keys));
    }

    /**
     * Returns the request with which a client sends a command, and gets the reply in RESP. A command that this build does not
     * know is sent too, because the server may be newer.
     *
     * @throws IllegalArgumentException if there is no command, or it would change a connection that other requests share
     */
    public static Request request(List<byte[]> words) {
        if (words.isEmpty()) {
            throw new IllegalArgumentException("a command needs a name, such as GET");
        }
        Signature signature = Signatures.find(words);
        if (signature != null && signature.stateful()) {
            throw new IllegalArgumentException(
                    signature.title()
                            + " needs a dedicated connection, so nothing was sent; use a Redis client, or netcat");
        }
        if (signature != null && signature.accepts(words.size())) {
            return Request.call(new ClientCall(signature, words));
        }
        return Request.builder(Verb.CALL).value(RespArray.encode(words)).build();
    }

    /** Whether the command waits if there is no data. */
    public static boolean blocks(Invocation command) {
        return timeoutOf(command).waits(command.words());
    }

    /** Returns the timeout of a command that {@link #blocks}; 0 for none. */
    public static long blockMillis(Invocation command) throws RespException {
        return timeoutOf(command).millis(command.words());
    }

    /** By name, because a tool may also send commands that a server's codec has parsed. */
    private static BlockTimeout timeoutOf(Invocation command) {
        Signature signature = Signatures.named(command.name());
        return signature == null ? BlockTimeout.NONE : signature.timeout();
    }

    @Override
    public String name() {
        return signature.name();
    }

    @Override
    public List<byte[]> words() {
        return words;
    }

    @Override
    public List<byte[]> keys() {
        return keys;
    }

    @Override
    public boolean writes() {
        return signature.writes();
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClientCall that
                && Arrays.deepEquals(words.toArray(), that.words.toArray());
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(words.toArray());
    }

    /** For logs, so it shows only the name and the first key. */
    @Override
    public String toString() {
        return signature.title()
                + (keys.isEmpty() ? "" : " " + new String(keys.get(0), StandardCharsets.UTF_8));
    }
}
