package io.ringkv.coordinator.log;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Resets the gRPC channels to the other members of the log, so that a returning member takes part in elections at once.
 * gRPC reconnects to a lost member with a backoff of up to two minutes, and requests of Ratis fail meanwhile. Three
 * running coordinators could be without a leader for that long. Channels are reset while there is no leader, and when
 * another member becomes the leader. They are not in use at these times. Ratis itself maintains a leader's channels.
 */
final class FreshChannels implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FreshChannels.class);
    private static final long LOOK_MILLIS = 500;

    private final RaftServer server;
    private final RaftGroupId group;
    private final ChannelAge age = new ChannelAge();
    private final ScheduledExecutorService looks =
            Executors.newSingleThreadScheduledExecutor(work -> {
                Thread thread = new Thread(work, "log-channels");
                thread.setDaemon(true);
                return thread;
            });

    FreshChannels(RaftServer server, RaftGroupId group) {
        this.server = server;
        this.group = group;
    }

    void start() {
        var unused = looks.scheduleWithFixedDelay(
                this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        try {
            RaftServer.Division division = server.getDivision(group);
            if (age.observe(System.nanoTime(), lead(division.getInfo()))) {
                for (RaftPeer peer : division.getRaftConf().getCurrentPeers()) {
                    makeAnew(peer);
                }
            }
        } catch (IOException | RuntimeException e) {
            // The log is being opened or closed. No exception may stop the periodic checks.
            LOG.debug("cannot look at the channels of the log", e);
        }
    }

    private static ChannelAge.Lead lead(DivisionInfo info) {
        if (info.isLeader()) {
            return ChannelAge.Lead.OURS;
        }
        return info.getLeaderId() == null ? ChannelAge.Lead.NOBODYS : ChannelAge.Lead.ANOTHERS;
    }

    private void makeAnew(RaftPeer peer) {
        RaftServerRpc rpc = server.getServerRpc();
        if (!peer.getId().equals(server.getId())
                && rpc instanceof RaftServerRpcWithProxy<?, ?> ratis) {
            ratis.getProxies().resetProxy(peer.getId());
        }
    }

    @Override
    public void close() {
        looks.shutdownNow();
    }
}
