package io.ringkv.node.core.backup;

import io.ringkv.node.core.cluster.AgreedClock;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.cluster.ViewKeeper;
import io.ringkv.node.core.config.Counted;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.scan.Primaries;
import io.ringkv.node.core.scan.UnconfirmedParts;
import io.ringkv.node.core.serving.DataRequests;
import io.ringkv.node.core.takeover.RoleKeeper;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.actor.Network;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Handles {@code BACKUP}. A client sends BEGIN to any node. That node has all primaries snapshot their rows at one
 * consistent point in time, and the client then reads each primary's snapshot.
 */
public final class Backups implements Counted {
    private static final int OPEN_MAX = 16;

    private record Asked(long connection, long sequence, Cut cut) {}

    private final Network network;
    private final ViewKeeper views;
    private final DataRequests data;
    private final AgreedClock clock;
    private final RandomGenerator random;
    private final Supplier<Users> users;
    private final UnconfirmedParts unconfirmed;
    private final FrozenParts parts = new FrozenParts();
    private final OwnCut own;
    private final Primaries primaries;
    private final List<Asked> open = new ArrayList<>();
    private long savedAtMs;

    /** @param users returns the current users, which are part of a backup */
    public Backups(
            NodeConfig config,
            Network network,
            ViewKeeper views,
            Peers peers,
            RoleKeeper roles,
            RoleTable roleTable,
            Rows rows,
            DataRequests data,
            AgreedClock clock,
            RandomGenerator random,
            Supplier<Users> users) {
        this.network = network;
        this.views = views;
        this.data = data;
        this.clock = clock;
        this.random = random;
        this.users = users;
        unconfirmed = new UnconfirmedParts(config.id(), views, roles, roleTable, data.reads());
        own = new OwnCut(config.rules(), views, roles, rows, data, unconfirmed, parts);
        primaries = new Primaries(config, views, peers, own::request);
    }

    public void request(long now, long connection, long sequence, Request request) {
        Reply tooNew = data.refusalOfFormat(request);
        if (tooNew != null) {
            network.sendReply(connection, sequence, tooNew);
        } else if (request.has(Option.FORWARDED)) {
            own.request(now, request, reply -> network.sendReply(connection, sequence, reply));
        } else if (request.argument(0).toUpperCase(Locale.ROOT).equals("BEGIN")) {
            begin(now, connection, sequence);
        } else if (request.argument(0).toUpperCase(Locale.ROOT).equals("SAVED")) {
            savedAtMs = clock.millis(now);
            network.sendReply(connection, sequence, Reply.ok());
        } else {
            network.sendReply(connection, sequence, parts.answer(now, connection, request));
        }
    }

    @Override
    public Reply counted(Reply stats) {
        return stats.withItem(Counted.count("backup-saved-at-ms", savedAtMs));
    }

    private void begin(long now, long connection, long sequence) {
        if (open.size() >= OPEN_MAX) {
            network.sendReply(
                    connection,
                    sequence,
                    Reply.error(
                                    ErrorCode.OVERLOADED,
                                    "too many backups are starting on this node; try again later")
                            .with("retry-after", "50ms"));
            return;
        }
        String id = Long.toHexString(random.nextLong());
        open.add(new Asked(
                connection,
                sequence,
                new Cut(primaries, views.view(), id, clock.millis(now), now)));
    }

    public void tick(long now) {
        own.tick(now);
        parts.tick(now);
        open.forEach(asked -> asked.cut.tick(now));
    }

    /**
     * Starts the next steps. A step may release paused writes, so call this before the writes of this event loop turn
     * are sent.
     */
    public void beginTurnEnd(long now) {
        for (Asked asked : open) {
            while (asked.cut.isReady()) {
                asked.cut.goOn(now);
            }
        }
    }

    /** Sends the replies that are confirmed. */
    public void endTurn(long now) {
        unconfirmed.endTurn(now);
        for (Iterator<Asked> all = open.iterator(); all.hasNext(); ) {
            Asked asked = all.next();
            Reply answer = asked.cut.answer();
            if (answer != null) {
                all.remove();
                network.sendReply(asked.connection, asked.sequence, withUsers(answer));
            }
        }
    }

    private Reply withUsers(Reply answer) {
        Users present = users.get();
        return answer.isError() || present.version() == 0
                ? answer
                : answer.withBlock(present.encode());
    }

    /** Whether a step can start immediately. */
    public boolean unfinished() {
        return !open.isEmpty() && open.stream().anyMatch(asked -> asked.cut.isReady());
    }

    public void disconnected(long connection) {
        parts.disconnected(connection);
    }

    /** Discards all snapshots, because the store needs their disk space. */
    public void diskFull() {
        parts.endAll();
    }
}
