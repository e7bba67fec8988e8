package io.ringkv.node.core.service.scan;

import io.ringkv.node.core.request.codec.RequestParser;
import io.ringkv.node.core.request.model.Action;
import io.ringkv.node.core.request.model.BatchAction;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Origin;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.request.model.VerbAction;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.List;

/** Turns a {@code DELETE_ALL} of several whole slots into a cross-slot transaction, which makes it atomic. */
public final class Flushes {
    private static final List<String> COMMANDS = List.of("flushdb", "flushall");

    /** A transaction needs a key, in whose slot it stores its request id. */
    private static final Action FIRST_KEY = VerbAction.exists(new byte[0]);

    private Flushes() {}

    /** Whether a client's request deletes all keys of a database. */
    static boolean isFlush(Request request) {
        return request.verb() == Verb.DELETE_ALL
                && !request.has(Option.SLOT)
                && !request.has(Option.CURSOR)
                && !request.has(Option.FORWARDED)
                && request.arguments().stream().allMatch(prefix -> prefix.length == 0);
    }

    /** Whether the batch, or one of its commands, deletes all keys of a database. */
    public static boolean isFlush(BatchAction batch) {
        return batch.isFlush()
                || batch.anyPart(part -> part instanceof CommandAction command
                        && COMMANDS.contains(command.args().name()));
    }

    public static boolean needsTransaction(Request request, int format) {
        return isFlush(request)
                && format >= Formats.FLUSH_MARKS
                && (request.database() == 0 || request.has(Option.ALL_DATABASES))
                && !request.has(Option.OWN);
    }

    public static DataRequest transactionOf(Request request) {
        BatchAction.Mode mode = request.has(Option.ALL_DATABASES)
                ? BatchAction.Mode.FLUSH_ALL
                : BatchAction.Mode.FLUSH_DATABASE;
        Route route = Route.DEFAULT
                .with(Route.Scope.CROSS_SLOT)
                .with(RequestParser.routeOf(request).timeout());
        return new DataRequest(new BatchAction(List.of(FIRST_KEY), mode), route, Origin.DEFAULT);
    }
}
