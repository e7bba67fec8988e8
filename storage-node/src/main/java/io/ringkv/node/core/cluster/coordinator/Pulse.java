package io.ringkv.node.core.cluster.coordinator;

import io.ringkv.model.actor.Network;
import io.ringkv.model.request.Heartbeat;
import io.ringkv.node.core.cluster.peer.CoordinatorRedirect;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.SilenceTimeout;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;

import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A heartbeat that disk stalls cannot delay. It runs on its own event loop with its own connection, and reports only
 * the time since the node's main loop last finished an event loop turn. If the main loop hangs, most likely in a disk
 * call, the coordinator does not declare the process dead. Instead it soon assigns the node's slots to other primaries.
 */
public final class Pulse implements ClientActor {
    /** After this many replies without a known leader, the pulse tries another coordinator. */
    private static final int LEADERLESS_REPLIES_MAX = 3;

    private final NodeConfig config;
    private final SilenceTimeout silence;
    private final Network network;
    private final LongSupplier turnAgeNanos;
    private long connection = -1;
    private boolean open;
    private final CoordinatorAddresses addresses;
    private long retryAt;
    private long lastReceivedAt;
    private long lastBeat;
    private int leaderlessReplies;

    /**
     * @param turnAgeNanos returns the time since the node's loop last finished a turn
     * @param view returns the newest view of the node, which names the current coordinators
     */
    public Pulse(
            NodeConfig config, Network network, LongSupplier turnAgeNanos, Supplier<View> view) {
        this.config = config;
        this.silence = new SilenceTimeout(config.timing().peerSilenceNanos());
        this.network = network;
        this.turnAgeNanos = turnAgeNanos;
        this.addresses = new CoordinatorAddresses(config.coordinators(), view);
    }

    @Override
    public void start(long now) {
        tick(now);
    }

    @Override
    public void tick(long now) {
        silence.tick(now);
        if (connection < 0) {
            connect(now);
        } else if (silence.hasExpired(lastReceivedAt)) {
            drop(now);
        } else if (open && now - lastBeat >= config.timing().heartbeatNanos()) {
            beat(now);
        }
    }

    private void connect(long now) {
        Address to = now >= retryAt ? addresses.next() : null;
        if (to != null) {
            lastReceivedAt = now;
            connection = network.connect(to.host(), to.port());
        }
    }

    @Override
    public void connected(long now, long opened) {
        open = true;
        lastReceivedAt = now;
        network.request(
                connection,
                Peers.hello(config, CoordinatorRedirect.ANY_COORDINATOR).toBuilder()
                        .build());
    }

    private void beat(long now) {
        lastBeat = now;
        network.request(
                connection,
                new Heartbeat.Pulse(config.id(), config.incarnation(), turnAgeNanos.getAsLong())
                        .toRequest());
    }

    /** Errors other than NOT_LEADER are ignored, because a node that is not registered yet keeps sending heartbeats. */
    @Override
    public void reply(long now, long from, Reply reply) {
        if (from != connection) {
            return;
        }
        lastReceivedAt = now;
        if (reply.isError(ErrorCode.NOT_LEADER)) {
            if (addresses.followRedirection(reply)) {
                reconnect(now, now);
            } else if (++leaderlessReplies >= LEADERLESS_REPLIES_MAX) {
                reconnect(now, now + config.timing().reconnectNanos());
            }
        } else if (reply.isOk()) {
            addresses.leaderFound();
        }
    }

    private void reconnect(long now, long nextTryAt) {
        long oldConnection = connection;
        forgetConnection(nextTryAt);
        network.close(oldConnection);
        connect(now);
    }

    @Override
    public void disconnected(long now, long closed) {
        addresses.failed();
        forgetConnection(now + config.timing().reconnectNanos());
    }

    private void forgetConnection(long nextTryAt) {
        open = false;
        leaderlessReplies = 0;
        connection = -1;
        retryAt = nextTryAt;
    }

    private void drop(long now) {
        long dropped = connection;
        disconnected(now, dropped);
        network.close(dropped);
    }
}
