package io.ringkv.node.core.execution.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.Row;
import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.cluster.gossip.GossipMessage;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** How a primary deletes values that have expired (rule D3). */
@Tag("thorough")
class ExpiryTest {
    private static final String KEY = " user:alice";
    private static final String ID = " --request-id=1700000000000-a-1";
    /** Longer than two passes over all slots. */
    private static final int PASSES_SECONDS = 130;

    private final ScriptedPrimary primary = ScriptedPrimary.create();

    private void putAndLetExpire(String options) {
        primary.execute("PUT --ttl=100ms" + options + KEY + " a");
        primary.node.seconds(0.2);
    }

    private static long tombstones(ScriptedPrimary of) {
        return of.rows().stream().filter(Row::isTombstone).count();
    }

    @Test
    void a_value_is_there_until_its_last_millisecond() {
        primary.execute("PUT --ttl=100ms" + KEY + " a");
        primary.node.seconds(0.09);
        assertThat(primary.execute("GET" + KEY).field("ttl-ms")).isEqualTo("10");
        primary.node.seconds(0.01);
        assertThat(primary.execute("GET" + KEY).status()).isEqualTo(Status.NOT_FOUND);
    }

    /** Its first heartbeat has no reply yet. */
    @Test
    void a_node_whose_clock_is_ahead_uses_the_coordinators_clock_once_it_has_registered() {
        long localClockMs = 1_700_001_000_000L;
        ScriptedPrimary ahead = ScriptedPrimary.registeredAt(localClockMs - 10_000);
        ahead.execute("PUT --until=" + (localClockMs - 5_000) + KEY + " a");
        assertThat(ahead.execute("GET" + KEY).status()).isEqualTo(Status.VALUE);
    }

    @Test
    void an_expiry_is_not_visible_before_its_tombstone_is_committed() {
        putAndLetExpire("");
        int before = primary.node.clientReplies().size();
        primary.send("GET" + KEY);
        assertThat(tombstones(primary)).isEqualTo(1);
        primary.node.confirms("n2");
        primary.node.confirms("n3");
        assertThat(primary.node.clientReplies()).hasSize(before);
        primary.acknowledgeAll();
        assertThat(primary.node.lastClientReply().status()).isEqualTo(Status.NOT_FOUND);
    }

    @Test
    void the_next_primary_agrees_although_its_clock_is_behind() {
        putAndLetExpire("");
        ScriptedPrimary unread = ScriptedPrimary.successorWith(primary.records());
        assertThat(unread.execute("GET" + KEY).status()).isEqualTo(Status.VALUE);
        primary.execute("GET" + KEY);
        ScriptedPrimary next = ScriptedPrimary.successorWith(primary.records());
        assertThat(next.execute("GET" + KEY).status()).isEqualTo(Status.NOT_FOUND);
    }

    @Test
    void a_refusal_because_of_an_expired_value_waits_for_the_tombstone_too() {
        putAndLetExpire("");
        int before = primary.node.clientReplies().size();
        primary.send("PUT --if=5.1" + KEY + " b");
        primary.node.confirms("n2");
        assertThat(primary.node.clientReplies()).hasSize(before);
        primary.acknowledgeAll();
        assertThat(primary.node.lastClientReply().toString()).isEqualTo("CONFLICT");
    }

    @Test
    void a_write_that_expects_no_value_replaces_an_expired_one() {
        putAndLetExpire("");
        Reply reply = primary.execute("PUT --if=absent" + KEY + " b");
        assertThat(reply.field("v")).as("the tombstone took version 5.2").isEqualTo("5.3");
        assertThat(primary.execute("GET" + KEY).field("v")).isEqualTo("5.3");
    }

    @Test
    void the_request_that_wrote_an_expired_value_is_still_recognised() {
        putAndLetExpire(ID);
        String retry = "PUT --ttl=100ms" + ID + KEY + " a";
        assertThat(primary.execute(retry).field("v")).isEqualTo("5.1");
        assertThat(primary.execute("GET" + KEY).status()).isEqualTo(Status.NOT_FOUND);
        assertThat(primary.execute(retry).field("v")).isEqualTo("5.1");
        ScriptedPrimary next = ScriptedPrimary.successorWith(primary.records());
        assertThat(next.execute(retry).field("v")).isEqualTo("5.1");
        assertThat(next.execute("GET" + KEY).status()).isEqualTo(Status.NOT_FOUND);
    }

    @Test
    void values_that_expire_leave_no_more_request_ids_than_a_slot_may_keep() {
        ScriptedPrimary bounded = ScriptedPrimary.withBounds(
                new NodeBounds(0, 1 << 20, 1 << 10, 1 << 10, 1 << 20, 100, 2));
        int refused = 0;
        for (int number = 1; number <= 10; number++) {
            Reply reply = bounded.execute(
                    "PUT --ttl=0s --request-id=1700000000000-a-" + number + KEY + " a");
            refused += reply.isError(ErrorCode.OVERLOADED) ? 1 : 0;
        }
        assertThat(refused)
                .as("the slot stores at most twice its limit of 2 ids")
                .isEqualTo(6);
    }

    // ---- active expiry

    @Test
    void an_expired_value_that_nobody_reads_is_deleted() {
        primary.execute("PUT --ttl=1s" + KEY + " a");
        primary.execute("PUT {user:alice}2 b");
        primary.runFor(PASSES_SECONDS);
        assertThat(tombstones(primary)).isEqualTo(1);
        assertThat(primary.execute("GET {user:alice}2").status()).isEqualTo(Status.VALUE);
    }

    @Test
    void many_values_that_expire_together_are_deleted_in_steps() {
        int count = 1_200;
        for (int i = 0; i < count; i++) {
            primary.send("PUT --ttl=1s {user:alice}" + i + " a");
        }
        primary.acknowledgeAll();
        int before = primary.node.sentTo("n2", Verb.REPLICATE).size();
        for (int second = 0; second < PASSES_SECONDS; second++) {
            primary.runFor(1);
            primary.acknowledgeAll();
        }
        assertThat(tombstones(primary)).isEqualTo(count);
        assertThat(primary.node.sentTo("n2", Verb.REPLICATE).stream().skip(before))
                .extracting((Request step) -> step.longOption(Option.COUNT, 0))
                .allMatch(records -> records <= 500);
    }

    private static void fillBeyondQuickScans(ScriptedPrimary of) {
        for (int batch = 0; batch < 42; batch++) {
            String prefix = " {user:alice}" + batch + ":";
            of.execute(IntStream.range(0, 500)
                    .mapToObj(i -> prefix + i + " v")
                    .collect(Collectors.joining("", "CALL MSET", "")));
        }
    }

    @Test
    @Tag("slow")
    void a_full_cache_stops_sampling_once_its_last_key_with_an_expiry_is_gone() {
        ScriptedPrimary cache =
                ScriptedPrimary.limitedTo(new StoreLimit(2 << 20, Eviction.VOLATILE_LRU));
        fillBeyondQuickScans(cache);
        cache.execute("PUT --ttl=1s {user:alice}first a");
        cache.execute("PUT --ttl=70s {user:alice}last a");
        cache.runFor(75);
        assertThat(tombstones(cache)).isEqualTo(2);
        for (int i = 0; i < 60; i++) {
            cache.execute("PUT {user:alice}long" + i + " " + "v".repeat(30_000));
        }
        int steps = cache.node.reads.steps();
        cache.runFor(65);
        assertThat(cache.node.reads.steps()).isGreaterThan(steps);
        steps = cache.node.reads.steps();

        cache.runFor(5);

        assertThat(cache.node.reads.steps()).isEqualTo(steps);
    }

    @Test
    void a_large_slot_is_not_scanned_again_for_each_key_that_expires() {
        fillBeyondQuickScans(primary);
        for (int i = 0; i < 4; i++) {
            primary.execute("PUT --ttl=" + (1 + 70 * i) + "s {user:alice}expiring" + i + " a");
        }
        primary.runFor(65);
        int scanned = primary.node.reads.steps();
        assertThat(scanned).isPositive();

        primary.runFor(150);

        assertThat(tombstones(primary)).isEqualTo(4);
        assertThat(primary.node.reads.steps()).isEqualTo(scanned);
    }

    @Test
    void the_next_primary_deletes_what_expired_before_its_term() {
        primary.execute("PUT --ttl=1s" + KEY + " a");
        ScriptedPrimary next = ScriptedPrimary.successorWith(primary.records());
        assertThat(tombstones(next)).isZero();
        next.runFor(PASSES_SECONDS);
        assertThat(tombstones(next)).isEqualTo(1);
    }

    @Test
    void the_expiry_of_an_overwritten_value_deletes_nothing() {
        primary.execute("PUT --ttl=1s" + KEY + " a");
        primary.execute("PUT" + KEY + " b");
        primary.execute("PUT --ttl=1s {user:alice}2 a");
        primary.execute("PERSIST {user:alice}2");
        primary.runFor(PASSES_SECONDS);
        assertThat(tombstones(primary)).isZero();
        assertThat(primary.execute("GET" + KEY).block()).isEqualTo(new byte[] {'b'});
        assertThat(primary.execute("GET {user:alice}2").status()).isEqualTo(Status.VALUE);
    }

    @Test
    void the_clocks_of_other_nodes_are_sampled_when_their_replies_arrive() {
        ScriptedNode node = primary.node;
        node.seconds(2);
        long clock = 1_700_000_000_000L;
        node.milliseconds(8);
        for (String peer : List.of("n2", "n3")) {
            node.replies(
                    peer,
                    node.newestTo(peer, Verb.GOSSIP),
                    new GossipMessage(peer, node.core.epoch(), List.of())
                            .reply()
                            .with("clock", clock));
        }
        primary.execute("PUT --until=" + (clock + 1_000) + KEY + " a");
        assertThat(primary.execute("GET" + KEY).field("ttl-ms")).isEqualTo("1000");
    }
}
