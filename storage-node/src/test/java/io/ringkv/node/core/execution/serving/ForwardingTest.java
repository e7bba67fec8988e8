package io.ringkv.node.core.execution.serving;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.cluster.peer.PeerScripts;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;

import org.junit.jupiter.api.Test;

import java.util.List;

/** How requests are forwarded to the primary, and what their clients are told when the connection to it breaks. */
class ForwardingTest {
    private static final String KEY = ScriptedNode.KEY;

    private static Request.Builder batch(Request.Builder... parts) {
        return Request.builder(Verb.BATCH)
                .parts(List.of(parts).stream().map(Request.Builder::build).toList());
    }

    private static Request.Builder call(String command) {
        return Request.builder(Verb.CALL).argument(command).argument(KEY);
    }

    private static Request.Builder script() {
        ScriptCall call = new ScriptCall(
                false, "return 1".getBytes(UTF_8), List.of(KEY.getBytes(UTF_8)), List.of());
        return Request.builder(Verb.EVAL).argument(KEY).value(call.encode());
    }

    private static List<Reply> repliesAfterDisconnect(Request.Builder request) {
        return repliesAfterDisconnect(Formats.NEWEST, request);
    }

    /** Returns the replies that the client has once the connection to the primary has broken. */
    private static List<Reply> repliesAfterDisconnect(int format, Request.Builder request) {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2").withFormat(format));
        node.client(request);
        assertThat(node.sentTo("n2", Verb.FORWARD).size()
                        + node.sentTo("n2", request.build().verb()).size())
                .isOne();
        node.disconnect(node.to("n2"));
        return node.clientReplies();
    }

    @Test
    void a_read_waits_for_the_next_primary() {
        assertThat(repliesAfterDisconnect(get())).isEmpty();
        assertThat(repliesAfterDisconnect(call("STRLEN"))).isEmpty();
    }

    @Test
    void reads_of_several_keys_wait_too() {
        assertThat(repliesAfterDisconnect(batch(get(), get()))).isEmpty();
    }

    @Test
    void a_script_that_only_reads_waits_too() {
        assertThat(repliesAfterDisconnect(script().option(Option.READ_ONLY))).isEmpty();
    }

    @Test
    void a_write_waits_for_its_retry_unless_the_cluster_has_no_reply_cache_yet() {
        for (Request.Builder request :
                List.of(put("a"), call("INCR"), batch(get(), put("a")), script())) {
            assertThat(repliesAfterDisconnect(request)).isEmpty();
            assertThat(repliesAfterDisconnect(Formats.REPLY_CACHE - 1, request))
                    .singleElement()
                    .matches(answer -> answer.isError(ErrorCode.TIMEOUT));
        }
    }

    private static ScriptedNode sendInOneTurn(int format, Request.Builder... requests) {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2").withFormat(format));
        node.turn(() -> {
            for (int i = 0; i < requests.length; i++) {
                node.core.request(node.now(), 77, i, requests[i].build());
            }
        });
        return node;
    }

    @Test
    void the_requests_of_a_turn_share_one_frame() {
        ScriptedNode node = sendInOneTurn(Formats.NEWEST, get(), call("INCR"), put("a"));
        assertThat(node.sentTo("n2", Verb.FORWARD)).hasSize(1);
        assertThat(new String(node.newestTo("n2", Verb.FORWARD).requiredValue(), UTF_8))
                .contains("*2\r\n$4\r\nINCR\r\n$10\r\n" + KEY + "\r\n");
    }

    @Test
    void a_request_in_the_text_protocol_does_not_overtake_a_frame() {
        ScriptedNode node = sendInOneTurn(Formats.NEWEST, put("a"), script(), get());
        assertThat(node.sentTo("n2", Verb.FORWARD)).hasSize(2);
    }

    @Test
    void a_primary_of_the_previous_format_gets_a_command_as_a_script() {
        ScriptedNode node = sendInOneTurn(2, get(), call("STRLEN"));
        assertThat(node.sentTo("n2", Verb.FORWARD)).isEmpty();
        assertThat(node.sentTo("n2", Verb.GET)).hasSize(1);
        assertThat(node.newestTo("n2", Verb.EVAL).has(Option.READ_ONLY)).isTrue();
    }

    @Test
    void a_long_script_travels_as_its_digest_once_the_primary_has_pinned_it() {
        Request.Builder eval = Request.builder(Verb.EVAL)
                .argument(KEY)
                .parsedValue(new ScriptCall(
                        false,
                        ("return 1 --" + "x".repeat(20_000)).getBytes(UTF_8),
                        List.of(),
                        List.of()));
        ScriptedNode node = sendInOneTurn(Formats.NEWEST, eval, eval, eval);
        assertThat(node.newestTo("n2", Verb.EVAL).requiredValue()).hasSizeGreaterThan(20_000);

        node.replies("n2", node.newestTo("n2", Verb.SCRIPT), Reply.ok());
        node.client(eval);

        assertThat(node.newestTo("n2", Verb.EVAL).requiredValue()).hasSizeLessThan(100);
        assertThat(sendInOneTurn(3, eval, eval, eval).sentTo("n2", Verb.SCRIPT))
                .noneMatch(PeerScripts::isPinRequest);
    }
}
