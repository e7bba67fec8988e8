package io.ringkv.node.server;

import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.model.settings.Settings;
import io.ringkv.node.core.replication.scrub.Repair;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.NodeWideRequests;
import io.ringkv.runtime.ProcessShards;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Handles the requests for a whole node: it sends each to every shard, and merges their replies. */
final class AllShards implements NodeWideRequests {
    private static final long TIMEOUT_SECONDS = 4;
    private static final Reply NO_REPLY = Reply.error(
            ErrorCode.TIMEOUT,
            "a shard of this node did not answer in time; its disk may hang. See: kv status");
    private static final Request REPAIR_STATUS =
            Request.builder(Verb.REPAIR).argument("STATUS").build();

    private final ProcessShards group;
    private final BackupPages backups;

    AllShards(ProcessShards group) {
        this.group = group;
        this.backups = new BackupPages(group);
    }

    @Override
    public boolean covers(Request request) {
        return switch (request.verb()) {
            case STATS, SLOWLOG, REPAIR, EXPLAIN -> true;
            case INFO ->
                request.argumentCount() == 0
                        || Stream.of(Settings.SECTION, LiveCopy.SECTION)
                                .noneMatch(request.argument(0)::equalsIgnoreCase);
            case BACKUP ->
                !request.has(Option.FORWARDED)
                        && request.argumentCount() == 2
                        && request.argument(0).equalsIgnoreCase("READ");
            default -> false;
        };
    }

    @Override
    public CompletableFuture<Reply> execute(Request request) {
        if (group.longestTurnAgeNanos() > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
            // Further requests would only pile up in that loop's queue.
            return CompletableFuture.completedFuture(NO_REPLY);
        }
        CompletableFuture<Reply> reply;
        if (request.verb() == Verb.BACKUP) {
            reply = backups.read(request);
        } else if (request.verb() == Verb.REPAIR && request.argument(0).equalsIgnoreCase("START")) {
            reply = askAll(REPAIR_STATUS).thenCompose(status -> startScrub(request, status));
        } else {
            reply = askAll(request);
        }
        return reply.completeOnTimeout(NO_REPLY, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** A client that repeats a refused start must not restart the shards that have finished, or it would never succeed. */
    private CompletableFuture<Reply> startScrub(Request start, Reply status) {
        return "full".equals(status.field("pace"))
                ? CompletableFuture.completedFuture(Repair.stillRuns(status.longField("sweep", 0)))
                : askAll(start);
    }

    private CompletableFuture<Reply> askAll(Request request) {
        List<CompletableFuture<Reply>> replies =
                group.loops().stream().map(loop -> loop.submitToShard(request)).toList();
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> ShardReplies.merge(
                        request, replies.stream().map(CompletableFuture::join).toList()));
    }
}
