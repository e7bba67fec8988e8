package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.ScriptedServer;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/** {@code kv repair} and {@code kv verify} against a one-node cluster with scripted replies. */
class KvRepairTest extends InProcessKv {
    private final Deque<Reply> startReplies = new ArrayDeque<>();
    private final Deque<Reply> statusReplies = new ArrayDeque<>();
    private final List<String> actions = new ArrayList<>();
    private String underReplicated = "0";

    private static Reply scrubReply(
            String state, int number, int checked, int repaired, int notComparable) {
        Reply reply = Reply.ok()
                .with("state", state)
                .with("sweep", Integer.toString(number))
                .with("slots", "16384")
                .with("checked", Integer.toString(checked))
                .with("match", Integer.toString(2 * checked - repaired - notComparable))
                .with("repaired", Integer.toString(repaired))
                .with("not-comparable", Integer.toString(notComparable))
                .with("rows", "7");
        return state.equals("running") ? reply.with("pace", "full") : reply;
    }

    private static Reply refusal() {
        return Reply.error(
                ErrorCode.BAD_ARGUMENT, "sweep 2 of this node was started and still runs");
    }

    private static Reply next(Deque<Reply> replies) {
        return replies.size() > 1 ? replies.removeFirst() : replies.getFirst();
    }

    private @Nullable Reply respond(Request request) {
        if (request.verb() == Verb.STATUS) {
            return Reply.ok()
                    .with("health", "HEALTHY")
                    .with("under-replicated", underReplicated)
                    .with("epoch", "3");
        }
        if (request.verb() == Verb.STATS) {
            return Reply.ok().withItem(Item.of("slots-held", "16384"));
        }
        if (request.verb() != Verb.REPAIR) {
            return null;
        }
        String action = request.argument(0).toUpperCase(Locale.ROOT);
        actions.add(action);
        return next(action.equals("START") ? startReplies : statusReplies);
    }

    private int kvAgainstCluster(String... args) throws IOException {
        out.reset();
        err.reset();
        actions.clear();
        try (ScriptedServer cluster = ScriptedServer.coordinator(this::respond)) {
            server = cluster.address().toString();
            return kv(args);
        }
    }

    @Test
    void statusShowsTheScrubProgress() throws IOException {
        statusReplies.add(scrubReply("idle", 3, 16384, 1, 0)
                .with("seconds-since", "42")
                .with("read-match", "9")
                .with("read-repaired", "2")
                .with("read-not-comparable", "1"));
        assertThat(kvAgainstCluster("repair", "status")).isZero();
        assertThat(out())
                .contains("node", "n1", "idle", "32767", "42")
                .contains("read-match=9  read-repaired=2  read-not-comparable=1");
        assertThat(kvAgainstCluster("repair", "status", "--output=json")).isZero();
        assertThat(out())
                .isEqualTo("{\"read-match\":9,\"read-repaired\":2,\"read-not-comparable\":1,"
                        + "\"nodes\":[{\"node\":\"n1\",\"state\":\"idle\",\"pace\":\"-\",\"sweep\":3,"
                        + "\"slots\":16384,\"checked\":16384,\"match\":32767,\"repaired\":1,"
                        + "\"not-comparable\":0,\"rows\":7,\"seconds-since\":42}]}\n");
        assertThat(kvAgainstCluster("repair", "status", "--wait")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void startStartsAScrubOrReportsTheRefusal() throws IOException {
        startReplies.add(scrubReply("running", 2, 0, 0, 0));
        assertThat(kvAgainstCluster("repair", "start")).isZero();
        assertThat(actions).containsExactly("START");
        startReplies.clear();
        startReplies.add(refusal());
        assertThat(kvAgainstCluster("repair", "start")).isEqualTo(ExitCode.REJECTED);
        assertThat(err()).contains("n1: sweep 2 of this node was started and still runs");
    }

    @Test
    void waitShowsTheProgressOfAScrubThatWasAlreadyRunning() throws IOException {
        startReplies.add(refusal());
        statusReplies.addAll(List.of(
                scrubReply("running", 2, 100, 0, 0),
                scrubReply("running", 2, 200, 0, 0),
                scrubReply("idle", 2, 16384, 0, 0)));
        assertThat(kvAgainstCluster("repair", "start", "--wait")).isZero();
        assertThat(err().lines()).containsExactly("200 of 16384 slots compared");
        assertThat(actions).containsExactly("START", "STATUS", "STATUS", "STATUS");
    }

    @Test
    void aClusterWhoseSlotsAllMatchIsVerified() throws IOException {
        startReplies.add(scrubReply("running", 2, 0, 0, 0));
        statusReplies.addAll(
                List.of(scrubReply("running", 2, 5, 0, 0), scrubReply("idle", 2, 16384, 0, 0)));
        assertThat(kvAgainstCluster("verify")).isZero();
        assertThat(out())
                .contains("slots=16384  match=32768  repaired=0  not-comparable=0")
                .contains(
                        "every slot was compared with all of its replicas, and all of them match");
        assertThat(err().lines()).containsExactly("5 of 16384 slots compared");
    }

    @Test
    void verifyWaitsForARunningScrubAndStartsItsOwn() throws IOException {
        startReplies.addAll(List.of(refusal(), refusal(), scrubReply("running", 3, 0, 0, 0)));
        statusReplies.add(scrubReply("idle", 3, 16384, 0, 0));
        assertThat(kvAgainstCluster("verify")).isZero();
        assertThat(actions).containsExactly("START", "START", "START", "STATUS");
    }

    @Test
    void aRepairedReplicaCountsAsAProblem() throws IOException {
        startReplies.add(scrubReply("running", 2, 0, 0, 0));
        statusReplies.add(scrubReply("idle", 2, 16384, 1, 0));
        assertThat(kvAgainstCluster("verify")).isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(out()).contains("differed from their primary, and got a full sync: 1;");
        assertThat(out()).doesNotContain("all of them match");
    }

    @Test
    void uncomparedSlotsAreRetriedAndThenCountAsAProblem() throws IOException {
        startReplies.add(scrubReply("running", 2, 0, 0, 0));
        statusReplies.addAll(
                List.of(scrubReply("idle", 2, 16384, 0, 3), scrubReply("idle", 2, 16384, 0, 0)));
        assertThat(kvAgainstCluster("verify")).isZero();
        assertThat(err()).contains("not every slot could be compared").contains("trying again");
        statusReplies.clear();
        statusReplies.add(scrubReply("idle", 2, 16384, 0, 3));
        assertThat(kvAgainstCluster("verify")).isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(out()).contains("could not be compared: 3;");
        assertThat(actions)
                .containsExactly("START", "STATUS", "START", "STATUS", "START", "STATUS");
    }

    @Test
    void underReplicatedSlotsAndAbortedScrubsAreProblems() throws IOException {
        startReplies.add(scrubReply("running", 2, 0, 0, 0));
        statusReplies.add(scrubReply("idle", 2, 16384, 0, 0));
        underReplicated = "512";
        assertThat(kvAgainstCluster("verify")).isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(out()).contains("slots with fewer replicas than they should have: 512;");
        statusReplies.clear();
        statusReplies.add(scrubReply("idle", 0, 0, 0, 0));
        assertThat(kvAgainstCluster("verify")).isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(out())
                .contains("the scrub of n1 did not finish")
                .contains("slots that were compared: 0 of 16384;");
    }

    @Test
    void anUnreachableNodeIsReported() throws IOException {
        startReplies.add(scrubReply("running", 2, 0, 0, 0));
        statusReplies.add(scrubReply("idle", 2, 16384, 0, 0));
        try (ScriptedServer cluster = ScriptedServer.withUnreachablePeer(this::respond)) {
            server = cluster.address().toString();
            assertThat(kv("verify", "--timeout=500ms")).isEqualTo(ExitCode.FOUND_PROBLEMS);
            assertThat(out()).contains("not reached: n9");
            assertThat(kv("repair", "status", "--timeout=500ms"))
                    .isEqualTo(ExitCode.CANNOT_CONNECT);
        }
    }
}
