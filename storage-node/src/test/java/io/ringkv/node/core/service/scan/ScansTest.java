package io.ringkv.node.core.service.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestViews;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** The reply of a node that fans a client's request out to the primaries. */
class ScansTest {
    private final ScriptedNode node = ScriptedNode.in(TestViews.viewOfTwoPrimaries(5));

    private void replyFrom(String id, Reply reply) {
        node.replies(id, node.newestTo(id, Verb.DELETE_ALL), reply);
    }

    private static Reply deleted(int keys) {
        return new PartialScan(List.of(), null, keys).toReply();
    }

    /** The next round does not find the keys that the first one has deleted. */
    @Test
    void deletes_of_a_round_that_had_to_be_repeated_are_counted() {
        node.client(Request.builder(Verb.DELETE_ALL).argument("user:"));
        replyFrom("n2", deleted(3));
        replyFrom("n3", Reply.error(ErrorCode.UNAVAILABLE, "not yet"));
        node.seconds(0.01);
        replyFrom("n2", deleted(0));
        replyFrom("n3", deleted(2));
        assertThat(node.lastClientReply().longField("deleted", -1)).isEqualTo(5);
    }

    @Test
    void the_largest_limit_and_timeout_do_not_overflow() {
        node.client(Request.builder(Verb.SCAN)
                .option(Option.LIMIT, Long.MAX_VALUE)
                .option(Option.TIMEOUT, Long.MAX_VALUE / 1_000_000 + "ms"));
        node.seconds(0.1);

        assertThat(node.clientReplies()).isEmpty();
        assertThat(node.newestTo("n2", Verb.SCAN).longOption(Option.LIMIT, 0))
                .isGreaterThanOrEqualTo(LocalScanHandler.LIMIT_MAX);
    }

    @ParameterizedTest
    @CsvSource({"100, 8", "10000, 40"})
    void a_redis_client_gets_an_empty_page_after_a_few_rounds(int count, int rounds) {
        node.client(
                Request.builder(Verb.SCAN).option(Option.CURSOR, "#0").option(Option.LIMIT, count));
        for (int round = 0; round < rounds; round++) {
            assertThat(node.clientReplies()).isEmpty();
            Reply nothing = new PartialScan(List.of(), new byte[] {'k', (byte) round}, 0).toReply();
            node.replies("n2", node.newestTo("n2", Verb.SCAN), nothing);
            node.replies("n3", node.newestTo("n3", Verb.SCAN), nothing);
        }

        assertThat(node.lastClientReply().field("cursor")).startsWith("#");
    }
}
