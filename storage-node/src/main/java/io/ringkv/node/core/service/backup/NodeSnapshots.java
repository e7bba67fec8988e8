package io.ringkv.node.core.service.backup;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * This node's snapshot for each backup, kept until the client has read it. Old rows take space, so a snapshot is
 * released when its client disconnects or is idle for a minute.
 */
final class NodeSnapshots {
    private static final long IDLE_TIMEOUT_NANOS = 60_000_000_000L;
    private static final int OPEN_MAX = 4;
    private static final long NO_CONNECTION = -1;

    private static final class OpenSnapshot {
        final NodeSnapshot snapshot;
        long readerConnection = NO_CONNECTION;
        long usedAt;

        OpenSnapshot(NodeSnapshot snapshot, long now) {
            this.snapshot = snapshot;
            this.usedAt = now;
        }
    }

    private final Map<String, OpenSnapshot> byId = new LinkedHashMap<>();

    /** Adds a snapshot. At the limit, the one that has been idle longest is released. */
    void add(long now, String id, NodeSnapshot snapshot) {
        if (byId.size() >= OPEN_MAX) {
            release(Collections.min(
                            byId.entrySet(),
                            Comparator.comparingLong(open -> open.getValue().usedAt))
                    .getKey());
        }
        byId.put(id, new OpenSnapshot(snapshot, now));
    }

    /** Returns the reply to {@code BACKUP READ}: one page, or an error. */
    Reply handleRead(long now, long connection, Request request) {
        boolean isRead = request.argument(0).toUpperCase(Locale.ROOT).equals("READ");
        if (!isRead || request.arguments().size() != 2) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "BACKUP takes BEGIN, READ with a backup id, SAVED, START or STATUS; HELP BACKUP has the others");
        }
        String id = request.argument(1);
        OpenSnapshot open = byId.get(id);
        if (open == null) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "this node has no rows of backup " + id
                            + " any more: it has restarted, is low on disk space, or received no read for a minute. Start a new backup");
        }
        open.usedAt = now;
        open.readerConnection = connection;
        return open.snapshot.read(request.longOption(Option.POS, 0), request.has(Option.FORMAT));
    }

    void release(String id) {
        OpenSnapshot released = byId.remove(id);
        if (released != null) {
            released.snapshot.close();
        }
    }

    void tick(long now) {
        releaseIf(open -> now - open.usedAt >= IDLE_TIMEOUT_NANOS);
    }

    void disconnected(long connection) {
        releaseIf(open -> open.readerConnection == connection);
    }

    void releaseAll() {
        releaseIf(open -> true);
    }

    private void releaseIf(Predicate<OpenSnapshot> condition) {
        byId.values().removeIf(open -> {
            boolean matches = condition.test(open);
            if (matches) {
                open.snapshot.close();
            }
            return matches;
        });
    }
}
