package io.ringkv.node.core.serving;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.resp.ScriptCall;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The outcome of a request that was forwarded to the primary when the connection to the primary breaks. */
class ForwardingTest {
    private static final String KEY = ScriptedNode.KEY;

    private static Request.Builder batch(Request.Builder... parts) {
        return Request.builder(Verb.BATCH)
                .parts(List.of(parts).stream().map(Request.Builder::build).toList());
    }

    private static Request.Builder script() {
        ScriptCall call = new ScriptCall(
                false, "return 1".getBytes(UTF_8), List.of(KEY.getBytes(UTF_8)), List.of());
        return Request.builder(Verb.EVAL).argument(KEY).value(call.encode());
    }

    /** Returns the replies that the client has once the connection to the primary has broken. */
    private static List<Reply> answersTo(Request.Builder request) {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2").withFormat(Formats.NEWEST));
        node.client(request);
        assertThat(node.newestTo("n2", request.build().verb()).has(Option.FORWARDED))
                .isTrue();
        node.breaks(node.to("n2"));
        return node.clientAnswers();
    }

    @Test
    void a_read_waits_for_the_next_primary() {
        assertThat(answersTo(get())).isEmpty();
    }

    @Test
    void reads_of_several_keys_wait_too() {
        assertThat(answersTo(batch(get(), get()))).isEmpty();
    }

    @Test
    void a_script_that_only_reads_waits_too() {
        assertThat(answersTo(script().option(Option.READ_ONLY))).isEmpty();
    }

    @Test
    void what_may_have_written_is_unknown() {
        for (Request.Builder request : List.of(put("a"), batch(get(), put("a")), script())) {
            assertThat(answersTo(request))
                    .singleElement()
                    .matches(answer -> answer.isError(ErrorCode.TIMEOUT));
        }
    }
}
