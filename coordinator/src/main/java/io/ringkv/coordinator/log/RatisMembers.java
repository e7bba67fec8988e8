package io.ringkv.coordinator.log;

import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.protocol.view.Coordinator;

import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The members of the Ratis group. It reports which member leads and which ones are unreachable, and adds or removes one
 * member at a time. This member's address comes from its own settings, and the others' addresses from the group.
 */
final class RatisMembers {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMembers.class);
    private static final long UNREACHABLE_MILLIS = 2_000;

    /**
     * Three heartbeats. Choosing a dead member as the successor costs an election, and waiting for one that has just
     * exited costs more.
     */
    private static final long SILENT_MILLIS = 600;

    private static final long VOTER_TIMEOUT_NANOS = 5_000_000_000L;
    private static final long POLL_NANOS = 20_000_000L;
    private static final long FIRST_CALL = 1L << 32;

    private final RaftServer server;
    private final RaftGroupId group;
    private final LogMember self;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong(FIRST_CALL);

    RatisMembers(RaftServer server, RaftGroupId group, LogMember self) {
        this.server = server;
        this.group = group;
        this.self = self;
    }

    LogGroup group() {
        try {
            RaftServer.Division division = server.getDivision(group);
            RaftPeerId leader = division.getInfo().getLeaderId();
            boolean hasLeader = leader != null && !isReplaced();
            return new LogGroup(
                    self.id(),
                    hasLeader ? LogMember.idOf(leader.toString()) : "",
                    members(),
                    unreachable(division, UNREACHABLE_MILLIS),
                    disks());
        } catch (IOException e) {
            // The log is being opened or closed.
            return new LogGroup(self.id(), "", List.of(), List.of());
        }
    }

    private List<Coordinator> members() throws IOException {
        List<Coordinator> members = new ArrayList<>();
        for (RaftPeer peer : peers()) {
            boolean isSelf = peer.getId().equals(server.getId());
            Coordinator member = isSelf ? self.coordinator() : coordinator(peer);
            // A port that the system will choose is useless to others.
            if (member.port() > 0) {
                members.add(member);
            }
        }
        members.sort(Comparator.comparing(Coordinator::id));
        return members;
    }

    /**
     * Whether a member with another data directory has replaced this one. This member then has no leader any more, even
     * if messages still reach it.
     */
    private boolean isReplaced() throws IOException {
        return peers().stream()
                .anyMatch(
                        peer -> id(peer).equals(self.id()) && !peer.getId().equals(server.getId()));
    }

    private Map<String, String> disks() throws IOException {
        Map<String, String> disks = new TreeMap<>();
        peers().forEach(peer ->
                disks.put(id(peer), LogMember.diskOf(peer.getId().toString())));
        // This member reports its own disk, even if it has been replaced.
        disks.put(self.id(), self.disk());
        disks.values().removeIf(String::isEmpty);
        return disks;
    }

    private static String id(RaftPeer peer) {
        return LogMember.idOf(peer.getId().toString());
    }

    private List<RaftPeer> peers() throws IOException {
        return new ArrayList<>(server.getDivision(group).getRaftConf().getCurrentPeers());
    }

    private static Coordinator coordinator(RaftPeer peer) {
        String address = peer.getClientAddress() == null ? ":0" : peer.getClientAddress();
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon).replace("[", "").replace("]", "");
        return new Coordinator(id(peer), host, Integer.parseInt(address.substring(colon + 1)));
    }

    /**
     * Returns the members from which this leader has not heard recently. A leader elected during the removal of a
     * member keeps tracking it, so only current members count. Another one may have its id by now.
     */
    private List<String> unreachable(RaftServer.Division division, long silentMillis)
            throws IOException {
        List<String> unreachable = new ArrayList<>();
        if (division.getInfo().isLeader()) {
            List<RaftPeerId> members = peers().stream().map(RaftPeer::getId).toList();
            for (ServerRpcProto follower :
                    division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
                RaftPeerId id = RaftPeerId.valueOf(follower.getId().getId());
                if (follower.getLastRpcElapsedTimeMs() > silentMillis && members.contains(id)) {
                    unreachable.add(LogMember.idOf(id.toString()));
                }
            }
        }
        return unreachable;
    }

    // Changes

    String add(LogMember member) throws IOException {
        List<RaftPeer> wanted = currentPeers();
        wanted.removeIf(peer -> id(peer).equals(member.id()));
        wanted.add(RaftGroups.peer(member));
        String problem = setConfiguration(wanted);
        if (problem.isEmpty()) {
            awaitVoter(member.memberId());
        }
        return problem;
    }

    /**
     * Waits until a new member knows that it is one. A majority may have accepted it earlier, but Ratis lets it vote
     * only afterwards. If the leader exited too early, the others would wait for that vote until the leader is back.
     */
    private void awaitVoter(String memberId) throws IOException {
        RaftServer.Division division = server.getDivision(group);
        long configIndex = division.getRaftConf().getLogEntryIndex();
        long deadline = System.nanoTime() + VOTER_TIMEOUT_NANOS;
        while (commitIndexOf(division, memberId) < configIndex && System.nanoTime() < deadline) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (commitIndexOf(division, memberId) < configIndex) {
            LOG.warn("{} is a coordinator now, but does not know it yet", LogMember.idOf(memberId));
        }
    }

    /** Returns the last log index that a member is known to have committed. */
    private static long commitIndexOf(RaftServer.Division division, String memberId) {
        return division.getCommitInfos().stream()
                .filter(info -> info.getServer().getId().toStringUtf8().equals(memberId))
                .mapToLong(CommitInfoProto::getCommitIndex)
                .max()
                .orElse(-1);
    }

    String remove(String id) throws IOException {
        List<RaftPeer> wanted = currentPeers();
        wanted.removeIf(peer -> id(peer).equals(id));
        return setConfiguration(wanted);
    }

    /** Returns the other members as the group has them, and this one with its current address. */
    private List<RaftPeer> currentPeers() throws IOException {
        List<RaftPeer> currentPeers = peers();
        currentPeers.removeIf(peer -> peer.getId().equals(server.getId()));
        currentPeers.add(RaftGroups.peer(self));
        return currentPeers;
    }

    private String setConfiguration(List<RaftPeer> wanted) throws IOException {
        RaftClientReply reply = server.setConfiguration(new SetConfigurationRequest(
                client, server.getId(), group, calls.incrementAndGet(), wanted));
        return problem(reply);
    }

    /**
     * Transfers leadership before this member shuts down. With less than a majority left, no other member could lead,
     * so this one stays the leader.
     */
    void stepDownForShutdown(long millisMax) {
        try {
            if (successors().size() > peers().size() / 2) {
                transferLeadership(millisMax);
            }
        } catch (IOException e) {
            LOG.warn(
                    "this coordinator stops without transferring its leadership: {}",
                    e.getMessage());
        }
    }

    /** Ratis refuses at once while a change of the group is not committed, so this retries until the timeout. */
    void transferLeadership(long millisMax) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
        try {
            String problem = transferLeadership(successors(), millisMax);
            while (!problem.isEmpty() && leads() && System.nanoTime() < deadline) {
                LockSupport.parkNanos(POLL_NANOS);
                problem = transferLeadership(successors(), millisMax);
            }
            if (!problem.isEmpty() && leads()) {
                LOG.warn("the leadership transfer failed: {}", problem);
            }
        } catch (IOException e) {
            LOG.warn("the leadership transfer failed: {}", e.getMessage());
        }
    }

    /** Returns the other members that have responded recently. Only the leader knows them. */
    private List<RaftPeer> successors() throws IOException {
        List<String> silent = unreachable(server.getDivision(group), SILENT_MILLIS);
        List<RaftPeer> successors = peers();
        successors.removeIf(
                peer -> peer.getId().equals(server.getId()) || silent.contains(id(peer)));
        return successors;
    }

    private boolean leads() throws IOException {
        return server.getDivision(group).getInfo().isLeader();
    }

    /** Returns why the transfer failed for all of them; empty if it succeeded, or if the list is empty. */
    private String transferLeadership(List<RaftPeer> successors, long millisMax)
            throws IOException {
        String problem = "";
        for (RaftPeer successor : successors) {
            RaftClientReply reply = server.transferLeadership(new TransferLeadershipRequest(
                    client,
                    server.getId(),
                    group,
                    calls.incrementAndGet(),
                    successor.getId(),
                    millisMax));
            if (reply.isSuccess()) {
                LOG.info("{} leads from now on", id(successor));
                return "";
            }
            problem = problem(reply);
        }
        return problem;
    }

    private static String problem(RaftClientReply reply) {
        if (reply.isSuccess()) {
            return "";
        }
        return reply.getException() == null
                ? "Ratis rejected the request"
                : String.valueOf(reply.getException().getMessage());
    }
}
