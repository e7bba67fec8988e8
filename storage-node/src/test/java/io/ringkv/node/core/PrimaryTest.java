package io.ringkv.node.core;

import static io.ringkv.node.core.Messages.delete;
import static io.ringkv.node.core.Messages.direct;
import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** n1 as the primary of the slot, in term 5, with n2 and n3 as its replicas. */
class PrimaryTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));

    private Reply putAtLevelOne(String value) {
        node.client(put(value).option(Option.LEVEL, "one"));
        return node.lastClientReply();
    }

    private String valueOf(Reply reply) {
        return new String(reply.block(), StandardCharsets.UTF_8);
    }

    // ---- writes (W2 to W5)

    @Test
    void level_one_needs_a_recent_confirmation_of_the_term_by_a_majority() {
        node.becomesPrimary();
        node.confirms("n2");
        assertThat(putAtLevelOne("a").isOk()).isTrue();
        Request asked = node.newestTo("n2", Verb.CONFIRM);
        node.replies(
                "n2",
                asked,
                Reply.error(ErrorCode.STALE_EPOCH, "a slot has left you").with("epoch", 6));
        assertThat(putAtLevelOne("b").errorCode()).as("refused").isEqualTo("UNAVAILABLE");
        node.confirms("n2");
        assertThat(putAtLevelOne("c").isOk()).isTrue();
        node.seconds(2);
        node.replies("n2", asked, Reply.ok().with("round", asked.option(Option.ROUND)));
        assertThat(putAtLevelOne("d").errorCode())
                .as("a late reply to an old CONFIRM does not count")
                .isEqualTo("UNAVAILABLE");
    }

    @Test
    void a_put_is_answered_once_a_majority_holds_it() {
        node.becomesPrimary();
        node.client(put("a"));
        assertThat(node.clientReplies()).isEmpty();
        node.acknowledges("n2", 2);
        assertThat(node.lastClientReply().field("v")).isEqualTo("5.1");
        assertThat(node.lastClientReply().field("acks")).isEqualTo("2/3");
    }

    @Test
    void a_put_that_is_not_acknowledged_in_time_is_unknown_not_failed() {
        node.becomesPrimary();
        node.client(put("a").option(Option.TIMEOUT, "300ms"));
        node.seconds(0.4);
        assertThat(node.lastClientReply().errorCode()).isEqualTo("TIMEOUT");
        assertThat(node.lastClientReply().toString()).contains("UNKNOWN").contains("acks=1 need=2");
    }

    @Test
    void a_record_of_a_refused_slot_is_not_counted_as_acknowledged() {
        node.becomesPrimary();
        node.client(put("a"));
        Reply refusing = Reply.ok()
                .with("pos", 2)
                .withItem(Item.of("REFUSED").with("slot", SLOT).with("pos", 1))
                .withTag("s");
        node.turn(() -> node.core.reply(node.now(), node.to("n2"), refusing));
        assertThat(node.clientReplies()).isEmpty();
    }

    @Test
    void a_replica_that_keeps_refusing_is_retried_with_backoff() {
        node.becomesPrimary();
        int asked = 0;
        for (int i = 0; i < 300; i++) {
            node.seconds(0.1);
            List<Request> digestRequests = node.sentTo("n3", Verb.DIGEST);
            if (digestRequests.size() > asked) {
                asked = digestRequests.size();
                SlotReport equal = new SlotReport(SLOT, 4, 0, false, false, node.core.digest(SLOT));
                node.replies(
                        "n3",
                        digestRequests.get(asked - 1),
                        Reply.ok().withBlock(SlotReport.encode(List.of(equal))));
                long position = node.newestTo("n3", Verb.SYNC_SLOT).longOption(Option.POS, 0);
                Reply refusing = Reply.ok()
                        .with("pos", position + 1)
                        .withItem(Item.of("REFUSED").with("slot", SLOT).with("pos", position))
                        .withTag("s");
                node.turn(() -> node.core.reply(node.now(), node.to("n3"), refusing));
            }
        }
        assertThat(asked).isBetween(6, 14);
    }

    @Test
    void a_write_is_refused_before_it_has_a_version_when_no_majority_can_be_reached() {
        node.becomesPrimary();
        node.disconnect(node.to("n2"));
        node.disconnect(node.to("n3"));
        node.client(direct(put("a")));
        assertThat(node.lastClientReply().errorCode()).isEqualTo("UNAVAILABLE");
        assertThat(node.core.describe(SLOT)).contains("last 0");
    }

    @Test
    void on_a_full_disk_puts_are_refused_and_deletes_succeed() {
        node.becomesPrimary();
        node.client(put("a"));
        node.acknowledges("n2", 2);
        node.turn(() -> node.core.diskFull(true));
        node.client(put("b"));
        assertThat(node.lastClientReply().errorCode()).isEqualTo("DISK_FULL");
        node.client(delete());
        node.acknowledges("n2", 3);
        assertThat(node.lastClientReply().field("existed")).isEqualTo("1");
    }

    @Test
    void pending_writes_fail_as_unknown_when_the_term_ends() {
        node.becomesPrimary();
        node.client(direct(put("a")));
        node.push(view(6, 6, "n2", "n1"));
        assertThat(node.lastClientReply().errorCode()).isEqualTo("TERM_ENDED");
    }

    @Test
    void the_pending_write_of_an_ordinary_client_is_retried_at_the_next_primary() {
        node.becomesPrimary();
        node.client(put("a"));
        node.push(view(6, 6, "n2", "n1"));
        node.seconds(0.1);

        ScriptedNode.Forward retry = node.newestForwardTo("n2");
        assertThat(retry.header().attempt())
                .as("the primary may have its reply")
                .isNotNull();
        node.replies("n2", retry, Reply.ok().with("v", "5.1"));
        assertThat(node.clientReplies()).singleElement().matches(Reply::isOk);
    }

    // ---- reads (Q1)

    @Test
    void a_read_is_answered_when_a_majority_confirmed_after_it_began() {
        node.becomesPrimary();
        node.client(get());
        assertThat(node.clientReplies()).isEmpty();
        node.confirms("n2");
        assertThat(node.lastClientReply().status()).isEqualTo(Status.NOT_FOUND);
    }

    @Test
    void a_confirmation_requested_before_the_read_does_not_count() {
        node.becomesPrimary();
        node.seconds(0.6);
        Request earlier = node.newestTo("n2", Verb.CONFIRM);
        node.client(get());
        node.replies("n2", earlier, Reply.ok().with("round", earlier.option(Option.ROUND)));
        assertThat(node.clientReplies()).isEmpty();
        node.confirms("n2");
        assertThat(node.clientReplies()).hasSize(1);
    }

    @Test
    void the_newest_value_is_shown_only_once_it_is_committed() {
        node.becomesPrimary();
        node.client(put("a"));
        node.client(get());
        node.confirms("n2");
        node.confirms("n3");
        assertThat(node.clientReplies()).isEmpty();
        node.acknowledges("n2", 2);
        assertThat(node.clientReplies()).hasSize(2);
        assertThat(valueOf(node.lastClientReply())).isEqualTo("a");
    }

    @Test
    void a_read_that_nobody_confirms_is_refused_not_unknown() {
        node.becomesPrimary();
        node.client(get().option(Option.TIMEOUT, "300ms"));
        node.seconds(0.4);
        assertThat(node.lastClientReply().errorCode()).isEqualTo("UNAVAILABLE");
        assertThat(node.lastClientReply().toString()).contains("RETRY");
    }

    @Test
    void a_read_whose_term_ended_is_forwarded_to_the_next_primary() {
        node.becomesPrimary();
        node.client(get());
        node.push(view(6, 6, "n2", "n1"));
        node.seconds(0.1);
        node.confirms("n3");
        assertThat(node.clientReplies()).isEmpty();
        node.replies("n2", node.newestForwardTo("n2"), Reply.notFound());
        assertThat(node.clientReplies()).hasSize(1);
    }

    @Test
    void a_request_that_a_later_write_overtook_is_not_restarted_when_the_term_ends() {
        node.becomesPrimary();
        node.client(direct(delete()));
        node.client(direct(get()));
        node.client(direct(put("a")));
        node.acknowledges("n2", 2);
        assertThat(node.clientReplies()).as("the put").hasSize(1);
        node.push(view(6, 6, "n2", "n1"));
        node.seconds(0.1);
        assertThat(node.forwardedTo("n2")).isEmpty();
        assertThat(node.clientReplies()).extracting(Reply::errorCode).contains("UNAVAILABLE");
        assertThat(node.clientReplies()).hasSize(3);
    }

    @Test
    void a_write_is_refused_before_it_has_a_version_while_the_replicas_do_not_keep_up() {
        node.becomesPrimary();
        String large = "x".repeat(1 << 20);
        for (int put = 0; put < 40; put++) {
            node.client(direct(put(large)));
        }
        assertThat(node.lastClientReply().errorCode()).isEqualTo("OVERLOADED");
        int refused = node.clientReplies().size();
        node.acknowledges("n2", 1 + 40 - refused);
        node.client(put("small"));
        node.acknowledges("n2", 2 + 40 - refused);
        assertThat(node.lastClientReply().isOk()).isTrue();
    }

    @Test
    void a_new_view_sends_a_new_confirm_for_pending_reads_at_once() {
        node.becomesPrimary();
        node.client(get());
        long before = node.sentTo("n2", Verb.CONFIRM).size();
        node.push(view(6, 5, "n1", "n1"));
        assertThat(node.sentTo("n2", Verb.CONFIRM)).hasSizeGreaterThan((int) before);
        assertThat(node.newestTo("n2", Verb.CONFIRM).longOption(Option.EPOCH, 0))
                .isEqualTo(6);
    }

    @Test
    void a_failed_condition_is_confirmed_like_a_read() {
        node.becomesPrimary();
        node.client(put("a").option(Option.IF, "present"));
        assertThat(node.clientReplies()).isEmpty();
        node.confirms("n2");
        assertThat(node.lastClientReply().status()).isEqualTo(Status.CONFLICT);
    }
}
