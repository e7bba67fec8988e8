package io.ringkv.node.core.request.pending;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.request.codec.ParsedLines;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.DataRequest;

import org.junit.jupiter.api.Test;

class StoredReplyTest {
    @Test
    void the_reply_of_a_pop_may_be_longer_than_a_value() {
        DataRequest pop = ParsedLines.typed(ParsedLines.text("CALL BLMPOP 0 1 k LEFT"));
        Reply reply = Reply.ok().withBlock(new byte[2 * Limits.DEFAULT.valueBytesMax()]);
        StoredRequestId stored = new StoredRequestId(
                new RequestId(1, 2, 3),
                new Version(1, 1),
                RequestResult.REPLIED,
                StoredReply.encode(pop, reply));
        assertThat(reply.equals(StoredReply.forRetry(pop.action(), stored))).isTrue();
    }
}
