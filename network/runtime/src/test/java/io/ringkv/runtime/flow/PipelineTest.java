package io.ringkv.runtime.flow;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

class PipelineTest {
    private static final Request GET = Request.builder(Verb.GET).argument("k").build();

    private final GlobalInFlightLimit limit = new GlobalInFlightLimit();

    private Pipeline withRepliesOf(int bytes) {
        Pipeline pipeline = new Pipeline(Limits.DEFAULT, limit, (sequence, reply) -> {});
        Reply reply = Reply.value(new byte[bytes]);
        for (int i = 0; i < 100; i++) {
            pipeline.complete(pipeline.arrived(GET), reply);
        }
        return pipeline;
    }

    /** Returns how many more requests the pipeline takes. */
    private static int fill(Pipeline pipeline) {
        int requests = 0;
        for (; !pipeline.isFull(false); requests++) {
            pipeline.arrived(GET);
        }
        return requests;
    }

    @Test
    void clients_that_read_large_values_share_one_limit() {
        List<Pipeline> large =
                Stream.generate(() -> withRepliesOf(1 << 20)).limit(4).toList();

        assertThat(large.stream().map(PipelineTest::fill)).containsExactly(8, 2, 1, 1);
        assertThat(fill(withRepliesOf(100))).isEqualTo(Limits.DEFAULT.pipelineRequestsMax());

        large.forEach(Pipeline::release);
        assertThat(fill(withRepliesOf(1 << 20))).isEqualTo(8);
    }

    @Test
    void an_mset_that_the_node_splits_counts_as_one_request_per_key() throws RespException {
        List<byte[]> words = Stream.of("MSET", "a", "1", "b", "2", "c", "3")
                .map(word -> word.getBytes(UTF_8))
                .toList();
        DataRequest mset = new DataRequest(
                new CommandAction(RedisCommands.TABLE.parse(words), false),
                Route.DEFAULT.with(Route.Scope.PER_PRIMARY),
                Origin.DEFAULT);
        Pipeline pipeline = withRepliesOf(100);
        pipeline.complete(pipeline.arrived(mset), Reply.ok());

        pipeline.arrived(mset);

        assertThat(fill(pipeline)).isEqualTo(Limits.DEFAULT.pipelineRequestsMax() - 3);
    }

    @Test
    void clients_with_one_request_each_do_not_throttle_a_pipeline() {
        for (int i = 0; i < 20; i++) {
            withRepliesOf(1 << 20).arrived(GET);
        }

        assertThat(fill(withRepliesOf(1 << 20))).isEqualTo(8);
    }
}
