package io.ringkv.node.core.replication.move;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.record;
import static io.ringkv.node.core.Messages.replicate;
import static io.ringkv.node.core.Messages.termBump;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.replicaSet;
import static io.ringkv.node.core.TestViews.view;
import static io.ringkv.node.core.TestViews.voters;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** n1 has a row of a slot that moved to n2 and n3 in term 6. */
class MovedSlotCleanupTest {
    private final ScriptedNode node = new ScriptedNode(StoreHealth.INTACT);

    @BeforeEach
    void moveSlotAway() {
        node.joined(view(5, 5, "n2", voters("n1", "n2", "n3"), List.of()));
        node.requestFrom("n2", termBump(0, 5, 0, 0));
        node.requestFrom("n2", replicate(1, record(5, 1, "a")));
        node.push(view(6, 6, "n2", voters("n2", "n3"), List.of(replicaSet(5, "n1", "n2", "n3"))));
        node.seconds(1.5);
    }

    private Request releaseRequest() {
        return node.toCoordinator(Verb.RELEASE);
    }

    private void grantRelease(String terms) {
        node.coordinatorReplies(
                releaseRequest(), Reply.ok().withBlock(terms.getBytes(StandardCharsets.US_ASCII)));
        node.seconds(0.2);
    }

    private boolean isStored() {
        return node.core.digest(SLOT) != 0 && node.core.syncedTerm(SLOT) == 5;
    }

    @Test
    void it_requests_a_release_for_the_term_that_excludes_it() {
        assertThat(releaseRequest().option(Option.DATA_ID)).isEqualTo("d1");
        assertThat(new String(releaseRequest().requiredValue(), StandardCharsets.US_ASCII))
                .isEqualTo("6 " + SLOT + "\n");
        assertThat(isStored()).isTrue();
    }

    @Test
    void no_read_is_answered_from_it() {
        node.client(get().option(Option.LEVEL, "one"));
        assertThat(node.clientReplies()).isEmpty();
        assertThat(node.forwardedTo("n2")).hasSize(1);
    }

    @Test
    void it_keeps_a_slot_that_is_not_released_and_retries() {
        grantRelease("");
        Request before = releaseRequest();
        assertThat(isStored()).isTrue();
        node.seconds(1.5);
        assertThat(releaseRequest()).isNotSameAs(before);
    }

    @Test
    void it_drops_a_released_slot() {
        grantRelease("6 " + SLOT + "\n");
        assertThat(node.core.digest(SLOT)).isZero();
        assertThat(node.core.syncedTerm(SLOT)).isZero();
        Request last = releaseRequest();
        node.seconds(1.2);
        assertThat(releaseRequest()).as("nothing is left").isSameAs(last);
    }

    @Test
    void a_release_for_another_term_is_ignored() {
        node.push(view(7, 7, "n2", voters("n1", "n2"), List.of(replicaSet(6, "n2", "n3"))));
        grantRelease("6 " + SLOT + "\n");
        assertThat(isStored()).isTrue();
    }

    @Test
    void an_empty_slot_is_no_longer_suspect_once_its_prior_replica_set_is_released() {
        ScriptedNode suspect = new ScriptedNode(StoreHealth.SUSPECT);
        suspect.joined(
                view(6, 6, "n2", voters("n2", "n3"), List.of(replicaSet(5, "n1", "n2", "n3"))));
        suspect.seconds(1.5);
        assertThat(suspect.core.suspectSlotCount()).isPositive();
        suspect.coordinatorReplies(
                suspect.toCoordinator(Verb.RELEASE),
                Reply.ok().withBlock(("6 " + SLOT).getBytes(StandardCharsets.US_ASCII)));
        suspect.seconds(0.2);
        assertThat(suspect.core.suspectSlotCount()).isZero();
    }
}
