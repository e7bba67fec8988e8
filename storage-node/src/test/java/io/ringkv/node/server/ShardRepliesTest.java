package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

class ShardRepliesTest {
    private static final Request STATS = Request.of(Verb.STATS);

    private static Reply stats(String phase, String epoch, String keys, String p99) {
        return Reply.ok()
                .with("node", "7")
                .with("phase", phase)
                .withItems(List.of(
                        Item.of("epoch", epoch),
                        Item.of("keys", keys),
                        Item.of("fsync-p99-us", p99),
                        Item.of("channels", "2")));
    }

    private static Reply slowLog(long... times) {
        return Reply.ok()
                .with("length-max", 128)
                .withItems(LongStream.of(times)
                        .mapToObj(at -> Item.of("GET").with("at-ms", at))
                        .toList());
    }

    @Test
    void counters_are_added_and_the_node_is_as_far_behind_as_its_slowest_shard() {
        assertThat(ShardReplies.merge(
                        STATS,
                        List.of(
                                stats("SERVING", "9", "10", "300"),
                                stats("SYNCING", "8", "5", "700"))))
                .isEqualTo(stats("SYNCING", "8", "15", "700"));
    }

    @Test
    void a_command_that_only_one_shard_has_run_is_listed() {
        Item get = Item.of("get").with("calls", 2);
        Item set = Item.of("set").with("calls", 1);

        assertThat(ShardReplies.merge(
                                STATS,
                                List.of(
                                        Reply.ok().withItem(get),
                                        Reply.ok().withItems(List.of(get, set))))
                        .items())
                .containsExactly(Item.of("get").with("calls", 4), set);
    }

    @Test
    void the_slow_log_has_the_newest_requests_of_all_shards() {
        Request three = Request.builder(Verb.SLOWLOG).argument("3").build();

        assertThat(ShardReplies.merge(three, List.of(slowLog(9, 4, 1), slowLog(7, 2))))
                .isEqualTo(slowLog(9, 7, 4));
    }

    @Test
    void the_error_of_one_shard_is_the_reply() {
        Reply error = Reply.error(ErrorCode.STORE_ERROR, "corrupt");

        assertThat(ShardReplies.merge(STATS, List.of(Reply.ok(), error))).isEqualTo(error);
    }
}
