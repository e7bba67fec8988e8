package io.ringkv.node.core.execution.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Multi-key operations on keys of one slot, such as {@code {user:alice}a}. */
class CommandEvaluatorTest {
    private static final String ID = "--request-id=1700000000000-a-";

    private final ScriptedPrimary primary = ScriptedPrimary.create();

    private Reply batch(String options, String... requests) {
        return batchOn(primary, options, requests);
    }

    private static Reply batchOn(ScriptedPrimary target, String options, String... requests) {
        String lines = String.join("\n", requests)
                .replace(" a", " {user:alice}a")
                .replace(" b", " {user:alice}b");
        return target.execute("BATCH " + options + " --count=" + requests.length + "\n" + lines);
    }

    private String value(String key) {
        byte[] value = primary.execute("GET {user:alice}" + key).block();
        return value == null ? "none" : new String(value, StandardCharsets.UTF_8);
    }

    private static List<String> statuses(Reply reply) {
        return reply.items().stream().map(item -> item.word(0)).toList();
    }

    @Test
    void a_batch_writes_one_joined_record_per_key_at_consecutive_log_positions() {
        batch("", "PUT a 1", "INCR a", "PUT b 2", "DELETE b", "GET a");
        List<ReplicatedRecord> records = primary.records();
        assertThat(records).extracting(record -> record.row().sequence()).containsExactly(1L, 2L);
        assertThat(records).extracting(ReplicatedRecord::joined).containsExactly(true, false);
        assertThat(records)
                .extracting(record -> record.row().isTombstone())
                .containsExactly(false, true);
        assertThat(value("a")).isEqualTo("2");
    }

    @Test
    void each_request_sees_those_before_it() {
        Reply reply = batch("", "PUT a 1", "GET a", "DELETE a", "GET a", "APPEND a xy", "GET a");
        assertThat(statuses(reply))
                .containsExactly("OK", "VALUE", "OK", "NOT_FOUND", "OK", "VALUE");
        assertThat(reply.items().get(5).block()).asString().isEqualTo("xy");
        assertThat(reply.field("acks")).isEqualTo("2/3");
    }

    @Test
    void a_condition_that_does_not_hold_leaves_nothing_written() {
        primary.execute("PUT {user:alice}b old");
        int before = primary.records().size();
        Reply reply = batch("", "PUT a 1", "PUT --if=absent b 2");
        assertThat(reply.status()).isEqualTo(Status.CONFLICT);
        assertThat(reply.field("at")).isEqualTo("2");
        assertThat(batch("", "PUT a 1", "INCR b").isError(ErrorCode.NOT_A_NUMBER))
                .isTrue();
        assertThat(primary.records()).hasSize(before);
        assertThat(value("a")).isEqualTo("none");
    }

    @Test
    void a_refused_put_leaves_the_old_value_visible() {
        primary.execute("PUT {user:alice}a old");
        Reply reply = batch("--each", "PUT --ttl=1s --until=99999999999999 a 1", "GET a");
        assertThat(statuses(reply)).containsExactly("ERR", "VALUE");
    }

    @Test
    void with_the_each_option_a_failed_request_does_not_stop_the_others() {
        Reply reply = batch("--each", "PUT b x", "INCR b", "PUT a 1");
        assertThat(statuses(reply)).containsExactly("OK", "ERR", "OK");
        assertThat(value("a")).isEqualTo("1");
    }

    /**
     * Otherwise a later primary whose clock is behind would show the value again, next to writes that assumed it was
     * absent.
     */
    @Test
    void an_expired_value_is_deleted_together_with_the_writes_that_saw_it_as_absent() {
        primary.execute("PUT --ttl=1s {user:alice}a lock");
        primary.node.seconds(1.1);
        int before = primary.records().size();
        batch("", "GET a", "PUT b next");
        List<Row> rows = primary.rows().subList(before, primary.rows().size());
        assertThat(rows).extracting(Row::isTombstone).containsExactly(true, false);
        assertThat(value("a")).isEqualTo("none");
    }

    @Test
    void a_value_written_with_a_past_expiry_is_absent_for_the_rest_of_the_batch() {
        Reply reply = batch("", "PUT --until=1 a old", "GET a", "PUT --if=absent a new");
        assertThat(statuses(reply)).containsExactly("OK", "NOT_FOUND", "OK");
        assertThat(value("a")).isEqualTo("new");
    }

    @Test
    void a_conflict_caused_by_an_expired_value_deletes_it_too() {
        primary.execute("PUT --ttl=1s {user:alice}b lock");
        primary.node.seconds(1.1);
        int before = primary.records().size();
        assertThat(batch("", "PUT a 1", "PUT --if=present b 2").status())
                .isEqualTo(Status.CONFLICT);
        List<Row> rows = primary.rows().subList(before, primary.rows().size());
        assertThat(rows).extracting(Row::isTombstone).containsExactly(true);
    }

    @Test
    void a_repeated_batch_gets_its_first_reply_also_from_the_next_primary() {
        String first = batch(ID + "1", "INCR a", "GET a").items().toString();
        primary.execute("PUT {user:alice}a 70");
        assertThat(batch(ID + "1", "INCR a", "GET a").items()).hasToString(first);
        assertThat(value("a")).isEqualTo("70");
        ScriptedPrimary next = ScriptedPrimary.successorWith(primary.records());
        assertThat(batchOn(next, ID + "1", "INCR a", "GET a").items()).hasToString(first);
    }

    @Test
    void a_refused_batch_stays_refused_when_it_is_repeated() {
        primary.execute("PUT {user:alice}a 1");
        assertThat(batch(ID + "2", "PUT --if=absent a 2").status()).isEqualTo(Status.CONFLICT);
        primary.execute("DELETE {user:alice}a");
        assertThat(batch(ID + "2", "PUT --if=absent a 2").status()).isEqualTo(Status.CONFLICT);
        assertThat(value("a")).isEqualTo("none");
    }

    @Test
    void a_watched_key_stops_a_batch_once_it_has_changed() {
        String position = primary.execute("WATCH {user:alice}a").field("place");
        String watch = "WATCH --since=" + position + " a";
        assertThat(batch("--each", watch, "PUT b 1").isOk()).isTrue();
        primary.execute("PUT {user:alice}a 1");
        primary.execute("DELETE {user:alice}a");
        assertThat(batch("--each", watch, "PUT b 2").status()).isEqualTo(Status.CONFLICT);
        assertThat(value("b")).isEqualTo("1");
    }

    @Test
    void a_watched_value_that_expires_has_changed() {
        primary.execute("PUT --ttl=1s {user:alice}a 1");
        String position = primary.execute("WATCH {user:alice}a").field("place");
        primary.node.seconds(1.1);
        assertThat(batch("", "WATCH --since=" + position + " a", "PUT b 2").status())
                .isEqualTo(Status.CONFLICT);
    }

    @Test
    void a_renamed_key_keeps_its_expiry() {
        primary.execute("PUT --until=1800000000000 {user:alice}a 1");
        primary.execute("RENAME {user:alice}a {user:alice}b");
        assertThat(value("a")).isEqualTo("none");
        assertThat(primary.execute("EXISTS {user:alice}b").field("until-ms"))
                .isEqualTo("1800000000000");
        primary.execute("COPY {user:alice}b {user:alice}a");
        assertThat(value("a")).isEqualTo("1");
        assertThat(primary.execute("RENAME {user:alice}none {user:alice}b").status())
                .isEqualTo(Status.NOT_FOUND);
        assertThat(primary.execute("COPY --if=absent {user:alice}b {user:alice}a")
                        .status())
                .isEqualTo(Status.CONFLICT);
    }

    @Test
    void items_match_the_replies_to_single_requests() {
        List<Item> items = batch("", "PUT a 1", "EXISTS a", "PERSIST a").items();
        assertThat(items.get(1).field("bytes")).isEqualTo("1");
        assertThat(items.get(2).field("changed")).isEqualTo("0");
    }
}
