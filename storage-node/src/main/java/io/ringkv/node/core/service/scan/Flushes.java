package io.ringkv.node.core.service.scan;

import io.ringkv.model.request.ScanRequest;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.Timeout;
import io.ringkv.redis.request.VerbAction;

import java.util.List;

/** Turns a {@code DELETE_ALL} of several whole slots into a cross-slot transaction, which makes it atomic. */
public final class Flushes {
    private static final List<String> COMMANDS = List.of("flushdb", "flushall");

    /** A transaction needs a key, in whose slot it stores its request id. */
    private static final Action FIRST_KEY = VerbAction.exists(new byte[0]);

    private Flushes() {}

    /** Whether a client's request deletes all keys of a database. */
    static boolean isFlush(ScanRequest request) {
        return request.verb() == Verb.DELETE_ALL
                && !request.scope().hasSlot()
                && request.page().cursor() == null
                && !request.header().isForwarded()
                && request.filter().bounds().stream().allMatch(prefix -> prefix.length == 0);
    }

    /** Whether the batch, or one of its commands, deletes all keys of a database. */
    public static boolean isFlush(BatchAction batch) {
        return batch.isFlush()
                || batch.anyPart(part -> part instanceof CommandAction command
                        && COMMANDS.contains(command.args().name()));
    }

    public static boolean needsTransaction(ScanRequest request) {
        return isFlush(request)
                && (request.database() == 0 || request.scope().allDatabases())
                && !request.scope().onlyThisNode();
    }

    public static DataRequest transactionOf(ScanRequest request) {
        BatchAction.Mode mode = request.scope().allDatabases()
                ? BatchAction.Mode.FLUSH_ALL
                : BatchAction.Mode.FLUSH_DATABASE;
        Route route = Route.DEFAULT
                .with(Route.Scope.CROSS_SLOT)
                .with(Timeout.of(request.header().timeoutNanos()));
        return new DataRequest(new BatchAction(List.of(FIRST_KEY), mode), route, Origin.DEFAULT);
    }
}
