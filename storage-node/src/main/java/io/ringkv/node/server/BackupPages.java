package io.ringkv.node.server;

import io.ringkv.node.core.service.backup.Backups;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.ProcessShards;
import io.ringkv.runtime.ServerLoop;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Handles {@code BACKUP READ} on a node with several shards. A client reads one sequence of pages from each node. The
 * shards take turns in it, so that no snapshot is released for being idle. Those of an abandoned backup are released
 * only after that timeout, because the shards do not see the client's connection.
 */
final class BackupPages {
    /** As many as a shard keeps snapshots. */
    private static final int BACKUPS_MAX = 4;

    private static final Reply SHARD_GONE = Reply.error(
            ErrorCode.UNAVAILABLE,
            "a shard with a part of this backup has been retired. Start a new backup");

    /** The next page of one shard. */
    private record Position(int shard, long page) {}

    private final ProcessShards group;

    /** In the order of their last use. */
    private final Map<String, Sequence> byId = new LinkedHashMap<>(BACKUPS_MAX, 1, true);

    BackupPages(ProcessShards group) {
        this.group = group;
    }

    synchronized CompletableFuture<Reply> read(Request read) {
        Sequence known = byId.get(read.argument(1));
        return known != null
                ? known.read(read)
                : findShards(read, group.loops()).thenCompose(first -> begin(read, first));
    }

    /** Returns the first page of any shard, which lists the shards that have a part of the backup. */
    private static CompletableFuture<Reply> findShards(Request read, List<ServerLoop> loops) {
        return loops.get(0)
                .submitToShard(page(read, 0))
                .thenCompose(reply -> reply.isError(ErrorCode.BAD_ARGUMENT) && loops.size() > 1
                        ? findShards(read, loops.subList(1, loops.size()))
                        : CompletableFuture.completedFuture(reply));
    }

    private static Request page(Request read, long page) {
        return read.toBuilder().option(Option.POS, page).build();
    }

    private synchronized CompletableFuture<Reply> begin(Request read, Reply firstPage) {
        if (firstPage.isError()) {
            return CompletableFuture.completedFuture(firstPage);
        }
        String shards = Objects.requireNonNullElse(firstPage.field(Backups.SHARDS), "0");
        Sequence sequence = byId.computeIfAbsent(read.argument(1), id -> new Sequence(shards));
        if (byId.size() > BACKUPS_MAX) {
            byId.remove(byId.keySet().iterator().next());
        }
        return sequence.read(read);
    }

    /** The pages of one backup. As on a shard, the previous page can be read again. */
    private final class Sequence {
        /** The shard that has the current page is the first. */
        private final Deque<Position> unfinished = new ArrayDeque<>();

        private long current;
        private boolean isCurrentRead;
        private boolean isCurrentLastOfShard;

        Sequence(String shards) {
            for (String shard : shards.split(",", -1)) {
                unfinished.add(new Position(Integer.parseInt(shard), 0));
            }
        }

        synchronized CompletableFuture<Reply> read(Request read) {
            long wanted = read.longOption(Option.POS, 0);
            if (wanted == current + 1 && isCurrentRead && !isFinished()) {
                advance();
            }
            if (wanted != current) {
                return CompletableFuture.completedFuture(Reply.error(
                        ErrorCode.BAD_ARGUMENT,
                        "page " + (isCurrentRead ? current + 1 : current) + " comes next, not "
                                + wanted));
            }
            Position position = unfinished.element();
            ServerLoop loop = group.loop(position.shard);
            return loop == null
                    ? CompletableFuture.completedFuture(SHARD_GONE)
                    : loop.submitToShard(page(read, position.page))
                            .thenApply(reply -> received(wanted, reply));
        }

        private boolean isFinished() {
            return isCurrentLastOfShard && unfinished.size() == 1;
        }

        private void advance() {
            Position done = unfinished.remove();
            if (!isCurrentLastOfShard) {
                unfinished.add(new Position(done.shard, done.page + 1));
            }
            current++;
            isCurrentRead = false;
        }

        private synchronized Reply received(long number, Reply page) {
            if (page.isError()) {
                return page;
            }
            if (number == current) {
                isCurrentRead = true;
                isCurrentLastOfShard = page.field("last") != null;
            }
            Reply renumbered = Reply.ok()
                    .withItems(page.items())
                    .with("db", page.longField("db", 0))
                    .withBlock(Objects.requireNonNull(page.block()));
            return number == current && isFinished() ? renumbered.with("last", 1) : renumbered;
        }
    }
}
