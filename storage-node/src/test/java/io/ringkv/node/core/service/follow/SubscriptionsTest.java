package io.ringkv.node.core.service.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.Purpose;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.TestViews;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** What a subscriber sees of a node that is the primary of the only slot. */
class SubscriptionsTest {
    private static final String KEY = " {user:alice}";
    private static final Scope EVERYTHING = new Scope(0, new byte[0]);

    private ScriptedPrimary primary = ScriptedPrimary.create();
    private int seen;

    private void follow() {
        assertThat(primary.execute("FOLLOW").isOk()).isTrue();
    }

    private void followFrom(byte[] cursor) {
        primary.node.client(Request.builder(Verb.FOLLOW).value(cursor));
        assertThat(primary.node.lastClientReply().isOk()).isTrue();
    }

    private void put(String key, String value) {
        assertThat(primary.execute("PUT" + KEY + key + " " + value).isOk()).isTrue();
    }

    /** Returns the events since the last call, without cursors. */
    private List<String> events() {
        List<Push> all = pushes();
        List<String> events = new ArrayList<>();
        for (Push push : all.subList(seen, all.size())) {
            if (!push.event().equals("CURSOR")) {
                byte[] value = push.block();
                events.add(push.line()
                                .words()
                                .get(push.line().words().size() - 1)
                                .replace(KEY.strip(), "")
                        + (value == null ? "" : "=" + new String(value, StandardCharsets.UTF_8)));
            }
        }
        seen = all.size();
        return events;
    }

    private List<Push> pushes() {
        return primary.node.network.pushes().stream()
                .map(ScriptedNetwork.Sent::message)
                .toList();
    }

    private byte[] cursor() {
        primary.node.seconds(1.1);
        return lastCursor().block();
    }

    private Push lastCursor() {
        List<Push> cursors =
                pushes().stream().filter(push -> push.event().equals("CURSOR")).toList();
        return cursors.get(cursors.size() - 1);
    }

    @Test
    void a_subscriber_sees_a_write_once_it_is_committed() {
        put("before", "1");
        follow();
        primary.send("PUT" + KEY + "a 1");
        primary.node.seconds(0.5);
        assertThat(events()).isEmpty();
        primary.acknowledgeAndConfirm();
        assertThat(events()).containsExactly("a=1");
        put("a", "2");
        primary.execute("DELETE" + KEY + "before");
        primary.node.seconds(0.1);
        assertThat(events()).containsExactly("a=2", "before");
    }

    @Test
    void uncommitted_changes_count_toward_the_budget_across_polls() {
        follow();
        primary.send("PUT" + KEY + "a " + "v".repeat(50_000));
        primary.node.seconds(0.1);
        long waiting = primary.node.memory.budget().used(Purpose.CHANGE_FEEDS);

        primary.node.seconds(1.2);

        assertThat(primary.node.memory.budget().used(Purpose.CHANGE_FEEDS))
                .isEqualTo(waiting)
                .isGreaterThan(50_000);
    }

    @Test
    void an_uncommitted_value_does_not_hide_an_older_one() {
        follow();
        put("a", "1");
        byte[] cursor = cursor();
        put("a", "2");
        primary.send("PUT" + KEY + "a 3");
        primary.node.disconnect(1);
        followFrom(cursor);
        primary.node.seconds(0.1);
        assertThat(events()).containsExactly("a=1");
        assertThat(lastCursor().field("behind")).isEqualTo("1");
        assertThat(lastCursor().block())
                .as("the cursor does not advance, because a failover could restore a=2")
                .isEqualTo(cursor);
        primary.acknowledgeAndConfirm();
        primary.node.seconds(0.1);
        assertThat(events()).containsExactly("a=3");
        assertThat(lastCursor().field("behind")).isNull();
    }

    @Test
    void a_subscriber_resumes_after_its_cursor() {
        put("old", "1");
        put("gone", "1");
        follow();
        put("seen", "1");
        byte[] cursor = cursor();
        primary.node.disconnect(1);
        events();
        // The list of recent writes expires, so the slot's rows are scanned instead.
        primary.runFor(30);
        for (int i = 1; i <= 3; i++) {
            put("new", "" + i);
        }
        primary.execute("DELETE" + KEY + "gone");
        followFrom(cursor);
        primary.acknowledgeAndConfirm();
        assertThat(events()).containsExactlyInAnyOrder("new=3", "gone");
        assertThat(pushes().get(pushes().size() - 1).event()).isEqualTo("CURSOR");
    }

    @Test
    void a_slot_resumes_from_its_own_position_while_its_neighbors_cannot_be_read() {
        put("seen", "1");
        put("missed", "1");
        SlotVersions positions = new SlotVersions();
        positions.add(ScriptedNode.SLOT - 1, version(2));
        positions.add(ScriptedNode.SLOT, version(1));
        positions.add(ScriptedNode.SLOT + 1, version(2));

        primary.node.client(Request.builder(Verb.FOLLOW)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, 5)
                .argument(PrimaryFeeds.FROM)
                .argument("id")
                .value(positions.encode()));

        assertThat(primary.node.lastClientReply().items())
                .extracting(item -> item.word(1))
                .containsExactly(KEY.strip() + "missed");
    }

    @Test
    void only_keys_with_the_prefix_are_shown() {
        assertThat(primary.execute("FOLLOW" + KEY + "a").isOk()).isTrue();
        put("b", "1");
        put("ab", "1");
        primary.node.seconds(0.1);
        assertThat(events()).containsExactly("ab=1");
    }

    @Test
    void a_subscription_continues_in_the_next_term() {
        follow();
        put("a", "1");
        primary.node.push(TestViews.view(6, 6, "n1", "n1"));
        primary.node.becomesPrimary();
        put("b", "1");
        primary.node.seconds(0.2);
        assertThat(events()).containsExactly("a=1", "b=1");
    }

    @Test
    void purged_tombstones_above_the_cursor_are_a_gap() {
        put("a", "1");
        put("b", "1");
        primary.execute("DELETE" + KEY + "b");
        List<ReplicatedRecord> records = new ArrayList<>(primary.records());
        Row purge = Row.purge(ScriptedNode.SLOT, new byte[0], version(4), version(3));
        records.add(new ReplicatedRecord(
                ScriptedNode.SLOT,
                5,
                Version.NONE,
                false,
                new byte[0],
                purge,
                null,
                ReplicatedRecord.UNKNOWN_LENGTH));
        for (int reached = 2; reached <= 4; reached++) {
            primary = ScriptedPrimary.successorWith(records);
            seen = 0;
            Positions positions = new Positions();
            positions.set(ScriptedNode.SLOT, version(reached));
            followFrom(CursorText.encode("c", EVERYTHING, positions));
            primary.acknowledgeAndConfirm();
            List<String> expected = reached == 2 ? List.of("GAP", "a=1") : List.of();
            assertThat(events()).as("from " + reached).isEqualTo(expected);
        }
    }

    private static Version version(long sequence) {
        return new Version(5, sequence);
    }

    @Test
    void a_cursor_of_another_cluster_gives_a_gap() {
        put("a", "1");
        Positions positions = new Positions();
        positions.set(ScriptedNode.SLOT, version(1));
        followFrom(CursorText.encode("another", EVERYTHING, positions));
        assertThat(events()).containsExactly("GAP", "a=1");
    }

    @Test
    void a_malformed_cursor_is_refused() {
        for (String text : List.of("", "?", "AAAA", "AAAAAAAAAAAA")) {
            primary.node.client(
                    Request.builder(Verb.FOLLOW).value(text.getBytes(StandardCharsets.UTF_8)));
            assertThat(primary.node.lastClientReply().isError(ErrorCode.BAD_ARGUMENT))
                    .as(text)
                    .isTrue();
        }
        assertThat(primary.execute("FOLLOW a b").isError(ErrorCode.BAD_ARGUMENT))
                .isTrue();
        assertThat(primary.execute("FOLLOW --forwarded --epoch=5 a").isError()).isTrue();
        assertThat(primary.execute("FOLLOW --forwarded --epoch=5 FROM b").isError())
                .isTrue();
    }

    @Test
    void a_client_that_does_not_read_gets_nothing_more_and_is_disconnected_after_a_minute() {
        follow();
        put("a", "1");
        primary.node.network.setUnsentBytes(1 << 20);
        primary.node.seconds(0.1);
        put("a", "2");
        primary.node.seconds(0.1);
        assertThat(events())
                .as("the poll that was already in flight is still delivered")
                .containsExactly("a=1", "a=2");
        put("a", "3");
        primary.runFor(58);
        assertThat(events()).isEmpty();
        primary.node.network.setUnsentBytes(0);
        primary.node.seconds(0.1);
        assertThat(events()).containsExactly("a=3");
        primary.node.network.setUnsentBytes(1 << 20);
        primary.runFor(61);
        assertThat(events()).containsExactly("END");
        assertThat(primary.node.network.closed()).contains(1L);
    }

    @Test
    void a_subscriber_is_notified_when_the_node_shuts_down() {
        follow();
        primary.node.turn(() -> primary.node.core.shutDown(primary.node.now(), 0, () -> {}));
        primary.runFor(10);
        assertThat(events()).containsExactly("END");
        assertThat(primary.node.network.closed()).contains(1L);
    }

    @Test
    void a_flush_is_reported_as_deletes() {
        put("a", "1");
        follow();
        primary.execute("DELETE_ALL --forwarded --epoch=5");
        primary.node.seconds(0.1);
        assertThat(events()).containsExactly("a");
    }
}
