package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.Login;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.session.ClientState;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * The codec translates commands into requests, and the replies to those, which arrive in request order, into RESP
 * replies.
 */
class RespCodecTest {
    private static final String HELLO_3 =
            "%7\r\n$6\r\nserver\r\n$5\r\nredis\r\n$7\r\nversion\r\n$5\r\n8.4.0"
                    + "\r\n$5\r\nproto\r\n:3\r\n$2\r\nid\r\n:7\r\n$4\r\nmode\r\n$10\r\nstandalone\r\n"
                    + "$4\r\nrole\r\n$6\r\nmaster\r\n$7\r\nmodules\r\n*3\r\n"
                    + "%4\r\n$4\r\nname\r\n$2\r\nbf\r\n$3\r\nver\r\n:80400\r\n$4\r\npath\r\n$0\r\n\r\n$4\r\nargs\r\n*0\r\n"
                    + "%4\r\n$4\r\nname\r\n$6\r\nReJSON\r\n$3\r\nver\r\n:80400\r\n$4\r\npath\r\n$0\r\n\r\n$4\r\nargs\r\n*0\r\n"
                    + "%4\r\n$4\r\nname\r\n$6\r\nsearch\r\n$3\r\nver\r\n:80400\r\n$4\r\npath\r\n$0\r\n\r\n$4\r\nargs\r\n*0\r\n";

    private long memoryBytes = Long.MAX_VALUE;
    private RespCodec codec = new RespCodec(
            new ClientState(7, "127.0.0.1:5", false),
            Login.ofServer(),
            Limits.DEFAULT,
            size -> size <= memoryBytes,
            () -> 0);
    private final ByteBuf in = Unpooled.buffer();
    private final ByteBuf out = Unpooled.buffer();
    private final Deque<Inbound> pending = new ArrayDeque<>();
    private boolean closes;

    /** Sends inline commands, one per line, without replying yet. Returns the resulting requests. */
    private List<String> send(String... lines) {
        for (String line : lines) {
            in.writeCharSequence(line + "\r\n", StandardCharsets.ISO_8859_1);
        }
        List<String> requests = new ArrayList<>();
        for (Inbound next = codec.next(in); next != null; next = codec.next(in)) {
            pending.add(next);
            if (next instanceof AnyRequest request) {
                requests.add(request.toText().name() + " " + key(request.toText()));
            } else if (next instanceof Refusal refusal) {
                closes |= refusal.closes();
            }
        }
        return requests;
    }

    private static String key(Request request) {
        return request.hasKey() ? new String(request.key(), StandardCharsets.ISO_8859_1) : "";
    }

    /** Replies to all pending requests, and returns the RESP bytes that the client gets. */
    private String replies(Function<Request, Reply> node) {
        while (!pending.isEmpty()) {
            Inbound next = pending.remove();
            Reply reply = next instanceof AnyRequest request
                    ? node.apply(request.toText())
                    : ((Refusal) next).reply();
            if (reply != null) {
                codec.write(reply, out);
            }
            if (next instanceof Request request && request.verb() == Verb.PING) {
                // WAIT sends its request after this reply.
                Optional.ofNullable(codec.next(Unpooled.EMPTY_BUFFER)).ifPresent(pending::add);
            }
        }
        return out.readCharSequence(out.readableBytes(), StandardCharsets.ISO_8859_1)
                .toString();
    }

    private static Reply resp(String reply) {
        return Reply.ok().withBlock(reply.getBytes(StandardCharsets.UTF_8));
    }

    private static Reply nil(Request request) {
        return resp(request.longOption(Option.RESP, 2) == 3 ? "_\r\n" : "$-1\r\n");
    }

    private static Reply echoKey(Request request) {
        String key = key(request);
        return resp("$" + key.length() + "\r\n" + key + "\r\n");
    }

    @Test
    void repliesComeInTheOrderOfTheCommands() {
        assertThat(send("PING", "GET a", "ECHO b", "GET c", "NOSUCH", "GET", "GET e", "PING f"))
                .containsExactly("GET a", "GET c", "GET e");
        assertThat(replies(RespCodecTest::echoKey))
                .isEqualTo("+PONG\r\n$1\r\na\r\n$1\r\nb\r\n$1\r\nc\r\n"
                        + "-ERR unknown command 'NOSUCH', with args beginning with: \r\n"
                        + "-ERR wrong number of arguments for 'get' command\r\n"
                        + "$1\r\ne\r\n$1\r\nf\r\n");
    }

    @Test
    void aCommandOfSeveralRequestsIsAnsweredAfterTheLastReply() {
        send("WATCH a b");
        codec.write(Reply.ok().with("place", "1.1"), out);
        assertThat(out.isReadable()).isFalse();
        codec.write(Reply.ok().with("place", "1.1"), out);
        assertThat(out.toString(StandardCharsets.ISO_8859_1)).isEqualTo("+OK\r\n");
    }

    @Test
    void theFirstErrorIsTheOnlyReplyToACommandOfSeveralRequests() {
        send("WATCH a b c", "PING");
        assertThat(replies(request -> key(request).equals("a")
                        ? echoKey(request)
                        : Reply.error(ErrorCode.UNAVAILABLE, "no majority of " + key(request))))
                .isEqualTo("-CLUSTERDOWN no majority of b\r\n+PONG\r\n");
    }

    @Test
    void helloChangesOnlyLaterReplies() {
        send("GET a", "HELLO 3", "GET a", "HELLO 2", "GET a");
        String replies = replies(RespCodecTest::nil);
        assertThat(replies).startsWith("$-1\r\n" + HELLO_3 + "_\r\n*14\r\n").endsWith("$-1\r\n");
    }

    @Test
    void aRefusedHelloChangesNothing() {
        send("HELLO 3 AUTH nobody x");
        assertThat(replies(request -> Reply.error(ErrorCode.NOT_LOGGED_IN, "nobody has this name"))
                        .lines())
                .containsExactly("-WRONGPASS invalid username-password pair or user is disabled.");
        send("HELLO 3 SETNAME \"a b\"", "HELLO 3 FOO", "HELLO 4", "GET a");
        assertThat(replies(RespCodecTest::nil).lines())
                .containsExactly(
                        "-ERR Client names cannot contain spaces, newlines or special characters.",
                        "-ERR Syntax error in HELLO option 'FOO'",
                        "-NOPROTO unsupported protocol version",
                        "$-1");
    }

    @Test
    void brokenInputIsAnsweredLastAndNothingAfterItRuns() {
        assertThat(send("GET a", "*1", "4", "DEL a")).containsExactly("GET a");
        assertThat(closes).isTrue();
        assertThat(send("DEL a")).isEmpty();
        assertThat(replies(RespCodecTest::echoKey))
                .isEqualTo("$1\r\na\r\n-ERR Protocol error: expected '$', got '4'\r\n");
    }

    @Test
    void anHttpRequestClosesTheConnectionWithoutAReply() {
        assertThat(send("POST / HTTP/1.1", "Host: here", "", "DEL a")).isEmpty();
        assertThat(closes).isTrue();
        assertThat(replies(RespCodecTest::echoKey)).isEmpty();
    }

    @Test
    void aValueAboveTheLimitIsRefusedAndTheNextCommandIsParsed() {
        int length = Limits.DEFAULT.valueBytesMax() + 1;
        assertThat(send(
                        "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + length + "\r\n" + "v".repeat(length),
                        "GET a"))
                .containsExactly("GET a");
        assertThat(replies(RespCodecTest::echoKey))
                .isEqualTo(
                        "-ERR string exceeds maximum allowed size (--max-value-bytes)\r\n$1\r\na\r\n");
    }

    @Test
    void aKeyThatCannotBeStoredIsRefusedBeforeAnyRequestOfItsCommand() {
        String longKey = "k".repeat(Limits.DEFAULT.keyBytesMax() + 1);
        assertThat(send("MSET a 1 " + longKey + " 2")).isEmpty();
        assertThat(replies(RespCodecTest::echoKey))
                .isEqualTo("-ERR a key may have at most 8192 bytes, not 8193\r\n");
    }

    /** Clients retry a command after TRYAGAIN and after CLUSTERDOWN, so neither may be used for an unknown outcome. */
    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE, CLUSTERDOWN",
        "OVERLOADED, TRYAGAIN",
        "TIMEOUT, UNKNOWN",
        "TOO_LARGE, ERR"
    })
    void theFirstWordOfAnErrorTellsClientsWhatToDo(ErrorCode code, String word) {
        send("SET k v");
        assertThat(replies(request -> Reply.error(code, "some\r\nwords")))
                .startsWith("-" + word + " ")
                .endsWith("\r\n")
                .hasLineCount(1);
    }

    @Test
    void aFullStoreIsReportedAsOom() {
        send("SET k v");
        assertThat(replies(request -> Reply.error(ErrorCode.DISK_FULL, "full")))
                .isEqualTo("-OOM command not allowed when used memory > 'maxmemory'.\r\n");
    }

    @Test
    void configListsTheSettingsOfTheNodeAndValidatesChanges() {
        Reply settings = Reply.ok()
                .withItem(Item.of("maxmemory", "5000000"))
                .withItem(Item.of("maxmemory-policy", "allkeys-lru"))
                .withItem(Item.of("timeout", "0"));
        send("CONFIG GET maxmemory*", "CONFIG SET maxmemory 5mb", "CONFIG SET maxmemory much");
        assertThat(replies(request -> settings))
                .startsWith(
                        "*4\r\n$9\r\nmaxmemory\r\n$7\r\n5000000\r\n"
                                + "$16\r\nmaxmemory-policy\r\n$11\r\nallkeys-lru\r\n+OK\r\n-ERR CONFIG SET");
    }

    @Test
    void aScriptWithoutKeysRunsInTheSlotOfItsTransaction() {
        assertThat(send("MULTI", "EVAL 'return 1' 0", "GET {t}a", "EVAL_RO 'return 2' 0", "EXEC"))
                .containsExactly("BATCH {t}a");
    }

    @Test
    void keyspaceWideCommandsAreSentAfterTheirTransactionIsApplied() {
        assertThat(send("MULTI", "SCRIPT LOAD 'return 1'", "EVALSHA f00 1 a", "DBSIZE", "EXEC"))
                .containsExactly("SCRIPT ", "BATCH a");
        assertThat(codec.isPaused()).isTrue();
        Reply written = Reply.ok().withItem(new Item(resp("+OK\r\n").line()));
        assertThat(replies(request ->
                        request.verb() == Verb.BATCH ? written : Reply.ok().with("sha1", "f00")))
                .isEqualTo("+OK\r\n" + "+QUEUED\r\n".repeat(3));
        assertThat(send()).containsExactly("COUNT ");
        assertThat(replies(request -> Reply.ok().with("keys", 7)))
                .isEqualTo("*3\r\n$3\r\nf00\r\n+OK\r\n:7\r\n");
        assertThat(codec.isPaused()).isFalse();
    }

    @Test
    void deferredCommandsAreNotSentIfTheirTransactionIsAborted() {
        send("WATCH a");
        replies(request -> Reply.ok().with("place", "1.1"));
        assertThat(send("MULTI", "DBSIZE", "EXEC")).containsExactly("BATCH a");
        assertThat(replies(request -> Reply.conflict())).endsWith("*-1\r\n");
        assertThat(send("PING")).isEmpty();
    }

    @Test
    void theQueuedCommandsOfATransactionAreLimited() {
        String value = "x".repeat(60_000);
        send("PING", "MULTI");
        for (int i = 0; i < 300; i++) {
            send("SET a " + value);
        }
        send("EXEC");
        assertThat(replies(RespCodecTest::echoKey))
                .contains("-ERR the commands of a transaction may total at most 16 MiB")
                .endsWith("-EXECABORT Transaction discarded because of previous errors.\r\n");
    }

    @Test
    void aWriteOfSeveralRequestsHasAnUnknownOutcomeUnlessAllWereRefused() {
        String command = "FLUSHALL";
        Reply refusal = Reply.error(ErrorCode.UNAVAILABLE, "nothing was applied");
        for (Reply second : List.of(Reply.ok(), Reply.error(ErrorCode.TIMEOUT, "too late"))) {
            Iterator<Reply> replies = List.of(refusal, second).iterator();
            send(command);
            assertThat(replies(request -> replies.hasNext() ? replies.next() : refusal))
                    .startsWith("-UNKNOWN ");
        }
        send(command);
        assertThat(replies(request -> refusal)).isEqualTo("-CLUSTERDOWN nothing was applied\r\n");
    }

    @Test
    void queuedCommandsAndWatchedKeysCountAsHeldMemory() {
        String key = "k".repeat(1_000);
        send("WATCH " + key);
        replies(request -> Reply.ok().with("place", "1.1"));
        assertThat(codec.heldBytes()).isGreaterThan(1_000);
        send("MULTI", "SET " + key + " " + "v".repeat(50_000));
        assertThat(codec.heldBytes()).isGreaterThan(52_000);
        send("DISCARD");
        replies(request -> Reply.ok());
        assertThat(codec.heldBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CLIENT SETNAME",
                "CLIENT SETINFO lib-name",
                "CLIENT SETINFO lib-ver",
                "HELLO 2 SETNAME"
            })
    void namesAreBounded(String command) {
        send(command + " " + "n".repeat(513));
        assertThat(replies(request -> Reply.ok()))
                .startsWith("-ERR a client name may have at most 512 bytes");
    }

    @Test
    void aCommandWithTooManyKeysForTheMemoryIsRefusedBeforeItBecomesRequests() {
        memoryBytes = 10 << 20;
        assertThat(send("*100002\r\n$4\r\nMGET" + "\r\n$1\r\na".repeat(100_001)))
                .isEmpty();
        assertThat(replies(RespCodecTest::echoKey)).startsWith("-TRYAGAIN large commands");
    }

    @Test
    void readingPausesWhileLargeRepliesWaitForAnEarlierOne() {
        String echo = "*2\r\n$4\r\nECHO\r\n$1000000\r\n" + "x".repeat(1_000_000);
        send("GET a", echo, echo);
        assertThat(codec.isPaused()).isFalse();
        send(echo);
        assertThat(codec.isPaused()).isTrue();
        replies(RespCodecTest::echoKey);
        assertThat(codec.isPaused()).isFalse();
    }

    @Test
    void randomCommandsAllGetAReplyAndLeakNoMemory() {
        List<String> words = List.of(
                "k",
                "{a}1",
                "''",
                "0",
                "1",
                "2",
                "-1",
                "1.5",
                "9223372036854775807",
                "-9223372036854775808",
                "99999999999999999999",
                "ex",
                "pxat",
                "nx",
                "get",
                "count",
                "match",
                "db",
                "*",
                "setname",
                "auth",
                "info",
                "getkeys",
                "keyslot",
                "countkeysinslot",
                "getkeysinslot",
                "setuser",
                "dryrun",
                "genpass",
                "cat",
                "load",
                "exists",
                "usage",
                "samples",
                "eval",
                "mset",
                "\"\\xff\\x00\"");
        List<Command> commands = RedisCommands.TABLE.withSubcommands().toList();
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 30_000; round++) {
            Command command = commands.get(random.nextInt(commands.size()));
            StringBuilder line = new StringBuilder(command.title());
            int count = Math.abs(command.arity()) + (command.arity() < 0 ? random.nextInt(5) : 0);
            for (int i = command.title().split(" ").length; i < count; i++) {
                line.append(' ').append(words.get(random.nextInt(words.size())));
            }
            assertThatCode(() -> send(line.toString())).as("%s", line).doesNotThrowAnyException();
            assertThat(replies(any -> Reply.error(ErrorCode.UNAVAILABLE, "away")))
                    .as("%s", line)
                    .endsWith("\r\n");
        }
        send("RESET");
        assertThat(codec.heldBytes()).isZero();
    }

    @Test
    void aTransactionStopsWritingLongLocalRepliesAtItsLimit() {
        send("MULTI", "COMMAND\r\n".repeat(4_000) + "EXEC");
        assertThat(replies(RespCodecTest::echoKey).substring(16_900_000))
                .doesNotContain("getrange")
                .endsWith(Limits.RAISE_HEAP + "\r\n");
    }
}
