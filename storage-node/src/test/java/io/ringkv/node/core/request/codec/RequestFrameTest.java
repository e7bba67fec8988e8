package io.ringkv.node.core.request.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.PermissionCache;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.ScriptOptions;
import io.ringkv.redis.request.WaiterAttempt;
import io.ringkv.script.Sha1;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class RequestFrameTest {
    private static final String ID = " --request-id=1700000000000-9f3c-12 --settled=3";

    private static final Forwarded HEADER = new Forwarded(7, 1_500_000_000L, 0, 0, null, false);

    private static List<RequestFrame.Entry> all() {
        Attempt attempt = Attempt.read(
                Unpooled.wrappedBuffer(HexFormat.of().parseHex("0123456789".repeat(8) + "01")));
        Forwarded queued = new Forwarded(7, HEADER.timeoutNanos(), 60_000_000_000L, 0, null, false);
        DataRequest writer = typed("PUT --level=all --length=0 k\n");
        DataRequest pinned = withOptions(
                typed(script("", "fcall f", "")),
                new ScriptOptions(true, false, true, false, ScriptOptions.Report.NONE));
        DataRequest flush = typed("BATCH --count=1\nEXISTS k");
        DataRequest scripts = typed(String.join(
                "\n",
                "BATCH --count=4 --each",
                script("", "eval", "a"),
                script("", "eval", ""),
                script("", "eval", "b"),
                script("", "eval", "c")));
        List<Action> parts = new ArrayList<>(scripts.action().parts());
        parts.set(0, withRules(parts.get(0), "+get"));
        parts.set(1, withRules(parts.get(1), "+get").pinned("abc"));
        parts.set(3, withRules(parts.get(3), "+set"));
        return List.of(
                entry("GET k"),
                entry(new DataRequest(
                        typed("GET k").action(), Route.in(3).withLastCommit(), Origin.DEFAULT)),
                new RequestFrame.Entry(
                        typed("PUT k v"),
                        new Forwarded(7, HEADER.timeoutNanos(), 0, 0, attempt, false)),
                new RequestFrame.Entry(typed("CALL INCR k"), queued),
                new RequestFrame.Entry(
                        typed("CALL --resp=3 MGET a b").with(Route.Scope.PER_PRIMARY), queued),
                entry("GET --level=one k"),
                entry("EXISTS --trace=t.1 --no-touch k"),
                entry("PUT --if=3.4 --ttl=0ms k v"),
                entry("PUT --keep-ttl k v"),
                entry(writer.with(writer.origin().withWriter(9))),
                entry("PUT" + ID + " k v"),
                entry("DELETE --get k"),
                entry("PERSIST --if=present k"),
                entry("EXPIRE --until=0 --has=some,later k"),
                entry("INCR --by=-1.5 k"),
                entry("APPEND --at=0 k v"),
                entry("WATCH --since=3.4 k"),
                ofClient(-2, typed("COPY --if=absent --cross-slot k other")),
                ofClient(5, withIdOfNode("RENAME --cross-slot" + ID + " k other", true)),
                entry(ParsedLines.chunk("CALL LRANGE k 0 -1", "1f")),
                ofWaiter("CALL BLPOP k 0", new WaiterAttempt(0, 0, null)),
                ofWaiter("CALL BLPOP k 0", new WaiterAttempt(4, 5, new Version(3, 4))),
                entry(withOptions(
                        withIdOfNode(script(ID.strip(), "evalsha", "abc"), false),
                        new ScriptOptions(false, true, false, false, ScriptOptions.Report.ALL))),
                entry(pinned.with(((ScriptAction) pinned.action()).pinned("abc"))),
                entry(withOptions(
                        typed(script("", "eval", "return 1")),
                        new ScriptOptions(
                                false, false, false, true, ScriptOptions.Report.REFUSALS))),
                entry(flush.with(
                        new BatchAction(flush.action().parts(), BatchAction.Mode.FLUSH_DATABASE))),
                entry(flush.with(
                        new BatchAction(flush.action().parts(), BatchAction.Mode.FLUSH_ALL))),
                entry("BATCH --count=2\nCALL PUBLISH c m\nPUT --if=absent k v"),
                entry(scripts.with(new BatchAction(parts, BatchAction.Mode.EACH))));
    }

    @Test
    void every_forwarded_request_can_be_shown_in_the_slow_log() {
        DataRequest batch = typed("BATCH --trace=t.1" + ID + " --count=1\nPUT k v");
        DataRequest flush = batch.with(new BatchAction(
                ((BatchAction) batch.action()).parts(), BatchAction.Mode.FLUSH_ALL));

        assertThat(flush.toText().name()).isEqualTo("DELETE_ALL");
        assertThat(flush.toText().option(Option.TRACE)).isEqualTo("t.1");
        assertThat(all())
                .allMatch(entry -> entry.request().isFlush()
                        || entry.request().toText().verb() == entry.request().verb());
    }

    private static DataRequest withOptions(DataRequest request, ScriptOptions options) {
        ScriptAction script = (ScriptAction) request.action();
        return request.with(new ScriptAction(script.key(), script.call(), options, null, null));
    }

    private static ScriptAction withRules(Action part, String rules) {
        ScriptAction script = (ScriptAction) part;
        return new ScriptAction(
                script.key(),
                script.call(),
                script.options(),
                new PermissionCache().of(rules),
                null);
    }

    private static DataRequest typed(String line) {
        return ParsedLines.typed(ParsedLines.text(line));
    }

    private static RequestFrame.Entry entry(String line) {
        return entry(typed(line));
    }

    private static RequestFrame.Entry entry(DataRequest request) {
        return new RequestFrame.Entry(request, HEADER);
    }

    private static RequestFrame.Entry ofClient(long client, DataRequest request) {
        return new RequestFrame.Entry(
                request, new Forwarded(7, HEADER.timeoutNanos(), 0, client, null, false));
    }

    private static RequestFrame.Entry ofWaiter(String line, WaiterAttempt waiter) {
        Route route = waiter.since() == null ? Route.DEFAULT : Route.DEFAULT.withLastCommit();
        return entry(new DataRequest(
                typed(line).action(), route, new Origin(null, waiter, null, 0, true)));
    }

    private static DataRequest withIdOfNode(String line, boolean alwaysStores) {
        DataRequest request = typed(line);
        return request.with(
                Objects.requireNonNull(request.origin().deduplication()).ofNode(alwaysStores));
    }

    private static String script(String options, String name, String source) {
        byte[] block = RespArray.encode(Stream.of(name, source, "1", "key", "argument")
                .map(word -> word.getBytes(UTF_8))
                .toList());
        return "EVAL " + options + " --length=" + block.length + " k\n" + new String(block, UTF_8);
    }

    private static RequestFrame frameOf(List<RequestFrame.Entry> entries) {
        return new RequestFrame(812, entries, 0);
    }

    /** A primary takes the timeout from the header. */
    private static void assertCarries(RequestFrame frame, List<RequestFrame.Entry> entries) {
        assertThat(frame.firstId()).isEqualTo(812);
        assertThat(frame.entries())
                .usingRecursiveComparison()
                .ignoringFields("request.route.timeout", "request.line")
                .withEqualsForType((one, other) -> one == other, Command.class)
                .isEqualTo(entries);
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
        List<RequestFrame.Entry> batch = List.of(
                entry(ParsedLines.typed(Request.builder(Verb.BATCH).parts(parts).build())));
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

    /** Any other exception would stop the node, instead of closing the connection. */
    @Test
    void a_truncated_frame_is_malformed() {
        for (RequestFrame.Entry entry : all()) {
            byte[] whole = frameOf(List.of(entry)).encode();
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
