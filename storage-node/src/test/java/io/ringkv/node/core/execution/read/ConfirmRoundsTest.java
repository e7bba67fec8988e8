package io.ringkv.node.core.execution.read;

import static io.ringkv.node.core.Messages.get;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** Which replicas a primary sends a CONFIRM to for its reads. */
class ConfirmRoundsTest {
    private final ScriptedPrimary primary = ScriptedPrimary.create();
    private final ScriptedNode node = primary.node;

    /** Lets both replicas reply to a heartbeat, the second one later. */
    private void confirmInOrder(String fast, String slow) {
        int before = confirmCount(slow);
        while (confirmCount(slow) == before) {
            node.seconds(0.01);
        }
        node.confirms(fast);
        node.seconds(0.02);
        node.confirms(slow);
    }

    private int confirmCount(String peer) {
        return node.sentTo(peer, Verb.CONFIRM).size();
    }

    private List<String> recipientsDuring(Runnable event) {
        int n2 = confirmCount("n2");
        int n3 = confirmCount("n3");
        event.run();
        return List.of("n2", "n3").stream()
                .filter(peer -> confirmCount(peer) > (peer.equals("n2") ? n2 : n3))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"n2,n3", "n3,n2"})
    void a_read_is_confirmed_by_the_faster_replica_alone(String fast, String slow) {
        confirmInOrder(fast, slow);

        assertThat(recipientsDuring(() -> node.client(get()))).containsExactly(fast);
        node.confirms(slow);
        assertThat(node.clientReplies())
                .as("a reply to an earlier round does not confirm the read")
                .isEmpty();
        node.confirms(fast);
        assertThat(node.clientReplies()).hasSize(1);
    }

    @Test
    void a_stalled_replica_delays_one_read_until_the_next_tick() {
        confirmInOrder("n2", "n3");
        node.client(get());

        assertThat(recipientsDuring(() -> node.seconds(0.01))).contains("n3");
        node.confirms("n3");

        assertThat(node.clientReplies()).hasSize(1);
        assertThat(recipientsDuring(() -> node.client(get()))).containsExactly("n3");
    }

    @Test
    void the_slower_replica_still_gets_heartbeats_during_continuous_reads() {
        confirmInOrder("n2", "n3");
        int before = confirmCount("n3");

        for (int i = 0; i < 12; i++) {
            node.seconds(0.1);
            node.client(get());
            node.confirms("n2");
        }

        assertThat(confirmCount("n3") - before).isBetween(2, 4);
    }

    @Test
    void a_scan_asks_the_slower_replica_only_once_the_faster_one_is_late() {
        confirmInOrder("n2", "n3");

        assertThat(recipientsDuring(() -> primary.send("SCAN --forwarded --epoch=5")))
                .containsExactly("n2");
        assertThat(recipientsDuring(() -> node.seconds(0.05))).contains("n3");
        assertThat(node.clientReplies()).isEmpty();

        node.confirms("n3");
        assertThat(node.lastClientReply().isOk()).isTrue();
    }
}
