package io.ringkv.node.core.request.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.node.core.request.codec.ParsedLines;
import io.ringkv.node.core.request.codec.PermissionCache;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.node.core.request.codec.RequestParser;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.script.Sha1;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A request means the same in the text protocol and in both kinds of frames. */
class ForwardedFormsTest {
    private static final String HEADER = " --forwarded --epoch=7 --timeout=1500ms";
    private static final String ATTEMPT = " --attempt=" + "0123456789".repeat(8) + "01";
    private static final String ID = " --request-id=1700000000000-9f3c-12 --settled=3";

    private static final List<String> PLAIN = List.of(
            "GET k",
            "GET --db=3 --last-commit k",
            "PUT" + ATTEMPT + " k v",
            "CALL --queue-timeout=60000ms INCR k",
            "CALL --queue-timeout=60000ms --resp=3 --per-primary MGET a b");

    private static final List<String> OTHERS = List.of(
            "GET --level=one k",
            "EXISTS --trace=t.1 --no-touch k",
            "PUT --if=3.4 --ttl=0ms k v",
            "PUT --keep-ttl k v",
            "PUT --level=all --writer=9 --length=0 k\n",
            "PUT" + ID + " k v",
            "DELETE --get k",
            "PERSIST --if=present k",
            "EXPIRE --until=0 --has=some,later k",
            "INCR --by=-1.5 k",
            "APPEND --at=0 k v",
            "WATCH --since=3.4 k",
            "COPY --if=absent --cross-slot=-2 k other",
            "RENAME --cross-slot=5 --id-of-node --store-id" + ID + " k other",
            "CALL --cursor=1f LRANGE k 0 -1",
            "CALL --waiter=0 --ticket=0 BLPOP k 0",
            "CALL --waiter=4 --ticket=5 --last-commit --since=3.4 BLPOP k 0",
            script("--read-only --report=all --id-of-node" + ID, "evalsha", "abc"),
            script("--resp=3 --read-keys --pinned=abc", "fcall f", ""),
            script("--check-oom --report=refusals", "eval", "return 1"),
            "BATCH --count=1 --flush\nEXISTS k",
            "BATCH --count=1 --flush --all-databases\nEXISTS k",
            "BATCH --count=2\nCALL PUBLISH c m\nPUT --if=absent k v",
            String.join(
                    "\n",
                    "BATCH --count=4 --each",
                    script("--rights=+get", "eval", "a"),
                    script("--rights=+get --pinned=abc", "eval", ""),
                    script("", "eval", "b"),
                    script("--rights=+set", "eval", "c")));

    private static String script(String options, String name, String source) {
        byte[] block = RespArray.encode(Stream.of(name, source, "1", "key", "argument")
                .map(word -> word.getBytes(UTF_8))
                .toList());
        return "EVAL " + options + " --length=" + block.length + " k\n" + new String(block, UTF_8);
    }

    private static List<Request> forwarded(Stream<String> lines) {
        return lines.map(line -> ParsedLines.text(line.replaceFirst(" ", HEADER + " ")))
                .toList();
    }

    private static List<Request> all() {
        return forwarded(Stream.concat(PLAIN.stream(), OTHERS.stream()));
    }

    private static RequestFrame frameOf(List<Request> texts) {
        return new RequestFrame(
                812,
                texts.stream()
                        .map(text -> new RequestFrame.Entry(
                                ParsedLines.typed(text),
                                Objects.requireNonNull(NodeOptions.readHeader(
                                        text, RequestParser.routeOf(text), 0))))
                        .toList(),
                0);
    }

    private static Stream<Option> optionsOf(Request request) {
        return IntStream.range(0, request.optionCount()).mapToObj(request::optionAt);
    }

    /** Ignores the order of the options. */
    private static String contentOf(Request request) {
        List<byte[]> words = request.invocation() == null
                ? request.arguments()
                : request.invocation().words();
        return List.of(
                        request.verb(),
                        optionsOf(request)
                                .sorted()
                                .map(option -> option + "=" + request.option(option))
                                .toList(),
                        Arrays.deepToString(words.toArray()),
                        Arrays.toString(request.value()),
                        request.parts().stream()
                                .map(ForwardedFormsTest::contentOf)
                                .toList())
                .toString();
    }

    private static void assertCarries(RequestFrame frame, List<Request> texts) {
        assertThat(frame.firstId()).isEqualTo(812);
        assertThat(frame.entries())
                .map(entry -> contentOf(NodeOptions.write(entry.request(), entry.header(), 4)))
                .containsExactlyElementsOf(
                        texts.stream().map(ForwardedFormsTest::contentOf).toList());
    }

    @Test
    void the_examples_have_every_data_verb_and_every_option_of_those() {
        List<Verb> verbs = Stream.of(Verb.values())
                .filter(verb -> verb.isData() && verb.supported())
                .toList();
        assertThat(all()).map(Request::verb).containsAll(verbs);
        assertThat(all().stream()
                        .flatMap(text -> Stream.concat(Stream.of(text), text.parts().stream()))
                        .flatMap(ForwardedFormsTest::optionsOf))
                .containsAll(Stream.of(Option.values())
                        .filter(option -> verbs.stream().anyMatch(verb -> verb.supports(option)))
                        // Only search commands have it, which the client's node executes.
                        .filter(option -> option != Option.INDEX)
                        .toList());
    }

    @Test
    void one_frame_carries_every_request() {
        assertCarries(
                RequestFrame.of(
                        ParsedLines.afterTransit(frameOf(all()).toRequest()),
                        new PermissionCache()),
                all());
    }

    /** Admission does not count these copies of the key, so they could exceed the longest block that a peer reads. */
    @Test
    void the_scripts_of_a_transaction_do_not_repeat_the_key_that_routes_them() {
        byte[] key = new byte[Limits.DEFAULT.keyBytesMax()];
        byte[] declared = {'d'};
        List<Request> parts = IntStream.range(0, 20)
                .mapToObj(i -> Request.of(
                        Verb.EVAL,
                        i % 2 == 0 ? key : declared,
                        new ScriptCall(
                                        false,
                                        declared,
                                        i % 2 == 0 ? List.of() : List.of(declared),
                                        List.of())
                                .encode()))
                .toList();
        List<Request> batch =
                List.of(forwarded(Stream.of("BATCH --count=1\nGET k")).get(0).toBuilder()
                        .parts(parts)
                        .build());
        Request received = ParsedLines.afterTransit(frameOf(batch).toRequest());
        assertThat(received.valueBytes()).isLessThan(2L * key.length);
        assertCarries(RequestFrame.of(received, new PermissionCache()), batch);
    }

    /** Nodes of different versions exchange these bytes. */
    @Test
    void the_encoding_of_format_5_is_fixed() {
        assertThat(Sha1.of(frameOf(all()).encode()))
                .isEqualTo("399c9071c051438f4b8280673aa312de8a0ebc32");
    }

    @Test
    void another_shard_gets_the_frame_itself() {
        RequestFrame frame = frameOf(all());
        assertThat(RequestFrame.of(frame.toRequest().withTag("q1"), new PermissionCache()))
                .isSameAs(frame);
    }

    @Test
    void a_frame_of_format_4_carries_the_plain_requests() {
        List<Request> plain = forwarded(PLAIN.stream());
        assertCarries(
                Format4Frames.read(ParsedLines.afterTransit(OlderPeers.forward(frameOf(plain), 4))),
                plain);
        assertThat(PLAIN)
                .map(ParsedLines::text)
                .map(ParsedLines::typed)
                .allMatch(Format4Frames::canCarry);
    }

    @Test
    void a_frame_of_format_4_takes_nothing_that_it_would_change() {
        assertThat(Stream.concat(
                        OTHERS.stream(),
                        Stream.of(
                                "GET --timeout=1s k",
                                "PUT k " + "v".repeat(RequestFrame.FULL_BYTES))))
                .map(ParsedLines::text)
                .map(ParsedLines::typed)
                .noneMatch(Format4Frames::canCarry);
    }

    /** Any other exception would stop the node, instead of closing the connection. */
    @Test
    void a_truncated_frame_is_malformed() {
        for (Request text : all()) {
            byte[] whole = frameOf(List.of(text)).encode();
            for (int length = 0; length < whole.length; length++) {
                Request truncated = Request.builder(Verb.FORWARD)
                        .value(Arrays.copyOf(whole, length))
                        .build();
                assertThatThrownBy(() -> RequestFrame.of(truncated, new PermissionCache()))
                        .isInstanceOfAny(
                                IllegalArgumentException.class, IndexOutOfBoundsException.class);
            }
        }
    }
}
