package io.ringkv.coordinator.core.metadata;

import io.ringkv.model.settings.CrossSlot;
import io.ringkv.protocol.view.SlotSet;

/**
 * The validated configuration of a coordinator process. Times are in nanoseconds.
 *
 * @param clusterId id for a new cluster, used only when the log is empty
 * @param restartWaitNanos how long stores that may have lost recent writes wait for the rest of their replica sets
 * @param removeAfterNanos a node that is DOWN for this long is replaced in its replica sets, if there are other nodes
 * @param manualMoves data moves for joining and leaving nodes only when an operator starts it
 * @param secret proves membership; empty if none is configured
 * @param epochJump random number for this run of the process, by which its first change raises the epoch; 0 for no jump
 * @param slots the slots of a new cluster: all of them, except in simulations, where each slot costs time
 * @param colocation the setting of a new cluster
 * @param crossSlot the setting of a new cluster, and of one that is upgraded without it
 */
public record CoordinatorConfig(
        String clusterId,
        String clusterName,
        int replicas,
        int virtualNodes,
        long formAfterNanos,
        long nodeTimeoutNanos,
        long restartWaitNanos,
        long removeAfterNanos,
        boolean manualMoves,
        String secret,
        long epochJump,
        SlotSet slots,
        Colocation colocation,
        CrossSlot crossSlot) {

    /** More than the epochs that one run of a coordinator issues, and still a short number. */
    public static final long EPOCH_JUMP_MIN = 1 << 10;

    public static final long EPOCH_JUMP_MAX = 1 << 20;

    /** After a start or a change of leader, no node is declared DOWN for the node timeout plus this long (rule M2). */
    public static final long GRACE_NANOS = 2_000_000_000L;
}
