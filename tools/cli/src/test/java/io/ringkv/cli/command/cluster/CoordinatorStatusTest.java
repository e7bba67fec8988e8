package io.ringkv.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.cli.command.InProcessKv;
import io.ringkv.client.ScriptedServer;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;

/** Commands that need a coordinator's state, when {@code kv} is given only a node's address. */
class CoordinatorStatusTest extends InProcessKv {
    private static final String NOTE =
            "no majority of whole stores was left of these slots. Look at what was written then,"
                    + " and end this report with: kv acknowledge-loss";

    private static Reply status(String health) {
        return Reply.ok().with("health", health).with("epoch", "5");
    }

    private static Reply loss() {
        return status("UNAVAILABLE")
                .withItem(Item.of("REASON")
                        .with("slots", "7")
                        .with("next", "accept-loss")
                        .withText("their stores are gone"));
    }

    private static Reply note() {
        return status("HEALTHY")
                .withItem(Item.of("NOTE").with("slots", "7").with("epoch", "4").withText(NOTE));
    }

    private static Reply nodeStatus(String coordinator) {
        return status("HEALTHY").with("answered-by", "n1").with("coordinator", coordinator);
    }

    private static ScriptedServer coordinator(Reply status) throws IOException {
        return ScriptedServer.coordinator(
                request -> request.verb() == Verb.STATUS ? status : Reply.ok().with("slots", "7"));
    }

    private int kvViaNode(ScriptedServer coordinator, String... args) throws IOException {
        out.reset();
        err.reset();
        return kvAgainst(
                request -> request.verb() == Verb.STATUS
                        ? nodeStatus("127.0.0.1:1," + coordinator.address())
                        : Reply.ok(),
                args);
    }

    @Test
    void theCommandGoesToTheCoordinatorThatTheNodeNames() throws IOException {
        try (ScriptedServer coordinator = coordinator(loss())) {
            assertThat(kvViaNode(coordinator, "accept-loss")).isEqualTo(ExitCode.USAGE);
            assertThat(err()).contains("7 slots continue", "their stores are gone");
            assertThat(kvViaNode(coordinator, "accept-loss", "--yes")).isZero();
            assertThat(coordinator.requests()).extracting(Request::verb).contains(Verb.ACCEPT_LOSS);
            assertThat(kvViaNode(coordinator, "status")).isEqualTo(2);
            assertThat(out()).contains("UNAVAILABLE", "their stores are gone");
        }
        try (ScriptedServer coordinator = coordinator(note())) {
            assertThat(kvViaNode(coordinator, "acknowledge-loss")).isZero();
            assertThat(out())
                    .contains("acknowledged", "no majority of whole stores was left")
                    .doesNotContain("end this report with");
            assertThat(coordinator.requests())
                    .extracting(Request::verb)
                    .contains(Verb.ACKNOWLEDGE_LOSS);
        }
    }

    @Test
    void aCoordinatorAddressThatIsAnotherNodeIsFollowedFurther() throws IOException {
        try (ScriptedServer coordinator = coordinator(loss());
                ScriptedServer otherNode = coordinator(nodeStatus("" + coordinator.address()))) {
            assertThat(kvViaNode(otherNode, "accept-loss", "--yes")).isZero();
            assertThat(coordinator.requests()).extracting(Request::verb).contains(Verb.ACCEPT_LOSS);
            assertThat(otherNode.requests())
                    .extracting(Request::verb)
                    .doesNotContain(Verb.ACCEPT_LOSS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"accept-loss", "acknowledge-loss"})
    void withoutACoordinatorTheLossCommandsFail(String command) throws IOException {
        assertThat(kvAgainst(request -> nodeStatus("127.0.0.1:1"), command))
                .isEqualTo(ExitCode.CANNOT_CONNECT);
        assertThat(out()).isEmpty();
        assertThat(err())
                .contains("no coordinator answers at", "127.0.0.1:1", "--server")
                .doesNotContain("losses");
    }

    @Test
    void aStatusFromANodeIsMarkedAsSuch() throws IOException {
        assertThat(kvAgainst(request -> nodeStatus("127.0.0.1:1"), "status")).isZero();
        assertThat(out()).contains("HEALTHY", "answered-by=n1");
        assertThat(err()).contains("only a coordinator knows of losses");
        kvAgainst(
                request -> request.verb() == Verb.STATUS ? nodeStatus("127.0.0.1:1") : Reply.ok(),
                "doctor");
        assertThat(out()).contains("WRONG  coordinator: no coordinator answers");
    }

    /** A coordinator without a leader knows the last view, in which all nodes were up. */
    @Test
    void withoutALeaderTheStatusComesFromANode() throws IOException {
        Reply leaderless = status("DEGRADED")
                .with("led", "no")
                .withItem(Item.of("REASON").withText("no majority of the coordinators answers"));
        Reply nodeStatus = status("UNAVAILABLE")
                .with("answered-by", "n1")
                .withItem(Item.of("REASON").with("node", "n2").withText("does not answer n1"));
        Iterator<Reply> statuses = List.of(leaderless, nodeStatus).iterator();
        assertThat(kvAgainst(request -> statuses.next(), "status")).isEqualTo(2);
        assertThat(out())
                .contains("UNAVAILABLE", "does not answer n1", "no majority of the coordinators");
        assertThat(kvAgainst(request -> leaderless, "status")).isEqualTo(2);
        assertThat(out()).contains("no storage node answers");
    }

    @Test
    void aClusterThatIsFormingHasNoNodesToStart() throws IOException {
        Reply forming = status("UNAVAILABLE")
                .with("led", "no")
                .with("nodes", 0)
                .withItem(Item.of("REASON").with("forming", "yes").withText("still forming"));

        assertThat(kvAgainst(request -> forming, "status")).isEqualTo(2);
        assertThat(out()).contains("still forming").doesNotContain("start the nodes");

        kvAgainst(request -> request.verb() == Verb.STATUS ? forming : Reply.ok(), "doctor");
        assertThat(out()).contains("fix: wait").doesNotContain("restart the nodes");
    }

    @Test
    void theDoctorDoesNotCountANoteAsAProblem() throws IOException {
        try (ScriptedServer coordinator = coordinator(note())) {
            kvViaNode(coordinator, "doctor");
            assertThat(out())
                    .contains("NOTE   loss: no majority", "fine   health: HEALTHY")
                    .doesNotContain("WRONG  health", "restart the nodes");
        }
    }
}
