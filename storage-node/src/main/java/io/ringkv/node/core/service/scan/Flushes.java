package io.ringkv.node.core.service.scan;

import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;

import java.util.List;

/** Turns a {@code DELETE_ALL} of several whole slots into a cross-slot transaction, which makes it atomic. */
public final class Flushes {
    private static final List<Option> NARROWING = List.of(Option.FORWARDED, Option.OWN);

    /** A transaction needs a key, in whose slot it stores its request id. */
    private static final Request FIRST_KEY =
            Request.builder(Verb.EXISTS).argument("").build();

    private Flushes() {}

    /** Whether a client's request, or a part of it, deletes all keys of a database. */
    public static boolean isFlush(Request request) {
        return switch (request.verb()) {
            case DELETE_ALL ->
                !request.has(Option.SLOT)
                        && !request.has(Option.CURSOR)
                        && request.arguments().stream().allMatch(prefix -> prefix.length == 0);
            case BATCH ->
                request.has(Option.FLUSH) || request.parts().stream().anyMatch(Flushes::isFlush);
            default ->
                request.invocation() instanceof Args args
                        && (args.name().equals("flushdb") || args.name().equals("flushall"));
        };
    }

    public static boolean needsTransaction(Request request, int format) {
        return request.verb() == Verb.DELETE_ALL
                && isFlush(request)
                && format >= Formats.FLUSH_MARKS
                && (request.database() == 0 || request.has(Option.ALL_DATABASES))
                && NARROWING.stream().noneMatch(request::has);
    }

    public static Request transactionOf(Request request) {
        Request.Builder batch =
                Request.builder(Verb.BATCH).option(Option.CROSS_SLOT).option(Option.FLUSH);
        if (request.has(Option.ALL_DATABASES)) {
            batch.option(Option.ALL_DATABASES);
        }
        String timeout = request.option(Option.TIMEOUT);
        if (timeout != null) {
            batch.option(Option.TIMEOUT, timeout);
        }
        return batch.parts(List.of(FIRST_KEY)).build();
    }
}
