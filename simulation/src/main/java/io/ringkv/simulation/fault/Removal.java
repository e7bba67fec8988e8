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

import java.util.function.Consumer;

/**
 * The removal of one node. An operator retries it, by force if the node's disk is lost, until the node is no longer a
 * member or the retries are used up. A removed node then rejoins with an empty disk; otherwise the removal is
 * cancelled.
 */
final class Removal {
    private static final long INSISTS_NANOS = 1_000_000_000L;
    private static final int TRIES = 30;
    /** Enough attempts to reach a coordinator that is unavailable for a while. */
    private static final int TRIES_TO_STAY = 30;

    private final World world;
    private final SimCluster cluster;
    private final Mending mending;
    private final NodeFaults nodes;
    private final SimHost node;
    private final boolean forced;
    private final Consumer<Request.Builder> operator;
    private int tries;
    private boolean over;

    Removal(
            World world,
            SimCluster cluster,
            Mending mending,
            NodeFaults nodes,
            SimHost node,
            boolean forced,
            Consumer<Request.Builder> operator) {
        this.world = world;
        this.cluster = cluster;
        this.mending = mending;
        this.nodes = nodes;
        this.node = node;
        this.forced = forced;
        this.operator = operator;
    }

    void begin() {
        if (forced) {
            mending.trace("wipe " + node.name() + ", which is to be removed by force");
            cluster.kill(node);
            cluster.disks().wipe(node);
        }
        insist();
    }

    private void insist() {
        Member member = cluster.view().member(node.name());
        if (member != null && member.state() == MemberState.REMOVED) {
            joinAnew();
        } else if (tries < TRIES) {
            operator.accept(remove(member));
            again();
        } else if (tries < TRIES + TRIES_TO_STAY) {
            startAgain(forced ? StoreHealth.EMPTY : StoreHealth.DOUBTFUL);
            operator.accept(
                    Request.builder(Verb.DRAIN).option(Option.CANCEL).argument(node.name()));
            again();
        } else {
            over = true;
        }
    }

    private void again() {
        tries++;
        world.after(INSISTS_NANOS, this::insist);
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
    boolean isUnderWay(SimHost some) {
        return !over && some == node;
    }

    private void joinAnew() {
        over = true;
        if (node.running()) {
            cluster.kill(node);
        }
        cluster.disks().wipe(node);
        startAgain(StoreHealth.EMPTY);
    }

    private void startAgain(StoreHealth health) {
        if (!node.running()) {
            nodes.restart(node, health);
            if (forced) {
                mending.awaitSync();
            }
        }
    }

    /** Stops retrying, and cancels the removal unless the node is already removed. */
    void settle() {
        tries = Math.max(tries, TRIES);
    }
}
