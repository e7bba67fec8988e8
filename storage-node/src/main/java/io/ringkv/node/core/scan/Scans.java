package io.ringkv.node.core.scan;

import io.ringkv.node.core.cluster.AgreedClock;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.cluster.ViewKeeper;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.serving.DataRequests;
import io.ringkv.node.core.takeover.RoleKeeper;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Network;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Handles requests about the keys of all slots. A client sends them to any node, which queries each primary for its
 * slots and merges the results.
 */
public final class Scans {
    private static final int OPEN_MAX = 256;

    private record Asked(long connection, long sequence, OpenRequest request) {}

    private final NodeConfig config;
    private final Network network;
    private final DataRequests data;
    private final RandomGenerator random;
    private final UnconfirmedParts unconfirmed;
    private final OwnParts own;
    private final Primaries primaries;
    private final CursorNumbers numbers = new CursorNumbers();
    private final List<Asked> open = new ArrayList<>();

    public Scans(
            NodeConfig config,
            Network network,
            ViewKeeper views,
            Peers peers,
            RoleKeeper roles,
            RoleTable roleTable,
            Rows rows,
            DataRequests data,
            AgreedClock clock,
            RandomGenerator random) {
        this.config = config;
        this.data = data;
        this.random = random;
        this.network = network;
        unconfirmed = new UnconfirmedParts(config.id(), views, roles, roleTable, data.reads());
        OwnKeys keys = new OwnKeys(roleTable, rows, data.writes(), clock);
        KeySamples samples = new KeySamples(rows, clock, this.random);
        own = new OwnParts(views, roles, roleTable, keys, samples, unconfirmed, data::writesWait);
        primaries = new Primaries(config, views, peers, own::request);
    }

    public void request(long now, long connection, long sequence, Request request) {
        Reply tooNew = data.refusalOfFormat(request);
        if (tooNew != null) {
            network.sendReply(connection, sequence, tooNew);
            return;
        }
        try {
            if (request.has(Option.FORWARDED)) {
                own.request(now, request, part -> network.sendReply(connection, sequence, part));
            } else if (open.size() >= OPEN_MAX) {
                network.sendReply(
                        connection,
                        sequence,
                        Reply.error(
                                        ErrorCode.OVERLOADED,
                                        "too many scans are open on this node; try again later")
                                .with("retry-after", "50ms"));
            } else {
                open.add(new Asked(connection, sequence, opened(now, request)));
            }
        } catch (IllegalArgumentException e) {
            String why = String.valueOf(e.getMessage());
            network.sendReply(connection, sequence, Reply.error(ErrorCode.BAD_ARGUMENT, why));
        }
    }

    private OpenRequest opened(long now, Request request) {
        long timeout = request.nanosOption(Option.TIMEOUT, config.timing().requestTimeoutNanos());
        return request.verb() == Verb.COUNT
                ? new OpenCount(primaries, random, request, now + timeout)
                : new OpenScan(
                        primaries,
                        numbers,
                        request,
                        now + timeout,
                        config.bounds().scanBytes());
    }

    public void tick(long now) {
        open.forEach(asked -> asked.request.tick(now));
    }

    /** Starts the next rounds. They may write, so call this before everything else at the end of an event loop turn. */
    public void beginTurnEnd(long now) {
        long held = heldBytes();
        for (int i = 0; i < open.size(); i++) {
            OpenRequest request = open.get(i).request;
            if (mayGoOn(i, held)) {
                held -= request.heldBytes();
                request.goOn(now);
                held += request.heldBytes();
            }
        }
    }

    /** While memory is short, only the oldest request proceeds, and its completion frees memory. */
    private boolean mayGoOn(int i, long held) {
        OpenRequest request = open.get(i).request;
        return request.isReady()
                && (i == 0 || request.partBytes() == 0 || held < config.bounds().scanBytes());
    }

    private long heldBytes() {
        long held = 0;
        for (int i = 0; i < open.size(); i++) {
            held += open.get(i).request.heldBytes();
        }
        return held;
    }

    /** Sends the replies that are confirmed. */
    public void endTurn(long now) {
        unconfirmed.endTurn(now);
        for (Iterator<Asked> all = open.iterator(); all.hasNext(); ) {
            Asked asked = all.next();
            Reply answer = asked.request.answer();
            if (answer != null) {
                all.remove();
                network.sendReply(asked.connection, asked.sequence, answer);
            }
        }
    }

    /** Whether a round can start immediately. */
    public boolean unfinished() {
        long held = heldBytes();
        return !open.isEmpty() && IntStream.range(0, open.size()).anyMatch(i -> mayGoOn(i, held));
    }

    /** Cancels the scans and counts of a closed connection. Deletes continue. */
    public void disconnected(long connection) {
        open.removeIf(asked ->
                asked.connection == connection && asked.request.request.verb() != Verb.DELETE_ALL);
    }
}
