package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** A request with an id takes effect once, whichever node gets the retry, and however late. */
@Tag("thorough")
class RequestIdScenarioTest extends Scenario {
    @Test
    void a_repeated_request_id_is_applied_once_and_gets_the_first_version() {
        Reply first = ask(put("first").option(Option.REQUEST_ID, "1-a-1"));
        Reply other = ask(put("second").option(Option.REQUEST_ID, "1-a-2"));
        Reply again = ask(put("first").option(Option.REQUEST_ID, "1-a-1"));
        assertThat(again.field("v")).isEqualTo(first.field("v")).isNotEqualTo(other.field("v"));
        assertThat(value()).isEqualTo("second");
    }

    @Test
    void a_repeated_request_id_is_recognised_by_the_next_primary() {
        Reply first = ask(put("first").option(Option.REQUEST_ID, "1-a-1"));
        ask(put("second"));
        script.cluster().kill(replicas.get(0));
        script.waitFor("another primary", () -> script.primaryOf(KEY) != replicas.get(0));
        Reply again = script.call(
                script.primaryOf(KEY),
                put("first").option(Option.REQUEST_ID, "1-a-1").build());
        assertThat(again.field("v")).isEqualTo(first.field("v"));
        assertThat(value()).isEqualTo("second");
    }

    @Test
    void an_id_of_an_expired_session_is_too_old_for_every_primary_and_its_rows_are_purged() {
        String old = script.session() + "-a-1";
        ask(put("first").option(Option.REQUEST_ID, old));
        ask(put("second"));
        assertThat(replicas).allMatch(node -> requestIdRows(node) == 1);
        script.seconds(30);
        assertThat(ask(put("first").option(Option.REQUEST_ID, old)).errorCode())
                .isEqualTo("TOO_OLD");
        assertThat(replicas).allMatch(node -> requestIdRows(node) == 0);
        assertThat(script.cluster().replicas().firstOutOfSyncSlot()).isNegative();
        script.cluster().kill(replicas.get(0));
        script.waitFor("another primary", () -> script.primaryOf(KEY) != replicas.get(0));
        SimHost next = script.primaryOf(KEY);
        Request again = put("first").option(Option.REQUEST_ID, old).build();
        assertThat(script.call(next, again).errorCode()).isEqualTo("TOO_OLD");
        assertThat(value()).isEqualTo("second");
    }

    @Test
    void a_replica_that_was_down_when_a_session_expired_drops_the_same_rows() {
        ask(put("first").option(Option.REQUEST_ID, script.session() + "-a-1"));
        ask(put("second"));
        SimHost downNode = replicas.get(2);
        script.cluster().kill(downNode);
        script.seconds(30);
        ask(put("third"));
        script.cluster().startNode(downNode, StoreHealth.INTACT);
        script.waitFor(
                "the replica to catch up",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        assertThat(requestIdRows(downNode)).isZero();
    }

    @Test
    void the_session_watermark_survives_the_death_of_all_processes() {
        String old = script.session() + "-a-1";
        ask(put("first").option(Option.REQUEST_ID, old));
        ask(put("second"));
        script.seconds(30);
        replicas.forEach(script.cluster()::kill);
        script.seconds(1);
        replicas.forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        assertThat(ask(put("first").option(Option.REQUEST_ID, old)).errorCode())
                .isEqualTo("TOO_OLD");
    }

    @Test
    void a_clock_that_runs_ahead_makes_no_session_too_old() {
        SimHost ahead = script.cluster().nodes().get(0);
        String key = script.keyOf(ahead);
        Request first = Request.builder(Verb.PUT)
                .option(Option.REQUEST_ID, script.session() + "-a-1")
                .argument(key)
                .value(new byte[] {1})
                .build();
        Reply applied = script.call(ahead, first);
        script.put(ahead, key, "second");
        script.seconds(10);
        assertThat(script.call(ahead, first).field("v")).isEqualTo(applied.field("v"));
    }

    @Test
    void a_delayed_duplicate_cannot_take_effect_after_a_negative_reply() {
        Request.Builder delete =
                Request.builder(Verb.DELETE).option(Option.REQUEST_ID, "1-a-1").argument(KEY);
        assertThat(ask(delete).field("existed")).isEqualTo("0");
        ask(put("first"));
        assertThat(ask(delete).field("existed")).isEqualTo("0");
        assertThat(value()).isEqualTo("first");
        Request.Builder conditional =
                put("never").option(Option.IF, "absent").option(Option.REQUEST_ID, "1-a-2");
        assertThat(ask(conditional).status()).isEqualTo(Status.CONFLICT);
        ask(Request.builder(Verb.DELETE).argument(KEY));
        assertThat(ask(conditional).status()).isEqualTo(Status.CONFLICT);
        assertThat(value()).isEqualTo("NOT_FOUND");
    }

    /** A retried attempt to acquire a lock that another client held always reports that holder's version. */
    @Test
    void a_repeated_conflict_names_the_version_that_refused_it_first() {
        String holder = ask(put("A")).field("v");
        Request.Builder late =
                put("B").option(Option.IF, "absent").option(Option.REQUEST_ID, "1-a-1");
        Request.Builder stale =
                put("B").option(Option.IF, "1.1").option(Option.REQUEST_ID, "1-a-2");
        assertThat(holder).isNotNull();
        assertThat(ask(late).field("v")).isEqualTo(holder);
        assertThat(ask(stale).field("v")).isEqualTo(holder);
        assertThat(ask(late).field("v")).isEqualTo(holder);
        ask(put("C"));
        script.cluster().kill(replicas.get(0));
        script.waitFor("another primary", () -> script.primaryOf(KEY) != replicas.get(0));
        for (Request.Builder refused : List.of(late, stale)) {
            Reply again = script.call(script.primaryOf(KEY), refused.build());
            assertThat(again.status()).isEqualTo(Status.CONFLICT);
            assertThat(again.field("v")).isEqualTo(holder);
        }
        assertThat(value()).isEqualTo("C");
    }

    @Test
    void a_repeated_conflict_with_an_absent_key_names_no_version() {
        Request.Builder stale =
                put("B").option(Option.IF, "1.1").option(Option.REQUEST_ID, "1-a-1");
        assertThat(ask(stale).field("v")).isNull();
        ask(put("A"));
        assertThat(ask(stale).status()).isEqualTo(Status.CONFLICT);
        assertThat(ask(stale).field("v")).isNull();
        assertThat(value()).isEqualTo("A");
    }

    @Test
    void a_malformed_request_id_is_rejected_and_nothing_is_written() {
        assertThat(ask(put("first").option(Option.REQUEST_ID, "nonsense")).errorCode())
                .isEqualTo("BAD_ARGUMENT");
        assertThat(value()).isEqualTo("NOT_FOUND");
    }

    private int requestIdRows(SimHost node) {
        return script.cluster().disks().rows(node, RowSpace.REQUEST).size();
    }

    @ParameterizedTest
    @CsvSource({"all, 1, false", "all, 1, true", "quorum, 2, false"})
    void the_retry_of_an_applied_write_is_not_refused_for_lack_of_replicas(
            String level, int lost, boolean isCrossSlot) {
        Request.Builder write = isCrossSlot
                ? Request.builder(Verb.BATCH)
                        .option(Option.CROSS_SLOT)
                        .parts(List.of(put("first").build()))
                : put("first");
        write.option(Option.LEVEL, level).option(Option.REQUEST_ID, script.session() + "-a-1");
        assertThat(ask(write).isOk()).isTrue();
        replicas.subList(3 - lost, 3).forEach(script.cluster()::kill);
        script.seconds(isCrossSlot ? 3 : 0.1);

        Reply retried = ask(write);
        assertThat(retried.isOk() || retried.errorClass() == ErrorClass.UNKNOWN)
                .as("%s", retried)
                .isTrue();
    }
}
