package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.ScriptedServer;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The commands that move data between nodes. */
class KvMovesTest extends RebalanceTestBase {
    @Test
    void drainWaitsUntilTheNodeIsEmpty() throws IOException {
        progress.addAll(List.of(
                progress(9, 9, "running"),
                progress(9, 9, "running"),
                progress(4, 4, "running"),
                progress(4, 4, "paused"),
                progress(0, 0, "running")));
        assertThat(kvWithSuccess("drain", "n1")).isZero();
        assertThat(err().lines())
                .containsExactly(
                        "n1: 9 slot replicas still on it; about 9.0 KB to move",
                        "n1: 4 slot replicas still on it; about 4.0 KB to move",
                        "n1: 4 slot replicas still on it; about 4.0 KB to move; moves are"
                                + " paused: kv rebalance resume");
        assertThat(out()).contains("n1 holds nothing, and can be stopped now; kv remove n1 takes");
        assertThat(received(Verb.DRAIN).argument(0)).isEqualTo("n1");
        assertThat(received(Verb.DRAIN).has(Option.CANCEL)).isFalse();
    }

    @Test
    void noWaitReportsThatTheOperationContinues() throws IOException {
        progress.add(progress(9, 9, "running"));
        assertThat(kvWithSuccess("drain", "n1", "--no-wait")).isZero();
        assertThat(out()).contains("the drain of n1 continues; kv drain n1 waits for it");
        assertThat(kvWithSuccess("drain", "n1", "--no-wait", "--output=json")).isZero();
        assertThat(out())
                .isEqualTo("{\"nodes\":[{\"node\":\"n1\",\"state\":\"UP\",\"slots\":9}]}\n");
        assertThat(kvWithSuccess("remove", "n1", "--no-wait", "--yes")).isZero();
        assertThat(out()).contains("the removal of n1 continues; kv remove n1 waits for it");
        progress.removeFirst();
        progress.add(progress(9, 9, "paused"));
        assertThat(kvWithSuccess("drain", "n1", "--no-wait")).isZero();
        assertThat(out()).contains("continues", "moves are paused: kv rebalance resume");
        assertThat(kvWithSuccess("drain", "n1", "--cancel")).isZero();
        assertThat(out()).contains("n1 stays in the cluster, and its slots move back to it");
        assertThat(received(Verb.DRAIN).has(Option.CANCEL)).isTrue();
        assertThat(err()).isEmpty();
    }

    @Test
    void aNodeIsSafeToStopOrTheSlotsAtRiskAreNamed() throws IOException {
        Reply yes = Reply.ok().with("safe", "yes").with("slots", "0");
        assertThat(kvWithReply(yes, "safe-to-stop", "n1")).isZero();
        assertThat(out()).contains("n1 can be stopped: every slot is served without it");
        assertThat(received(Verb.SAFE_TO_STOP).argument(0)).isEqualTo("n1");
        Reply no = Reply.ok()
                .with("safe", "no")
                .with("slots", "3")
                .withBlock("0-1,7".getBytes(StandardCharsets.US_ASCII));
        assertThat(kvWithReply(no, "safe-to-stop", "n1")).isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(out())
                .contains("without n1 the slots 0-1,7 would have no majority in sync")
                .contains("retry once all replicas are up,");
        replicas = 2;
        assertThat(kvWithReply(no, "safe-to-stop", "n1")).isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(out()).contains("three replicas of each key", "kv set-replicas 3");
        assertThat(kvWithReply(no, "safe-to-stop", "n1", "--output=json"))
                .isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(out()).contains("\"slots-at-risk\":3,\"slots\":\"0-1,7\"");
    }

    @Test
    void aCancelledDrainEndsTheWait() throws IOException {
        progress.add(progress(9, 9, "running"));
        Reply replyAtViewEpoch = Reply.ok().with("epoch", "3");
        for (String command : new String[] {"drain", "remove"}) {
            assertThat(kvWithReply(replyAtViewEpoch, command, "n1")).isEqualTo(ExitCode.NOT_FOUND);
            assertThat(err())
                    .contains("another command cancelled the operation: n1 stays")
                    .doesNotContain("continues");
            assertThat(out()).isEmpty();
        }
    }

    /** A DOWN node's state does not show the cancellation; the plan does, by assigning slots to the node again. */
    @Test
    void aCancelledRemovalOfADownNodeEndsTheWait() throws IOException {
        Reply stillAssigned = Reply.ok()
                .withItem(Item.of("NODE", "n1").with("needed", 9).with("then", 9))
                .with("copies", "0")
                .with("epoch", "3");
        progress.add(stillAssigned);
        try (ScriptedServer coordinator = ScriptedServer.coordinator(
                request -> reply(request, Reply.ok().with("epoch", "3")))) {
            server = coordinator.address().toString();
            coordinator.withMembers(coordinator.asMember("n1", MemberState.DOWN));
            assertThat(kv("remove", "n1")).isEqualTo(ExitCode.NOT_FOUND);
        }
        assertThat(err()).contains("another command cancelled the operation: n1 stays");
    }

    @Test
    void losingTheCoordinatorEndsTheWaitButNotTheDrain() throws IOException {
        progress.add(progress(9, 9, "running"));
        int[] polls = {0};
        try (ScriptedServer coordinator = ScriptedServer.coordinator(
                request -> request.verb() == Verb.REBALANCE && ++polls[0] > 2
                        ? null
                        : reply(request, Reply.ok().with("epoch", NEWER_EPOCH)))) {
            server = coordinator.address().toString();
            assertThat(kv("drain", "n1", "--timeout=1s")).isEqualTo(ExitCode.LEVEL_NOT_REACHABLE);
            assertThat(err()).doesNotContain("nothing was changed", "not known");
            assertThat(err()).contains("; the drain of n1 continues; kv drain n1 waits for it");
        }
    }

    @Test
    void aDrainWithAnUnknownOutcomeMayBeRetried() throws IOException {
        try (ScriptedServer coordinator = ScriptedServer.coordinator(
                request -> request.verb() == Verb.DRAIN ? null : reply(request, Reply.ok()))) {
            server = coordinator.address().toString();
            assertThat(kv("drain", "n1")).isEqualTo(ExitCode.UNKNOWN);
            assertThat(err())
                    .contains("not known whether this was applied", "safe to retry")
                    .doesNotContain("read the key");
        }
    }

    @Test
    void theErrorForAnUnknownNodeListsTheKnownNodes() throws IOException {
        Reply refused = Reply.error(ErrorCode.BAD_ARGUMENT, "there is no node n9");
        for (String command : new String[] {"drain", "remove", "safe-to-stop"}) {
            assertThat(kvWithReply(refused, command, "n9")).isEqualTo(ExitCode.USAGE);
            assertThat(err()).contains("there is no node n9; see: kv nodes, which has n1\n");
        }
        assertThat(kvWithReply(
                        Reply.error(ErrorCode.BAD_ARGUMENT, "too few others"), "drain", "n1"))
                .isEqualTo(ExitCode.REJECTED);
        assertThat(err()).contains("too few others (BAD_ARGUMENT)");
    }

    @Test
    void aRemovalIsCompleteOnceTheNodeIsNotListed() throws IOException {
        progress.add(progress(0, 0, "running"));
        assertThat(kvWithSuccess("remove", "n2", "--output=csv")).isZero();
        assertThat(out()).isEqualTo("node,state,slots\nn2,REMOVED,0\n");
    }

    /** Each attempt fails because the epoch has advanced; after the third, more slots are at risk. */
    private @Nullable Reply removal(Request request, AtomicLong epoch) {
        if (request.verb() != Verb.REMOVE_NODE) {
            return reply(request, Reply.ok());
        }
        if (request.has(Option.PLAN)) {
            return Reply.ok()
                    .with("at-risk", epoch.get() > 99 ? "3" : "2")
                    .with("read", epoch.get())
                    .withBlock("n2 5,6\n".getBytes(StandardCharsets.US_ASCII));
        }
        long epochIncrement = request.longOption(Option.FORCE, 0) < 26 ? 1 : 99;
        return Reply.error(
                ErrorCode.BAD_ARGUMENT, "the epoch is " + epoch.addAndGet(epochIncrement));
    }

    @Test
    void aForcedRemovalIsRetriedInANewEpochUnlessMoreSlotsAreAtRisk() throws IOException {
        AtomicLong epoch = new AtomicLong(24);
        try (ScriptedServer coordinator =
                ScriptedServer.coordinator(request -> removal(request, epoch))) {
            server = coordinator.address().toString();
            assertThat(kv("remove", "n1", "--force", "--losing=2", "--no-wait"))
                    .isEqualTo(ExitCode.USAGE);
            assertThat(err()).contains("--losing is 2, and 3 slots may lose writes");
            assertThat(coordinator.requests().stream()
                            .filter(request -> request.verb() == Verb.REMOVE_NODE)
                            .map(request -> request.longOption(Option.FORCE, -1)))
                    .containsExactly(0L, 24L, 0L, 25L, 0L, 26L, 0L);
        }
    }

    @Test
    void aRemovedNodeThatIsStillACoordinatorIsNotReportedAsStoppable() throws IOException {
        progress.add(progress(0, 0, "running"));
        coordinators = Reply.ok()
                .withItem(Item.of("COORDINATOR", "n2", "127.0.0.1:5000"))
                .with("leader", "n2");
        assertThat(kvWithSuccess("remove", "n2")).isZero();
        assertThat(out())
                .contains("but still a coordinator", "kv coordinators remove")
                .doesNotContain("can be stopped");
    }

    @Test
    void setReplicasAlsoWaitsForDroppedReplicas() throws IOException {
        progress.addAll(List.of(
                progress(9, 9, "running"),
                progress(9, 9, "running"),
                progress(2, 0, "running"),
                progress(0, 0, "running")));
        replicas = 2;
        assertThat(kvWithSuccess("set-replicas", "2")).isZero();
        assertThat(err().lines())
                .containsExactly(
                        "9 slot replicas to move, about 9.0 KB", "2 slot replicas to drop");
        assertThat(out()).contains("the cluster keeps 2 replicas of each key");
        assertThat(received(Verb.SET_REPLICAS).argument(0)).isEqualTo("2");
        replicas = 3;
        assertThat(kvWithSuccess("set-replicas", "2")).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(err()).contains("another command has set 3 replicas of each key meanwhile");
        assertThat(kvWithSuccess("set-replicas", "8")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("'8' is not a number of replicas from 1 to 7");
        assertThat(received).isEmpty();
    }

    @Test
    void movesAreShownAsATableWithTotals() throws IOException {
        progress.add(progress(9, 9, "paused").with("seconds", "4"));
        assertThat(kvWithSuccess("rebalance", "status")).isZero();
        assertThat(out())
                .contains("copies=9  bytes=9000  seconds=4  moves=paused  throttle=0")
                .contains("n1      9       0      9     0               0")
                .endsWith("9 slot replicas to move, about 9.0 KB; moves are paused: kv rebalance"
                        + " resume\n");
        assertThat(kvWithSuccess("rebalance", "status", "--output=csv")).isZero();
        assertThat(out()).isEqualTo("node,now,coming,going,then,primaries-then\nn1,9,0,9,0,0\n");
    }

    @Test
    void aThrottleIsInBytesPerSecondAndYieldsATimeEstimate() throws IOException {
        progress.add(progress(9, 9, "running"));
        assertThat(kvWithSuccess("rebalance", "plan", "--throttle=3KB/s")).isZero();
        assertThat(out()).contains("seconds=3").contains("at most 3 s at 3.0 KB a second");
        kvWithSuccess("rebalance", "start", "--throttle", "50MB");
        assertThat(received(Verb.REBALANCE).argument(0)).isEqualTo("START");
        assertThat(received(Verb.REBALANCE).option(Option.THROTTLE)).isEqualTo("50000000");
        kvWithSuccess("rebalance", "resume", "--throttle=unlimited");
        assertThat(received(Verb.REBALANCE).option(Option.THROTTLE)).isEqualTo("0");
        kvWithSuccess("rebalance", "pause");
        assertThat(received(Verb.REBALANCE).has(Option.THROTTLE)).isFalse();
        assertThat(kvWithSuccess("rebalance", "pause", "--throttle=1MB")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("--throttle goes with plan, start and resume");
    }

    @Test
    void statusReportsPendingMoves() throws IOException {
        progress.add(progress(9, 9, "running"));
        assertThat(kvWithSuccess("status")).isZero();
        assertThat(out())
                .contains("NOTE    cluster  9 slot replicas to move, about 9.0 KB; see: kv");
        progress.add(progress(0, 0, "running"));
        progress.removeFirst();
        assertThat(kvWithSuccess("status")).isZero();
        assertThat(out()).doesNotContain("NOTE");
    }

    @Test
    void theCommandsAlsoWorkFromStdin() throws IOException {
        progress.add(progress(0, 0, "running"));
        input = "drain n1 --no-wait\nrebalance plan --output raw\n".getBytes(UTF_8);
        assertThat(kvWithSuccess()).isZero();
        assertThat(out()).contains("the drain of n1 continues").endsWith("n1\t0\t0\t0\t0\t0\n");
    }
}
