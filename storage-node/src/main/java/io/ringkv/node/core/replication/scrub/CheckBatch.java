package io.ringkv.node.core.replication.scrub;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.replica.RowDigests;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A few slots that are compared with their replicas at once. This node reads its own rows and sends each peer one
 * request for the digests of the peer's rows. The request follows this event loop turn's records on the same
 * connection, so both sides read their rows at the same position of the replication stream (rule B2). Writes need not
 * wait.
 */
final class CheckBatch {
    private final Rows rows;
    private final Map<SlotCheck, List<Follower>> queriedFollowers = new LinkedHashMap<>();
    private final Map<Peer, List<Follower>> followersByPeer = new LinkedHashMap<>();
    private final Map<Follower, SlotReport> reports = new LinkedHashMap<>();
    private int pendingReplies;

    CheckBatch(Rows rows) {
        this.rows = rows;
    }

    Collection<SlotCheck> checks() {
        return queriedFollowers.keySet();
    }

    /** Adds a slot and starts to read its rows. Returns the steps taken. */
    int add(long now, SlotCheck check, int stepsMax) {
        List<Follower> followers = check.begin(now, rows);
        queriedFollowers.put(check, followers);
        for (Follower follower : followers) {
            followersByPeer
                    .computeIfAbsent(follower.peer(), peer -> new ArrayList<>())
                    .add(follower);
        }
        SlotScan scan = check.scan();
        return scan == null ? 1 : scan.read(stepsMax);
    }

    /** Sends the requests to all peers, in the turn in which the slots were added. */
    void sendRequests() {
        followersByPeer.forEach((peer, followers) -> {
            SlotTerms slotTerms = new SlotTerms();
            for (Follower follower : followers) {
                slotTerms.add(follower.role().slot().number(), follower.role().term());
            }
            pendingReplies++;
            peer.flush();
            peer.sendRequest(
                    Request.builder(Verb.DIGEST)
                            .option(Option.MODE, RowDigests.MODE)
                            .value(slotTerms.encode())
                            .build(),
                    new ReplyOrLoss(reply -> onDigests(followers, reply)));
        });
    }

    private void onDigests(List<Follower> followers, Reply reply) {
        pendingReplies--;
        byte[] block = reply.block();
        if (!reply.isOk() || block == null) {
            return;
        }
        Map<Integer, SlotReport> bySlot = new LinkedHashMap<>();
        SlotReport.decode(block).forEach(report -> bySlot.put(report.slot(), report));
        for (Follower follower : followers) {
            SlotReport report = bySlot.get(follower.role().slot().number());
            if (report != null) {
                reports.put(follower, report);
            }
        }
    }

    /** Continues the local scans. */
    void read(int stepsMax) {
        int stepBudget = stepsMax;
        for (SlotCheck check : checks()) {
            SlotScan scan = check.scan();
            stepBudget -= scan == null ? 0 : scan.read(stepBudget);
        }
    }

    /** Whether the local scans are done and no peer's reply is pending. */
    boolean isDone() {
        return pendingReplies == 0
                && checks().stream()
                        .map(SlotCheck::scan)
                        .allMatch(scan -> scan == null || scan.done());
    }

    /** Compares the reports of the followers that were queried about one slot. */
    void compare(long now, SlotCheck check, MismatchHandler mismatches) {
        for (Follower follower : queriedFollowers.getOrDefault(check, List.of())) {
            if (check.compare(now, follower, reports.get(follower))) {
                mismatches.onReplicaMismatch(follower);
            }
        }
    }

    /** Abandons the batch and closes its scans. */
    void abandon() {
        for (SlotCheck check : checks()) {
            SlotScan scan = check.scan();
            if (scan != null) {
                scan.close();
            }
        }
    }
}
