package io.ringkv.node.core.service.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.TestViews;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A primary's part in a backup snapshot that another node coordinates, and what a client then reads. */
class SnapshotParticipantTest {
    private static final String KEY = " {user:alice}";

    private final ScriptedPrimary primary = ScriptedPrimary.create();
    private int repliesSeen;

    private static String step(String step) {
        return "BACKUP --forwarded --epoch=5 " + step + " b1 " + (ScriptedPrimary.START_MS + 100);
    }

    /** Returns the replies since the last call. */
    private List<Reply> newReplies() {
        List<Reply> all = primary.node.clientReplies();
        List<Reply> latest = List.copyOf(all.subList(repliesSeen, all.size()));
        repliesSeen = all.size();
        return latest;
    }

    private void put(String key, String value) {
        assertThat(primary.execute("PUT" + KEY + key + " " + value).isOk()).isTrue();
    }

    private void freeze() {
        primary.execute(step(BackupSnapshotProtocol.HOLD));
        assertThat(primary.execute(step(BackupSnapshotProtocol.FREEZE)).isOk()).isTrue();
    }

    private static List<String> keys(Reply page) {
        assertThat(page.isOk()).as(page.toString()).isTrue();
        return ListedKeys.decode(page.block()).stream()
                .map(SnapshotParticipantTest::text)
                .sorted()
                .toList();
    }

    private static String text(ListedKey key) {
        return new String(key.key(), StandardCharsets.UTF_8).replace("{user:alice}", "") + "="
                + new String(key.value(), StandardCharsets.UTF_8);
    }

    @Test
    void writes_wait_from_hold_to_freeze_and_reads_continue() {
        put("a", "1");
        newReplies();
        primary.send(step(BackupSnapshotProtocol.HOLD));
        assertThat(newReplies()).singleElement().matches(Reply::isOk);
        assertThat(primary.execute("GET" + KEY + "a").isError()).isFalse();
        newReplies();
        int written = primary.rows().size();
        primary.send("PUT" + KEY + "a 2");
        primary.acknowledgeAndConfirm();
        assertThat(newReplies()).isEmpty();
        assertThat(primary.rows()).hasSize(written);
        primary.send(step(BackupSnapshotProtocol.FREEZE));
        assertThat(primary.rows()).as("at once").hasSize(written + 1);
        primary.acknowledgeAndConfirm();
        assertThat(newReplies()).hasSize(2).allMatch(Reply::isOk);
        assertThat(keys(primary.execute("BACKUP READ b1"))).containsExactly("a=1");
    }

    @Test
    void no_read_overtakes_a_write_that_waits() {
        put("a", "1");
        primary.send(step(BackupSnapshotProtocol.HOLD));
        newReplies();
        primary.send("PUT" + KEY + "a 2");
        primary.send("GET" + KEY + "a");
        primary.send("EXISTS" + KEY + "a");
        primary.node.seconds(0.1);
        primary.acknowledgeAndConfirm();
        assertThat(newReplies()).isEmpty();

        primary.send(step(BackupSnapshotProtocol.FREEZE));
        primary.acknowledgeAndConfirm();

        assertThat(newReplies())
                .filteredOn(reply -> reply.field("v") != null)
                .extracting(reply -> reply.field("v"))
                .containsExactly("5.2", "5.2", "5.2");
    }

    @Test
    void the_try_step_blocks_nothing_and_leaves_no_snapshot() {
        primary.send(step(BackupSnapshotProtocol.TRY));
        primary.send("PUT" + KEY + "a 1");
        assertThat(primary.rows()).hasSize(1);
        assertThat(newReplies()).isEmpty();
        primary.acknowledgeAndConfirm();
        assertThat(newReplies()).hasSize(2).allMatch(Reply::isOk);
        assertThat(primary.execute("BACKUP READ b1").isError()).isTrue();
    }

    @Test
    void writes_resume_after_a_second_and_the_freeze_then_fails() {
        primary.send(step(BackupSnapshotProtocol.HOLD));
        primary.send("PUT" + KEY + "a 1");
        primary.node.seconds(0.9);
        assertThat(primary.rows()).isEmpty();
        primary.node.seconds(0.2);
        assertThat(primary.rows()).hasSize(1);
        primary.send(step(BackupSnapshotProtocol.FREEZE));
        assertThat(primary.node.lastClientReply().isError(ErrorCode.UNAVAILABLE))
                .isTrue();
    }

    @Test
    void a_snapshot_is_valid_only_once_it_is_committed_and_the_term_is_confirmed() {
        primary.send("PUT" + KEY + "a 1");
        primary.send(step(BackupSnapshotProtocol.HOLD));
        primary.send(step(BackupSnapshotProtocol.FREEZE));
        assertThat(newReplies()).as("only the reply to HOLD").hasSize(1);
        primary.node.confirms("n2");
        assertThat(newReplies()).isEmpty();
        primary.acknowledgeAll();
        assertThat(newReplies()).as("the replies to the write and to FREEZE").hasSize(2);
    }

    @Test
    void a_new_view_aborts_the_snapshot() {
        primary.send(step(BackupSnapshotProtocol.HOLD));
        primary.send("PUT" + KEY + "a 1");
        newReplies();
        primary.node.push(TestViews.view(6, 5, "n1", "n1"));
        primary.send(step(BackupSnapshotProtocol.FREEZE));
        assertThat(newReplies())
                .singleElement()
                .matches(refused -> refused.isError(ErrorCode.STALE_EPOCH));
        primary.send(step(BackupSnapshotProtocol.END));
        assertThat(primary.rows()).as("the paused write resumes").hasSize(1);
    }

    @Test
    void a_client_reads_the_snapshot_page_by_page() {
        for (int i = 0; i < 300; i++) {
            put("" + i, "old");
        }
        put("gone", "1");
        primary.execute("DELETE" + KEY + "gone");
        primary.execute("PUT --ttl=50ms" + KEY + "expired 1");
        freeze();
        put("0", "new");
        Reply first = primary.execute("BACKUP --pos=0 READ b1");
        assertThat(first.field("last")).isNull();
        Reply second = primary.execute("BACKUP --pos=1 READ b1");
        assertThat(second.field("last")).isEqualTo("1");
        assertThat(primary.execute("BACKUP --pos=1 READ b1").block()).isEqualTo(second.block());
        assertThat(primary.execute("BACKUP --pos=0 READ b1").isError()).isTrue();
        assertThat(keys(first).size() + keys(second).size()).isEqualTo(300);
        assertThat(keys(first)).allMatch(key -> key.endsWith("=old"));
        assertThat(keys(second)).allMatch(key -> key.endsWith("=old"));
    }

    @Test
    void a_collection_is_read_in_parts_from_the_snapshot_and_only_by_a_client_that_knows_it() {
        String element = " " + "e".repeat(1_000);
        for (int i = 0; i < 100; i++) {
            primary.execute("CALL RPUSH" + KEY + element.repeat(7));
        }
        freeze();
        assertThat(primary.execute("BACKUP READ b1").isError(ErrorCode.WRONG_TYPE))
                .isTrue();

        List<CollectionPart> parts = new ArrayList<>();
        Reply page = Reply.ok();
        int pages = 0;
        while (page.field("last") == null) {
            page = primary.execute("BACKUP --format=3 --pos=" + pages++ + " READ b1");
            assertThat(keys(page)).isEmpty();
            page.items().forEach(item -> parts.add(CollectionPart.decode(item.block())));
            primary.execute("CALL RPOP" + KEY + " 50");
        }
        assertThat(pages).as("the work of one request is bounded").isGreaterThan(1);
        assertThat(parts.stream()
                        .flatMap(part -> part.commands().stream())
                        .mapToInt(words -> words.size() - 1)
                        .sum())
                .isEqualTo(700);
    }

    @Test
    void a_snapshot_is_released_on_disconnect_or_after_a_minute_or_on_a_full_disk() {
        List<Runnable> releaseTriggers = List.of(
                () -> primary.node.disconnect(1),
                () -> primary.runFor(61),
                () -> primary.node.core.diskFull(true));
        for (Runnable trigger : releaseTriggers) {
            freeze();
            assertThat(primary.execute("BACKUP READ b1").isOk()).isTrue();
            trigger.run();
            assertThat(primary.execute("BACKUP READ b1").text()).contains("Start a new backup");
        }
    }

    @Test
    void a_delete_of_all_keys_waits_too() {
        put("a", "1");
        primary.execute(step(BackupSnapshotProtocol.HOLD));
        Reply refused = primary.execute("DELETE_ALL --forwarded --epoch=5");
        assertThat(refused.isError(ErrorCode.UNAVAILABLE)).isTrue();
    }

    @Test
    void an_unknown_step_gets_an_error_that_lists_the_steps() {
        assertThat(primary.execute("BACKUP FORWARD").text()).contains("BEGIN", "READ");
        assertThat(primary.execute("BACKUP --forwarded --epoch=5 HOLD").isError())
                .isTrue();
    }
}
