package io.ringkv.runtime.stats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.PrintableText;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.session.ClientState;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One entry of the slow log. Only {@link #packedItem} has values.
 *
 * @param key shortened and printable; null for a verb without a key
 * @param atMillis when the request arrived, in milliseconds since 1970
 * @param tookMicros the time from arrival to reply
 * @param status the first word of the reply, or the error code
 * @param from the sender's address
 * @param forwarded whether another node forwarded the request; the client's latency then includes both nodes
 * @param command the shortened words of a Redis command as a RESP array; null for a verb
 */
record SlowRequest(
        long id,
        String verb,
        @Nullable String key,
        long atMillis,
        long tookMicros,
        String status,
        String from,
        String clientName,
        @Nullable String trace,
        boolean forwarded,
        @Nullable String command) {
    /** The status of a request whose client disconnected before the reply. */
    static final String CLIENT_LEFT = "LEFT";

    // Redis' limits.
    private static final int WORDS_MAX = 32;
    private static final int WORD_BYTES_MAX = 128;

    /** @param isInFrame whether the request came in a frame of another node */
    static SlowRequest of(
            long id,
            Request request,
            long tookNanos,
            String status,
            String from,
            boolean isInFrame) {
        return new SlowRequest(
                id,
                request.name(),
                request.hasKey() ? PrintableText.of(request.key()) : null,
                startMillis(tookNanos),
                tookNanos / 1_000,
                status,
                from,
                "",
                request.option(Option.TRACE),
                isInFrame || request.has(Option.FORWARDED) && request.has(Option.EPOCH),
                request.invocation() instanceof Args args ? shortened(args) : null);
    }

    static SlowRequest of(
            ClientState client,
            Args command,
            long tookNanos,
            String status,
            @Nullable String trace) {
        List<byte[]> keys = command.keys();
        return new SlowRequest(
                client.server().nextSlowLogId(),
                command.name().toUpperCase(Locale.ROOT),
                keys.isEmpty() ? null : PrintableText.of(keys.get(0)),
                startMillis(tookNanos),
                tookNanos / 1_000,
                status,
                client.address(),
                client.name(),
                trace,
                false,
                shortened(command));
    }

    static String statusOf(Reply reply) {
        String code = reply.errorCode();
        return code == null ? reply.line().words().get(0) : code;
    }

    private static long startMillis(long tookNanos) {
        return System.currentTimeMillis() - tookNanos / 1_000_000;
    }

    private static String shortened(Args command) {
        int kept = command.count() > WORDS_MAX ? WORDS_MAX - 1 : command.count();
        int nameWords = command.name().contains("|") ? 2 : 1;
        List<String> words = new ArrayList<>();
        for (int i = 0; i < kept; i++) {
            words.add(
                    i >= nameWords && command.command().has(Flag.SECRET)
                            ? "(redacted)"
                            : shortened(command.bytes(i)));
        }
        if (kept < command.count()) {
            words.add("... (" + (command.count() - kept) + " more arguments)");
        }
        return new String(
                RespArray.encode(
                        words.stream().map(word -> word.getBytes(ISO_8859_1)).toList()),
                ISO_8859_1);
    }

    private static String shortened(byte[] word) {
        String start = new String(word, 0, Math.min(word.length, WORD_BYTES_MAX), ISO_8859_1);
        return word.length > WORD_BYTES_MAX
                ? start + "... (" + (word.length - WORD_BYTES_MAX) + " more bytes)"
                : start;
    }

    int commandBytes() {
        return command == null ? 0 : command.length();
    }

    Item packedItem() {
        Item item = item().with("id", id);
        Item named = clientName.isEmpty() ? item : item.with("name", clientName);
        return command == null ? named : named.withBlock(command.getBytes(ISO_8859_1));
    }

    Item item() {
        Item item = (key == null ? Item.of(verb) : Item.of(verb, key))
                .with("at-ms", atMillis)
                .with("took-us", tookMicros)
                .with("status", status)
                .with("from", from);
        Item traced = trace == null ? item : item.with("trace", trace);
        return forwarded ? traced.with("forwarded", 1) : traced;
    }
}
