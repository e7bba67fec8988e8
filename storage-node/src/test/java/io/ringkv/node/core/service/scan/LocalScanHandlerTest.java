package io.ringkv.node.core.service.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.TestViews;
import io.ringkv.node.core.storage.rows.ScanCursor;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.redis.command.ScriptCall;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** A node's reply about the keys of its own slots, when another node forwards a scan or a count. */
class LocalScanHandlerTest {
    private static final String SCAN = "SCAN --forwarded --epoch=5";
    private static final String KEY = " {user:alice}";

    private final ScriptedPrimary primary = ScriptedPrimary.create();

    private static List<String> keys(Reply part) {
        assertThat(part.isOk()).as(part.toString()).isTrue();
        return ListedKeys.decode(part.block()).stream()
                .map(ListedKey::key)
                .map(key -> new String(key, StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void keys_come_in_order_and_only_while_they_have_a_value() {
        for (String key : List.of("b", "a", "c", "d")) {
            primary.execute("PUT" + KEY + key + " v");
        }
        primary.execute("DELETE" + KEY + "c");
        primary.execute("PUT --ttl=100ms" + KEY + "b v");
        assertThat(keys(primary.execute(SCAN)))
                .containsExactly("{user:alice}a", "{user:alice}b", "{user:alice}d");
        primary.node.seconds(0.2);
        assertThat(primary.execute("COUNT --forwarded --epoch=5").longField("keys", 0))
                .as("an expired key counts until it is deleted")
                .isEqualTo(3);
        assertThat(keys(primary.execute(SCAN + " --reverse")))
                .containsExactly("{user:alice}d", "{user:alice}a");
    }

    @Test
    void a_key_that_a_scan_found_expired_stays_so_on_a_primary_whose_clock_is_behind() {
        primary.execute("PUT --ttl=100ms" + KEY + " v");
        primary.node.seconds(0.2);
        assertThat(keys(primary.execute(SCAN))).isEmpty();

        ScriptedPrimary next = ScriptedPrimary.successorWith(primary.records());
        assertThat(next.execute("GET" + KEY).status()).isEqualTo(Status.NOT_FOUND);
    }

    /** The key expires after the script has begun. */
    private Reply scanDuringLongScript(String command) {
        primary.execute("PUT --ttl=100ms" + KEY + " v");
        byte[] key = KEY.strip().getBytes(StandardCharsets.UTF_8);
        String script = "redis.call('" + command + "', KEYS[1]) for i = 1, 500000 do end";
        ScriptCall call = new ScriptCall(
                false, script.getBytes(StandardCharsets.UTF_8), List.of(key), List.of());
        primary.node.client(Request.builder(Verb.EVAL).argument(key).value(call.encode()));
        primary.node.background.runNext();
        primary.node.seconds(0.2);
        primary.send(SCAN);
        primary.acknowledgeAndConfirm();
        assertThat(primary.node.clientReplies()).hasSize(1);

        primary.node.background.notifyFinished(primary.node.now());
        primary.acknowledgeAndConfirm();
        primary.acknowledgeAndConfirm();
        assertThat(primary.node.background.waiting()).as("restarted scripts").isZero();
        assertThat(primary.node.clientReplies()).hasSize(3);
        return primary.node.lastClientReply();
    }

    @Test
    void an_expired_key_of_a_locked_slot_is_deleted_before_the_reply() {
        assertThat(keys(scanDuringLongScript("get"))).isEmpty();
        assertThat(primary.rows()).anyMatch(Row::isTombstone);
    }

    @Test
    void a_scan_is_retried_if_a_long_script_has_kept_a_key_from_expiring() {
        assertThat(scanDuringLongScript("persist").isError(ErrorCode.UNAVAILABLE))
                .isTrue();
        assertThat(keys(primary.execute(SCAN))).containsExactly(KEY.strip());
    }

    /** Scans wait while the rows of a large operation are applied, and nobody could report an error then. */
    @ParameterizedTest
    @ValueSource(strings = {" --range a", " --slot=99999", " --cursor=#x"})
    void a_malformed_scan_is_refused_before_it_waits(String options) {
        byte[] key = KEY.strip().getBytes(StandardCharsets.UTF_8);
        String script = "for i = 1, 20000 do redis.call('SET', KEYS[1] .. i, 'v') end";
        ScriptCall call = new ScriptCall(
                false, script.getBytes(StandardCharsets.UTF_8), List.of(key), List.of());
        primary.node.client(Request.builder(Verb.EVAL).argument(key).value(call.encode()));
        primary.node.background.runNext();
        primary.node.background.notifyFinished(primary.node.now());

        for (int turn = 1; turn <= 100; turn++) {
            primary.send(SCAN + options);
            primary.acknowledgeAll();
        }

        assertThat(primary.node.clientReplies())
                .filteredOn(reply -> reply.isError(ErrorCode.BAD_ARGUMENT))
                .hasSize(100);
    }

    @Test
    void a_sample_has_no_expired_key_and_counts_the_keys_with_a_time_to_live() {
        String sample = "COUNT --sample --forwarded --epoch=5";
        primary.execute("PUT --ttl=100ms" + KEY + "a v");
        primary.node.seconds(0.2);
        assertThat(primary.execute(sample).block()).isNull();
        primary.execute("DELETE" + KEY + "a");
        primary.execute("PUT" + KEY + "b v");
        primary.execute("PUT --ttl=60s" + KEY + "c v");
        primary.execute("PUT --ttl=20s" + KEY + "d v");
        Reply count = primary.execute(sample);
        assertThat(count.block()).isNotNull();
        assertThat(count.longField("expires", 0)).isEqualTo(2);
        assertThat(count.longField("avg-ttl-ms", 0)).isBetween(39_900L, 40_000L);
    }

    @Test
    void an_estimate_is_reused_for_some_seconds_unless_the_number_of_keys_changes() {
        String sample = "COUNT --sample --forwarded --epoch=5";
        for (int i = 0; i < 600; i++) {
            primary.send("PUT" + KEY + i + " v");
        }
        primary.acknowledgeAll();
        primary.execute("EXPIRE --ttl=60s" + KEY + 0);
        assertThat(primary.execute(sample).longField("expires", 0)).isEqualTo(1);

        primary.execute("EXPIRE --ttl=60s" + KEY + 1);
        assertThat(primary.execute(sample).longField("expires", 0)).isEqualTo(1);
        primary.runFor(6);
        assertThat(primary.execute(sample).longField("expires", 0)).isEqualTo(2);

        for (int i = 10; i < 20; i++) {
            primary.execute("PUT --ttl=60s" + KEY + "0" + i + " v");
        }
        assertThat(primary.execute(sample).longField("expires", 0)).isGreaterThanOrEqualTo(12);
    }

    @Test
    void a_sample_can_leave_out_its_key() {
        primary.execute("PUT --ttl=60s" + KEY + " v");

        Reply count = primary.execute("COUNT --sample --no-key --forwarded --epoch=5");

        assertThat(count.block()).isNull();
        assertThat(count.longField("expires", 0)).isEqualTo(1);
    }

    @Test
    void samples_and_numeric_cursors_skip_pages() {
        for (int i = 0; i < 100; i++) {
            primary.execute("CALL RPUSH" + KEY + (" " + "e".repeat(1_000)).repeat(7));
        }
        primary.execute("EXPIRE --ttl=60s" + KEY);

        for (int i = 0; i < 5; i++) {
            Reply count = primary.execute("COUNT --sample --forwarded --epoch=5");
            assertThat(count.block()).asString(StandardCharsets.UTF_8).isEqualTo(KEY.strip());
            assertThat(count.longField("expires", 0)).isEqualTo(1);
        }
        byte[] page = primary.records().stream()
                .filter(record -> record.row().isPage())
                .findFirst()
                .orElseThrow()
                .key();
        long number = ScanCursor.of(ScriptedNode.SLOT, page, 1);
        assertThat(PartialScan.of(primary.execute(SCAN + " --cursor=#" + number))
                        .lastScannedKey())
                .isNull();
    }

    @Test
    void a_small_store_deletes_expired_keys_within_seconds() {
        primary.execute("PUT --ttl=100ms" + KEY + "a v");
        primary.runFor(4);
        assertThat(primary.rows()).last().matches(Row::isTombstone);
    }

    @Test
    void a_partial_scan_ends_early_if_its_pattern_is_expensive() {
        for (int i = 0; i < 10; i++) {
            primary.execute("PUT" + KEY + i + "a".repeat(1_000) + " v");
        }
        assertThat(PartialScan.of(primary.execute(SCAN + " --match=*ab")).lastScannedKey())
                .isNull();
        Reply part = primary.execute(SCAN + " --match=*" + "a".repeat(500) + "b");
        assertThat(PartialScan.of(part).lastScannedKey()).isNotNull();
    }

    @Test
    void a_write_is_listed_only_once_it_is_committed_and_the_term_is_confirmed() {
        primary.execute("PUT" + KEY + "a v");
        int before = primary.node.clientReplies().size();
        primary.send("PUT" + KEY + "b v");
        primary.send(SCAN);
        primary.node.confirms("n2");
        assertThat(primary.node.clientReplies()).hasSize(before);
        primary.acknowledgeAll();
        assertThat(keys(primary.node.lastClientReply())).hasSize(2);
    }

    @Test
    void a_partial_scan_for_another_epoch_is_refused() {
        Reply refused = primary.execute("SCAN --forwarded --epoch=4");
        assertThat(refused.isError(ErrorCode.STALE_EPOCH)).isTrue();
        assertThat(refused.field("epoch")).isEqualTo("5");
    }

    /** Otherwise the keys of its slots would be missing from every scan until the next view. */
    @Test
    void a_node_whose_slots_belong_to_its_earlier_incarnation_refuses_a_scan() {
        ScriptedNode node = new ScriptedNode();
        node.joined(TestViews.viewOfEarlierIncarnation(5));
        node.client(Request.builder(Verb.SCAN).option(Option.FORWARDED).option(Option.EPOCH, 5));
        assertThat(node.lastClientReply().isError(ErrorCode.UNAVAILABLE)).isTrue();
    }

    @Test
    void a_numeric_cursor_is_resolved_by_the_primary_even_if_its_key_is_deleted() {
        primary.execute("PUT" + KEY + "a v");
        primary.execute("DELETE" + KEY + "a");
        byte[] key = "{user:alice}a".getBytes(StandardCharsets.UTF_8);
        long number = ScanCursor.of(ScriptedNode.SLOT, key, 1);
        Reply found = primary.execute(SCAN + " --cursor=#" + number);
        assertThat(PartialScan.of(found).lastScannedKey()).isEqualTo(key);
        Reply unknown = primary.execute(SCAN + " --cursor=#" + (number + 8));
        assertThat(PartialScan.of(unknown).lastScannedKey()).isNull();
    }
}
