package io.ringkv.node.core.backup;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * This node's snapshot for each backup, kept until the client has read it. Old rows take space, so a snapshot is
 * released when its client disconnects or is idle for a minute.
 */
final class FrozenParts {
    private static final long IDLE_NANOS_MAX = 60_000_000_000L;
    private static final int OPEN_MAX = 4;
    private static final long NOBODY = -1;

    private static final class Open {
        final FrozenPart part;
        long reader = NOBODY;
        long usedAt;

        Open(FrozenPart part, long now) {
            this.part = part;
            this.usedAt = now;
        }
    }

    private final Map<String, Open> byId = new LinkedHashMap<>();

    /** Adds a snapshot. At the limit, the oldest one is released. */
    void add(long now, String id, FrozenPart part) {
        if (byId.size() >= OPEN_MAX) {
            end(byId.keySet().iterator().next());
        }
        byId.put(id, new Open(part, now));
    }

    /** Returns the reply to {@code BACKUP READ}: one page, or an error. */
    Reply answer(long now, long connection, Request request) {
        boolean isRead = request.argument(0).toUpperCase(Locale.ROOT).equals("READ");
        if (!isRead || request.arguments().size() != 2) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "BACKUP knows BEGIN, READ with the id of a backup, and SAVED");
        }
        String id = request.argument(1);
        Open open = byId.get(id);
        if (open == null) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "this node has no rows of backup " + id
                            + " any more: it has restarted, is low on disk space, or received no read for a minute. Start a new backup");
        }
        open.usedAt = now;
        open.reader = connection;
        return open.part.read(request.longOption(Option.POS, 0));
    }

    void end(String id) {
        Open ended = byId.remove(id);
        if (ended != null) {
            ended.part.close();
        }
    }

    void tick(long now) {
        endIf(open -> now - open.usedAt >= IDLE_NANOS_MAX);
    }

    void disconnected(long connection) {
        endIf(open -> open.reader == connection);
    }

    void endAll() {
        endIf(open -> true);
    }

    private void endIf(Predicate<Open> isOver) {
        byId.values().removeIf(open -> {
            boolean ends = isOver.test(open);
            if (ends) {
                open.part.close();
            }
            return ends;
        });
    }
}
