package io.ringkv.coordinator.log;

import io.ringkv.runtime.process.DaemonThreads;

import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Resets the gRPC channels to the other members of the log, so that a returning member takes part in elections at once.
 * gRPC reconnects to a lost member with a backoff of up to two minutes, and requests of Ratis fail meanwhile. Three
 * running coordinators could be without a leader for that long. Channels are reset while there is no leader, and when
 * another member becomes the leader. They are not in use at these times. Ratis itself maintains a leader's channels.
 */
final class ChannelResetter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelResetter.class);
    private static final long CHECK_INTERVAL_MILLIS = 500;

    private final RaftServer server;
    private final RaftGroupId group;
    private final ChannelResetPolicy policy = new ChannelResetPolicy();
    private final ScheduledExecutorService scheduler = DaemonThreads.scheduler("log-channels");

    ChannelResetter(RaftServer server, RaftGroupId group) {
        this.server = server;
        this.group = group;
    }

    void start() {
        var unused = scheduler.scheduleWithFixedDelay(
                this::check, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void check() {
        try {
            RaftServer.Division division = server.getDivision(group);
            if (policy.observe(System.nanoTime(), leadership(division.getInfo()))) {
                for (RaftPeer peer : division.getRaftConf().getCurrentPeers()) {
                    resetChannel(peer);
                }
            }
        } catch (IOException | RuntimeException e) {
            // The log is being opened or closed. No exception may stop the periodic checks.
            LOG.debug("cannot check the channels of the log", e);
        }
    }

    private static ChannelResetPolicy.Leadership leadership(DivisionInfo info) {
        if (info.isLeader()) {
            return ChannelResetPolicy.Leadership.SELF;
        }
        return info.getLeaderId() == null
                ? ChannelResetPolicy.Leadership.NONE
                : ChannelResetPolicy.Leadership.OTHER;
    }

    private void resetChannel(RaftPeer peer) {
        RaftServerRpc rpc = server.getServerRpc();
        if (!peer.getId().equals(server.getId())
                && rpc instanceof RaftServerRpcWithProxy<?, ?> ratis) {
            ratis.getProxies().resetProxy(peer.getId());
        }
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}
