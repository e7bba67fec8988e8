package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.LastCommits;
import io.ringkv.redis.state.CommandMonitor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** An {@code MGET} of several slots in the text protocol. Its first attempt conflicts, because no commit is known yet. */
class TextSplitReadTest {
    private final TextCodec codec = new TextCodec(
            new ClientState(
                    1, "", "", false, new CommandMonitor(() -> 0), new LastCommits(), () -> 0),
            new Login(Catalog.NONE),
            Limits.DEFAULT,
            any -> true,
            () -> 0);
    private final ByteBuf in = Unpooled.buffer();
    private final ByteBuf out = Unpooled.buffer();

    /** Returns the requests that the connection would start after this input. */
    private List<Request> read(String input) {
        in.writeCharSequence(input, UTF_8);
        List<Request> requests = new ArrayList<>();
        while (!codec.isPaused() && codec.next(in) instanceof Request request) {
            requests.add(request);
        }
        return requests;
    }

    /** Replies to each request with its key. */
    private void reply(List<Request> requests) {
        for (Request request : requests) {
            codec.write(
                    Reply.value(request.key())
                            .with(Option.LAST_COMMIT.wireName(), new Version(1, 1))
                            .withTag(request.tag()),
                    out);
        }
    }

    private void allowOutOfOrder() {
        assertThat(read("HELLO --ooo 1\n")).hasSize(1);
        codec.write(Reply.ok(), Unpooled.buffer());
    }

    @Test
    void a_tagged_read_delays_nothing_on_a_connection_without_order() {
        allowOutOfOrder();
        List<Request> first = read("@1 MGET --timeout=1s a b\n");
        reply(first);
        assertThat(codec.isInReply()).isTrue();

        List<Request> later = read("@2 MGET --timeout=2s b a\n@3 GET c\n");
        assertThat(later)
                .extracting(request -> request.argument(0) + " " + request.option(Option.TIMEOUT))
                .containsExactly("a 1s", "b 1s", "b 2s", "a 2s", "c null");
        assertThat(codec.isInReply()).isFalse();
        reply(later.subList(0, 4));
        assertThat(out.toString(UTF_8).lines())
                .containsExactly(
                        "* 1 a", "* 2 b", "@1 OK count=2", "* 1 b", "* 2 a", "@2 OK count=2");
    }

    @Test
    void a_repeated_read_is_overtaken_by_a_later_one() {
        allowOutOfOrder();
        reply(read("@1 MGET a b\n"));
        reply(read(""));
        out.clear();

        reply(read("@2 MGET a c\n@3 MGET a b\n"));
        reply(read(""));
        assertThat(out.toString(UTF_8).lines())
                .containsExactly(
                        "* 1 a", "* 2 b", "@3 OK count=2", "* 1 a", "* 2 c", "@2 OK count=2");
    }

    @Test
    void a_write_waits_for_the_repetition_on_an_ordinary_connection() {
        assertWaitsForRepetition("@1 MGET a b\n@2 PUT a 1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MGET a b\nPUT a 1\n", "@1 MGET a b\nQUIT\n"})
    void an_untagged_read_and_quit_keep_their_order_on_any_connection(String input) {
        allowOutOfOrder();
        assertWaitsForRepetition(input);
    }

    private void assertWaitsForRepetition(String input) {
        List<Request> attempt = read(input);
        assertThat(attempt).hasSize(2);
        reply(attempt);
        List<Request> repetition = read("");
        assertThat(repetition)
                .map(Request::toString)
                .isEqualTo(attempt.stream().map(Request::toString).toList());
        reply(repetition);
        assertThat(read("")).hasSize(1);
    }

    @Test
    void the_end_of_input_waits_for_the_repetition() {
        allowOutOfOrder();
        List<Request> attempt = read("@1 MGET a b\n");
        assertThat(codec.onEndOfInput(in)).isNull();
        assertThat(codec.isPaused()).isTrue();
        reply(attempt);
        reply(read(""));
        assertThat(codec.isPaused()).isFalse();
        assertThat(out.toString(UTF_8)).contains("@1 OK count=2");
    }
}
