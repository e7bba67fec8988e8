package io.ringkv.node.core.execution.serving;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.node.core.request.forward.PeerScripts;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.request.PermissionCache;

import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
        return script("return 1");
    }

    private static Request.Builder script(String source) {
        ScriptCall call = new ScriptCall(
                false, source.getBytes(UTF_8), List.of(KEY.getBytes(UTF_8)), List.of());
        return Request.builder(Verb.EVAL).argument(KEY).value(call.encode());
    }

    /** Returns the replies that the client has once the connection to the primary has broken. */
    private static List<Reply> repliesAfterDisconnect(Request.Builder request) {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2"));
        node.client(request);
        assertThat(node.sentTo("n2", Verb.FORWARD).size()).isOne();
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
    void a_write_waits_for_its_retry() {
        for (Request.Builder request :
                List.of(put("a"), call("INCR"), batch(get(), put("a")), script())) {
            assertThat(repliesAfterDisconnect(request)).isEmpty();
        }
    }

    private static ScriptedNode sendInOneTurn(Request.Builder... requests) {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2"));
        node.turn(() -> {
            for (int i = 0; i < requests.length; i++) {
                node.core.request(node.now(), 77, i, requests[i].build());
            }
        });
        return node;
    }

    @Test
    void the_requests_of_a_turn_share_one_frame() {
        ScriptedNode node = sendInOneTurn(
                script(), get(), call("INCR"), batch(get()), put("a").option(Option.TIMEOUT, "1s"));
        assertThat(node.sentTo("n2", Verb.FORWARD)).hasSize(1);
        assertThat(RequestFrame.of(node.newestTo("n2", Verb.FORWARD), new PermissionCache())
                        .entries())
                .map(entry -> entry.request().action().verb())
                .containsExactly(Verb.EVAL, Verb.GET, Verb.CALL, Verb.BATCH, Verb.PUT);
    }

    @Test
    void script_commands_do_not_overtake_a_script() {
        for (String subcommand : List.of("FLUSH", "KILL")) {
            ScriptedNode node =
                    sendInOneTurn(script(), Request.builder(Verb.SCRIPT).argument(subcommand));
            assertThat(node.network.requestsOn(node.to("n2")))
                    .map(Request::verb)
                    .containsSubsequence(Verb.FORWARD, Verb.SCRIPT);
        }
    }

    @Test
    void a_frame_has_few_scripts_because_the_primary_runs_it_without_a_pause() {
        ScriptedNode node =
                sendInOneTurn(Collections.nCopies(24, script()).toArray(Request.Builder[]::new));
        assertThat(node.sentTo("n2", Verb.FORWARD)).hasSize(3);
    }

    @Test
    void the_release_of_pinned_scripts_does_not_overtake_their_calls() {
        Stream<Request.Builder> scripts =
                IntStream.range(0, 256).mapToObj(i -> script("--" + "x".repeat(1_024) + i));
        ScriptedNode node =
                sendInOneTurn(Stream.of(Stream.of(script()), scripts, Stream.of(script()))
                        .flatMap(each -> each)
                        .toArray(Request.Builder[]::new));
        assertThat(node.network.requestsOn(node.to("n2")).stream()
                        .takeWhile(sent -> !PeerScripts.isPinRequest(sent))
                        .filter(sent -> sent.verb() == Verb.FORWARD)
                        .mapToInt(sent -> RequestFrame.of(sent, new PermissionCache())
                                .entries()
                                .size())
                        .sum())
                .isEqualTo(257);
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
        ScriptedNode node = sendInOneTurn(eval, eval, eval);
        assertThat(node.newestTo("n2", Verb.FORWARD).requiredValue()).hasSizeGreaterThan(20_000);

        node.replies("n2", node.newestTo("n2", Verb.SCRIPT), Reply.ok());
        node.client(eval);

        assertThat(node.newestTo("n2", Verb.FORWARD).requiredValue()).hasSizeLessThan(200);
    }
}
