package io.ringkv.model.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

class ReplyOrderTest {
    private final ReplyOrder order = new ReplyOrder();
    private final List<String> sent = new ArrayList<>();

    private void complete(long sequence, String label) {
        order.complete(sequence, Reply.ok().with("is", label), (repliedTo, reply) -> {
            assertThat(repliedTo).isIn(List.of(0L, 1L, 2L));
            sent.add(reply.tag() + "=" + reply.field("is"));
        });
    }

    @Test
    void replies_are_sent_in_request_order_with_their_tags() {
        long a = order.register("1");
        long b = order.register(null);
        long c = order.register("3");
        complete(c, "c");
        complete(b, "b");
        assertThat(sent).isEmpty();
        assertThat(order.pending()).isEqualTo(3);
        complete(a, "a");
        assertThat(sent).containsExactly("1=a", "null=b", "3=c");
        assertThat(order.pending()).isZero();
    }

    @Test
    void tagged_replies_overtake_once_out_of_order_replies_are_allowed() {
        long a = order.register("1");
        long b = order.register("2");
        order.allowOutOfOrder();
        complete(b, "b");
        assertThat(sent).containsExactly("2=b");
        complete(a, "a");
        assertThat(sent).containsExactly("2=b", "1=a");
    }

    @Test
    void untagged_replies_stay_in_order() {
        long a = order.register(null);
        long b = order.register(null);
        long c = order.register("3");
        complete(b, "b");
        order.allowOutOfOrder();
        complete(c, "c");
        assertThat(sent).containsExactly("3=c");
        complete(a, "a");
        assertThat(sent).containsExactly("3=c", "null=a", "null=b");
    }

    @Test
    void each_reply_is_sent_once_however_many_are_pending() {
        Random random = new Random(1);
        List<Long> pending = new ArrayList<>();
        List<Long> untagged = new ArrayList<>();
        List<Long> all = new ArrayList<>();
        order.allowOutOfOrder();
        int requests = 5_000;
        for (long next = 0; next < requests || !pending.isEmpty(); ) {
            if (next < requests && (pending.isEmpty() || random.nextBoolean())) {
                pending.add(order.register(next % 3 == 0 ? "t" + next : null));
                next++;
            } else {
                long sequence = pending.remove(random.nextInt(pending.size()));
                order.complete(sequence, Reply.ok().with("of", sequence), (repliedTo, reply) -> {
                    assertThat(reply.longField("of", -1)).isEqualTo(repliedTo);
                    assertThat(reply.tag()).isEqualTo(repliedTo % 3 == 0 ? "t" + repliedTo : null);
                    all.add(repliedTo);
                    if (reply.tag() == null) {
                        untagged.add(repliedTo);
                    }
                });
            }
            assertThat(order.pending()).isEqualTo(next - all.size());
        }
        assertThat(all).hasSize(requests).doesNotHaveDuplicates();
        assertThat(untagged).isSorted();
    }

    @Test
    void no_request_is_answered_twice() {
        long a = order.register("1");
        complete(a, "a");
        assertThatThrownBy(() -> complete(a, "again")).isInstanceOf(IllegalStateException.class);
    }
}
