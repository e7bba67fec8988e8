package io.ringkv.cli.command.transfer.content;

import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.collection.CommandSink;
import io.ringkv.redis.wire.RespValue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** Sends the commands that read one collection, with pages whose size follows that of the elements. */
public final class KeyCalls {
    /** Small, because each element may be as large as a string. */
    static final int FIRST_COUNT = 16;

    private static final int COUNT_MAX = 1_000;
    private static final int GROWTH_MAX = 8;
    private static final long PAGE_BYTES = 256 << 10;

    /** The errors that mean that the key, or a group of the stream, was deleted or replaced meanwhile. */
    private static final List<String> GONE =
            List.of("WRONGTYPE", "ERR no such key", "ERR not found", "NOGROUP");

    /** A command that was sent, and its reply. */
    record Call(String name, CompletableFuture<RespValue> reply) {}

    private final CommandServer server;
    private int count = FIRST_COUNT;
    private String lastCommand = "";

    KeyCalls(CommandServer server) {
        this.server = server;
    }

    /** Returns byte arrays as they are, and anything else as its text. */
    public static List<byte[]> words(Object... words) {
        return CommandSink.words(words);
    }

    Call send(Object... words) {
        return new Call(words[0].toString(), server.send(words(words)));
    }

    /** Returns the elements of an array reply; none if the key is gone. */
    List<RespValue> await(Call call) {
        RespValue reply = awaitAny(call);
        return isGone(reply) ? List.of() : elements(reply, 0);
    }

    /** Returns the bytes of a reply that is no array; none if the key is gone. */
    byte[] awaitBytes(Call call) {
        RespValue reply = awaitAny(call);
        if (reply.type() == RespValue.Type.ERROR && !isGone(reply)) {
            throw failure(reply);
        }
        return isGone(reply) ? new byte[0] : reply.bytes();
    }

    /** Returns the reply, even if it is an error. */
    RespValue awaitAny(Call call) {
        lastCommand = call.name;
        return Window.await(call.reply);
    }

    /** Returns -1 if the key is gone. */
    long awaitNumber(Call call) {
        byte[] digits = awaitBytes(call);
        return digits.length == 0 ? -1 : WholeNumber.parse(digits);
    }

    /**
     * Like {@link #await}, for a page of elements.
     *
     * @param sent the call for {@link #count} elements
     * @param again sends it for another number of elements
     */
    List<RespValue> awaitPage(Call sent, IntFunction<Call> again) {
        RespValue reply = awaitAny(sent);
        if (reply.type() == RespValue.Type.ERROR && !isGone(reply) && count > 1) {
            // The reply may have been too large. Any other error recurs.
            count = 1;
            return awaitPage(again.apply(count), again);
        }
        long fitting = count * PAGE_BYTES / Math.max(1, bytes(reply));
        count = (int) Math.max(1, Math.min(fitting, Math.min(COUNT_MAX, GROWTH_MAX * count)));
        return isGone(reply) ? List.of() : elements(reply, 0);
    }

    /** Returns the number of elements to ask for next. */
    int count() {
        return count;
    }

    /** Returns the elements of an array in the last reply. Throws unless there are at least this many. */
    List<RespValue> elements(RespValue array, int sizeMin) {
        if (array.type() != RespValue.Type.ARRAY || array.elements().size() < sizeMin) {
            throw failure(array);
        }
        return array.elements();
    }

    RuntimeException failure(RespValue unexpected) {
        return server.failure(lastCommand, unexpected);
    }

    private static boolean isGone(RespValue reply) {
        return reply.type() == RespValue.Type.ERROR
                && GONE.stream().anyMatch(reply.text()::startsWith);
    }

    private static long bytes(RespValue value) {
        long bytes = value.bytes().length;
        for (RespValue element : value.elements()) {
            bytes += bytes(element);
        }
        return bytes;
    }
}
