package io.ringkv.node.core.service.transaction.legacy;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.transaction.participant.DurableWrites;
import io.ringkv.node.core.service.transaction.participant.TransactionLog;
import io.ringkv.node.core.service.transaction.wire.BatchOutcome;
import io.ringkv.node.core.service.transaction.wire.Intent;
import io.ringkv.node.core.service.transaction.wire.Step;
import io.ringkv.node.core.service.transaction.wire.TransactionFields;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Ends a commit group that version 0.4.0 has left in the transaction log: has its intents synced, commits the batches before the
 * first that has lost one, and unlocks the slots (rule X14).
 */
public final class CommitGroupDecision {
    private final ParticipantCalls participants;
    private final TransactionLog log;
    private final DurableView views;
    private final PrimaryRole logRole;
    private final TransactionLog.Group group;
    private final Set<String> nodes = new LinkedHashSet<>();
    private final Set<Integer> unsynced = new LinkedHashSet<>();

    /** For each slot, the number of its last intent that is on the disks of a majority. */
    private final Map<Integer, Integer> synced = new LinkedHashMap<>();

    private DurableWrites.@Nullable Wait decision;
    private int committed;
    private int queries;
    private boolean mayQuery = true;

    public CommitGroupDecision(
            ParticipantCalls participants,
            TransactionLog log,
            DurableView views,
            PrimaryRole logRole,
            TransactionLog.Group group) {
        this.participants = participants;
        this.log = log;
        this.views = views;
        this.logRole = logRole;
        this.group = group;

        group.batches().forEach(unsynced::addAll);
    }

    /** Has the slots that were unavailable queried again. */
    public void retry() {
        mayQuery = true;
    }

    public boolean isStalled() {
        return queries > 1 && !unsynced.isEmpty();
    }

    public boolean isReady() {
        return participants.hasReplies() || decision != null && decision.isDurable();
    }

    /** Returns whether the group has ended, or is left to the next manager. */
    public boolean advance(long now) {

        if (logRole.hasEnded()) {
            participants.dropCalls();
            return true;
        }
        if (decision == null && participants.collect(now)) {
            if (unsynced.isEmpty()) {
                committed = countCompleteBatches(group.batches(), synced);
                decision = log.decideGroup(logRole, group, committed);
            } else if (mayQuery) {
                query(now);
            }
        } else if (decision != null && decision.isDurable()) {
            decision.abandon();

            log.closeBatch();
            participants.sendOutcome(now, group.id(), new BatchOutcome(committed, false), nodes);
            return true;
        }
        return false;
    }

    private void query(long now) {
        mayQuery = false;
        queries++;
        Map<String, List<Intent.Prepared>> byNode = new TreeMap<>();
        for (int slot : unsynced) {
            Assignment assignment = views.view().assignment(slot);
            String node = participants.primaryOf(slot);
            if (assignment != null && node != null) {
                byNode.computeIfAbsent(node, any -> new ArrayList<>())
                        .add(new Intent.Prepared(
                                slot,
                                new Version(assignment.term(), 0),
                                Intent.Prepared.NO_INTENT));
            }
        }
        nodes.addAll(byNode.keySet());
        participants.startBatch(now);
        byNode.forEach((node, slots) -> {
            Request sync =
                    Step.SYNC.request(group.id(), Intent.Prepared.encode(slots)).build();
            participants.call(now, node, sync, block -> accept(slots, block));
        });
    }

    private void accept(List<Intent.Prepared> slots, byte @Nullable [] block) {
        List<Integer> numbers = block == null ? List.of() : TransactionFields.decodeNumbers(block);
        for (int i = 0; i < numbers.size(); i++) {
            synced.put(slots.get(i).slot(), numbers.get(i));
            unsynced.remove(slots.get(i).slot());
        }
    }

    static int countCompleteBatches(List<List<Integer>> batches, Map<Integer, Integer> synced) {
        int complete = 0;
        for (List<Integer> slots : batches) {
            for (int slot : slots) {
                if (synced.getOrDefault(slot, 0) <= complete) {
                    return complete;
                }
            }
            complete++;
        }
        return complete;
    }
}
