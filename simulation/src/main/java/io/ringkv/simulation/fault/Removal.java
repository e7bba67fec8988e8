package io.ringkv.simulation.fault;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

/**
 * The removal of one node. An operator retries it, by force if the node's disk is lost, until the node is no longer a
 * member or the retries are used up. A removed node then rejoins with an empty disk; otherwise the removal is
 * cancelled.
 */
final class Removal {
    private static final long RETRY_NANOS = 1_000_000_000L;
    private static final int TRIES = 30;
    /** Enough attempts to reach a coordinator that is unavailable for a while. */
    private static final int CANCEL_TRIES = 30;

    private final World world;
    private final SimCluster cluster;
    private final FaultState faultState;
    private final NodeFaults nodes;
    private final SimHost node;
    private final boolean forced;
    private int tries;
    private boolean finished;

    Removal(
            World world,
            SimCluster cluster,
            FaultState faultState,
            NodeFaults nodes,
            SimHost node,
            boolean forced) {
        this.world = world;
        this.cluster = cluster;
        this.faultState = faultState;
        this.nodes = nodes;
        this.node = node;
        this.forced = forced;
    }

    void begin() {
        if (forced) {
            faultState.trace("wipe " + node.name() + ", which is to be removed by force");
            cluster.kill(node);
            cluster.disks().wipe(node);
        }
        attempt();
    }

    private void attempt() {
        Member member = cluster.view().member(node.name());
        if (member != null && member.state() == MemberState.REMOVED) {
            rejoinEmpty();
        } else if (tries < TRIES) {
            faultState.sendAsOperator(remove(member));
            scheduleRetry();
        } else if (tries < TRIES + CANCEL_TRIES) {
            restartIfDown(forced ? StoreHealth.EMPTY : StoreHealth.SUSPECT);
            faultState.sendAsOperator(
                    Request.builder(Verb.DRAIN).option(Option.CANCEL).argument(node.name()));
            scheduleRetry();
        } else {
            finished = true;
        }
    }

    private void scheduleRetry() {
        tries++;
        world.after(RETRY_NANOS, this::attempt);
    }

    private Request.Builder remove(@Nullable Member member) {
        Request.Builder request = Request.builder(Verb.REMOVE_NODE);
        if (forced) {
            request.option(Option.FORCE, cluster.view().epoch());
        } else if (member != null) {
            request.option(Option.DATA_ID, member.dataId());
        }
        return request.argument(node.name());
    }

    /**
     * Whether the given node is still being removed. That removal must finish or be cancelled before another starts.
     */
    boolean isRemoving(SimHost other) {
        return !finished && other == node;
    }

    private void rejoinEmpty() {
        finished = true;
        if (node.running()) {
            cluster.kill(node);
        }
        cluster.disks().wipe(node);
        restartIfDown(StoreHealth.EMPTY);
    }

    private void restartIfDown(StoreHealth health) {
        if (!node.running()) {
            nodes.restart(node, health);
            if (forced) {
                faultState.awaitSync();
            }
        }
    }

    /** Stops retrying, and cancels the removal unless the node is already removed. */
    void settle() {
        tries = Math.max(tries, TRIES);
    }
}
