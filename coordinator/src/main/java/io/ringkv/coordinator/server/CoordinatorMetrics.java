package io.ringkv.coordinator.server;

import io.ringkv.coordinator.core.CoordinatorCore;
import io.ringkv.http.metrics.MetricSource;
import io.ringkv.http.metrics.Metrics;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.runtime.ServerLoop;

import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The metrics of a coordinator. Only the leader reports cluster-wide metrics, so that sums count nothing twice. */
final class CoordinatorMetrics implements MetricSource {
    private final ServerLoop loop;

    CoordinatorMetrics(ServerLoop loop) {
        this.loop = loop;
    }

    @Override
    public CompletionStage<Metrics> read() {
        return loop.submit(Request.of(Verb.INFO))
                .thenCombine(timesElected(), (info, timesElected) -> {
                    String leader = info.field("leader");
                    boolean hasLeader = leader != null && !leader.equals("-");
                    Metrics own = new Metrics()
                            .gauge(
                                    "coordinator_has_leader",
                                    "Whether this coordinator knows a leader.",
                                    hasLeader ? 1 : 0)
                            .counter(
                                    "coordinator_leader_changes",
                                    "How often this coordinator has become the leader.",
                                    timesElected);
                    return hasLeader && Objects.equals(leader, info.field("id"))
                            ? cluster(own)
                            : CompletableFuture.completedStage(own);
                })
                .thenCompose(stage -> stage);
    }

    private CompletionStage<Long> timesElected() {
        CompletableFuture<Long> timesElected = new CompletableFuture<>();
        loop.execute(actor -> timesElected.complete(((CoordinatorCore) actor).timesElected()));
        return timesElected;
    }

    private CompletionStage<Metrics> cluster(Metrics metrics) {
        return loop.submit(Request.of(Verb.STATUS))
                .thenCombine(
                        loop.submit(Request.of(Verb.LIST_NODES)),
                        (status, nodes) -> metrics.gauge(
                                        "nodes", "Members of the cluster, by state.", states(nodes))
                                .gauge(
                                        "slots_unavailable",
                                        "Slots that no node can serve.",
                                        status.longField("unavailable", 0))
                                .gauge(
                                        "slots_under_replicated",
                                        "Slots that have fewer replicas than they should.",
                                        status.longField("under-replicated", 0)))
                .thenCombine(
                        loop.submit(moves()),
                        (withStatus, plan) -> withStatus
                                .gauge(
                                        "slots_moving",
                                        "Slots that still have to move to other nodes.",
                                        plan.longField("slots", 0))
                                .gauge(
                                        "colocated",
                                        "Whether all of database 0 has the primary and the replicas of the transaction log.",
                                        "yes".equals(plan.field("colocated")) ? 1 : 0));
    }

    private static Request moves() {
        return Request.builder(Verb.REBALANCE).argument("STATUS").build();
    }

    private static Metrics.Points states(Reply nodes) {
        Metrics.Points points = new Metrics.Points();
        for (MemberState state : MemberState.values()) {
            long count =
                    nodes.items().stream().filter(item -> isIn(state, item)).count();
            points.with(count, "state", state.name().toLowerCase(Locale.ROOT));
        }
        return points;
    }

    private static boolean isIn(MemberState state, Item node) {
        return state.name().equals(node.field("state"));
    }
}
