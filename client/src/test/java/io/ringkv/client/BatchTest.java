package io.ringkv.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

class BatchTest {
    @Test
    void conditions_apply_per_request_and_the_level_applies_to_the_batch() {
        Request request = new Batch()
                .put("{a}x", "1", WriteOptions.DEFAULT.ifAbsent().withLevel(Level.ALL))
                .increment("{a}n", -5)
                .expire("{a}n", Duration.ofSeconds(3))
                .rename("{a}x", "{a}y")
                .request(WriteOptions.DEFAULT.withLevel(Level.ALL));
        assertThat(request)
                .hasToString("BATCH --level=all --count=4 (PUT --if=absent {a}x [1 bytes])"
                        + " (INCR --by=-5 {a}n) (EXPIRE --ttl=3000ms {a}n) (RENAME {a}x {a}y)");
        assertThatThrownBy(() -> new Batch().request(WriteOptions.DEFAULT))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void results_are_in_the_order_of_the_requests() {
        Reply value = Reply.value("1".getBytes(StandardCharsets.UTF_8)).with("v", "8.1");
        BatchResults results = Replies.batch(Reply.ok()
                .withItems(List.of(
                        new Item(value.line()),
                        Item.of("OK").with("v", "8.2").with("value", "7"),
                        Item.of("NOT_FOUND"))));
        assertThat(results.value(0).orElseThrow().text()).isEqualTo("1");
        assertThat(results.number(1)).isEqualTo(7);
        assertThat(results.found(1)).isTrue();
        assertThat(results.found(2)).isFalse();
        assertThat(results.value(2)).isEmpty();
    }

    @Test
    void a_condition_that_does_not_hold_is_a_conflict() {
        assertThatThrownBy(() -> Replies.batch(Reply.conflict().with("at", 1).with("v", "8.3")))
                .isInstanceOf(ConflictException.class);
    }
}
