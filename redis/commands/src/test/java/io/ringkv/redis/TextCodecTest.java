package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.User;
import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Permissions;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.state.CommandMonitor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Redis commands typed on a connection of the text protocol, against a node that executes them on a map. */
class TextCodecTest {
    private final MapKeyStore keys = new MapKeyStore();
    private final CommandExecutor executor = new CommandExecutor(Limits.DEFAULT);
    private final Login login = new Login(Catalog.NONE);
    private final CommandMonitor monitor = new CommandMonitor(() -> 0);
    private final TextCodec codec = new TextCodec(
            new ClientState(1, "", "", false, monitor, false, () -> 0),
            login,
            Limits.DEFAULT,
            any -> true,
            () -> 0);
    private final List<AnyRequest> received = new ArrayList<>();

    /** Returns the lines of the replies. */
    private List<String> type(String... lines) {
        ByteBuf in = Unpooled.copiedBuffer(String.join("\n", lines) + "\n", StandardCharsets.UTF_8);
        ByteBuf out = Unpooled.buffer();
        for (Inbound next = codec.next(in); next != null; next = codec.next(in)) {
            if (next instanceof AnyRequest any) {
                Request request = any.toText();
                received.add(any);
                codec.write(execute(request).withTag(request.tag()), out);
            } else {
                codec.write(((Refusal) next).reply(), out);
            }
        }
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private Reply execute(Request request) {
        return switch (request.verb()) {
            case CALL ->
                Reply.ok()
                        .withBlock(executor.execute(
                                Args.of(request), new Keyspace(keys), request.has(Option.RESP)));
            case BATCH ->
                Reply.ok()
                        .withItems(request.parts().stream()
                                .map(part -> new Item(execute(part).line()))
                                .toList());
            case GET ->
                keys.find(request.key()) != null
                        ? Reply.value(keys.find(request.key()).value())
                        : Reply.notFound();
            case PUT -> {
                keys.put(
                        request.key(),
                        StoredValue.ofString(request.requiredValue()),
                        Keyspace.NO_EXPIRY);
                yield Reply.ok();
            }
            default -> Reply.ok().with("place", "1.1");
        };
    }

    @Test
    void a_monitor_sees_no_password_and_nothing_that_is_refused() throws BadRuleException {
        List<String> seen = new ArrayList<>();
        monitor.sendTo(line -> seen.add(new String(line, StandardCharsets.UTF_8)));
        Catalog catalog = Catalog.NONE.with("app", List.of("on", "~a", "+get", "+strlen"));
        login.updateCatalog(catalog.with("default", List.of("off")));

        type("CALL AUTH app s3cret", "CALL HELLO 2 AUTH app s3cret", "GET a");
        assertThat(seen).isEmpty();

        login.logInAs(Objects.requireNonNull(catalog.find("app")));
        type("GET b", "STRLEN b", "GET a", "STRLEN a", "CALL AUTH app s3cret");
        assertThat(seen)
                .map(line -> line.substring(line.indexOf('"')))
                .containsExactly("\"GET\" \"a\"", "\"STRLEN\" \"a\"", "\"AUTH\"");
    }

    @Test
    void each_type_of_reply_is_readable() {
        assertThat(type(
                        "SET a \"b c\"",
                        "strlen a",
                        "TYPE a",
                        "GETRANGE a 0 0",
                        "GETDEL none",
                        "MGET a none",
                        "INCRBY a 1"))
                .containsExactly(
                        "OK",
                        "OK value=3",
                        "OK string",
                        "VALUE 1",
                        "b",
                        "NOT_FOUND",
                        "* 1 \"b c\"",
                        "* 2 : nil",
                        "OK count=2",
                        "ERR FATAL COMMAND_FAILED : ERR value is not an integer or out of range");
    }

    @Test
    void a_verb_shadows_the_redis_command_of_the_same_name_unless_call_is_used() {
        type("EXISTS a", "CALL EXISTS a", "TOUCH a");
        assertThat(received)
                .extracting(request -> request.toText().toString())
                .containsExactly("EXISTS a", "CALL EXISTS a", "CALL TOUCH a");
    }

    @Test
    void a_block_is_the_last_argument() {
        assertThat(type("SET --length=3 a", "x\ny", "STRLEN a"))
                .containsExactly("OK", "OK value=3");
    }

    @Test
    void the_tag_and_the_options_of_a_line_reach_the_request_of_its_command() {
        assertThat(type("@7 DEL --level=all --request-id=1-a-1 a b", "UNLINK --db=3 a b", "TTL a"))
                .containsExactly("@7 OK value=0", "OK value=0", "OK value=-2");
        assertThat(received)
                .map(DataRequest.class::cast)
                .extracting(request ->
                        request.toText() + " " + request.route().level() + " " + request.id())
                .containsExactly(
                        "CALL DEL a ALL 1-a-1",
                        "CALL --db=3 UNLINK a QUORUM null",
                        "CALL TTL a QUORUM null");
    }

    @Test
    void an_invalid_request_id_refuses_a_write_but_not_a_read() {
        assertThat(type("@1 PUT --request-id=x a 1", "@2 SET --request-id=x a 1"))
                .satisfiesExactly(
                        verb -> assertThat(verb).startsWith("@1 ERR FATAL BAD_ARGUMENT"),
                        command -> assertThat(command).startsWith("@2 ERR FATAL COMMAND_FAILED"))
                .allMatch(reply -> reply.contains("a request id is"));
        assertThat(received).isEmpty();
        assertThat(type("STRLEN --request-id=x a")).containsExactly("OK value=0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "EVAL \"return 1\" 1 a",
                "MULTI\nEVAL \"return 1\" 1 a\nEXEC",
                "EVAL --length=28 a\n*3\r\n$4\r\neval\r\n$1\r\nx\r\n$1\r\n0\r\n",
                "BATCH --count=1\nEVAL --length=28 a\n*3\r\n$4\r\neval\r\n$1\r\nx\r\n$1\r\n0\r\n"
            })
    void a_script_has_the_permissions_of_its_user_however_it_is_sent(String lines)
            throws BadRuleException {
        login.updateCatalog(Catalog.NONE.with(User.DEFAULT, List.of("resetkeys", "~a")));
        ByteBuf in = Unpooled.copiedBuffer(lines + "\n", StandardCharsets.UTF_8);
        List<Action> sent = new ArrayList<>();
        for (Inbound next = codec.next(in); next != null; next = codec.next(in)) {
            if (next instanceof DataRequest request) {
                sent.addAll(request.action().parts());
            }
        }
        assertThat(sent)
                .singleElement()
                .isInstanceOfSatisfying(
                        ScriptAction.class,
                        script -> assertThat(script.permissions())
                                .isEqualTo(new Permissions("~a &* +@all", login.user())));
    }

    @Test
    void the_database_option_of_a_queued_line_must_agree_with_a_queued_select() {
        assertThat(type("MULTI", "SELECT 1", "CALL --db=0 FLUSHDB", "EXEC"))
                .last()
                .asString()
                .contains("EXECABORT");
        assertThat(received).isEmpty();

        type("MULTI", "SELECT 1", "SET --db=1 a 1", "EXEC");
        assertThat(received).extracting(request -> request.toText().database()).containsExactly(1);
    }

    @Test
    void select_also_applies_to_verbs() {
        type("SELECT 2", "GET a", "GET --db=1 a");
        assertThat(received)
                .extracting(request -> request.toText().database())
                .containsExactly(2, 1);
    }

    @Test
    void a_program_sends_resp_and_gets_resp() {
        assertThat(type(
                        "@1 CALL --length=21",
                        "*2\r\n$4\r\nINCR\r\n$1\r\na\r\n",
                        "@2 CALL --resp=2 ECHO x",
                        "CALL --length=3",
                        "GET"))
                .containsExactly(
                        "@1 OK len=4",
                        ":1",
                        "",
                        "@2 OK len=7",
                        "$1",
                        "x",
                        "",
                        "ERR FATAL COMMAND_FAILED : ERR the block is not exactly one command in RESP");
        assertThat(received).extracting(AnyRequest::tag).containsExactly("1");
    }

    @Test
    void a_tagged_reply_may_overtake_a_typed_command() {
        ByteBuf in = Unpooled.copiedBuffer("STRLEN a\n@9 GET b\n", StandardCharsets.UTF_8);
        Request typed = ((DataRequest) codec.next(in)).toText();
        codec.next(in);
        ByteBuf out = Unpooled.buffer();
        codec.write(Reply.notFound().withTag("9"), out);
        codec.write(execute(typed), out);
        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .containsExactly("@9 NOT_FOUND", "OK value=0");
    }

    @Test
    void a_transaction_can_be_typed() {
        assertThat(type(
                        "CALL WATCH {t}a",
                        "MULTI",
                        "SET {t}a 1",
                        "CALL INCR {t}a",
                        "MGET {t}a",
                        "EXEC"))
                .containsExactly(
                        "OK",
                        "OK",
                        "OK QUEUED",
                        "OK QUEUED",
                        "OK QUEUED",
                        "* 1 OK",
                        "* 2 2",
                        "* 3.1 2",
                        "OK count=3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"PUT --if=1.1 a 1", "INCR --level=all a", "DELETE_ALL", "SET --db=1 a 1"})
    void a_line_that_cannot_be_queued_aborts_the_transaction(String line) {
        List<String> replies = type("MULTI", line, "EXEC");
        assertThat(replies.get(1)).startsWith("ERR FATAL COMMAND_FAILED");
        assertThat(replies.get(2)).contains("EXECABORT");
        assertThat(received).isEmpty();
    }

    @Test
    void unwatch_also_ends_a_watch_that_cannot_guard() {
        assertThat(type("@1 WATCH a", "UNWATCH", "MULTI", "SET a 1", "EXEC"))
                .endsWith("OK count=1");
    }

    @Test
    void a_watch_that_cannot_guard_the_transaction_fails_it() {
        assertThat(type("@1 WATCH a", "MULTI", "SET a 1", "EXEC").subList(1, 4))
                .anyMatch(reply -> reply.contains("write CALL WATCH key"))
                .anyMatch(reply -> reply.contains("EXECABORT"));
        assertThat(keys.changes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET b 1",
                "CALL --resp=2 SET b 1",
                "MSET a 1 b 1",
                "BATCH --count=1\nSET b 1",
                "FLUSHALL"
            })
    void permissions_apply_however_a_command_is_sent(String line) throws BadRuleException {
        assertThat(login.updateCatalog(
                        Catalog.NONE.with(User.DEFAULT, List.of("resetkeys", "~a", "-flushall"))))
                .isTrue();
        assertThat(type(line)).singleElement().asString().startsWith("ERR AUTH NOT_AUTHORIZED");
        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PERSIST a 60",
                "NOSUCH a",
                "SET b \"open",
                "SET --ttl=5s a 1",
                "SET --request-id=1-a-1 a 1"
            })
    void a_rejected_line_fails_the_transaction(String line) {
        assertThat(type("MULTI", "SET a 1", line, "EXEC")).last().asString().contains("EXECABORT");
        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"MULTI --db=1", "MULTI --request-id=1-a-1"})
    void multi_with_an_option_opens_a_transaction_that_fails(String line) {
        assertThat(type(line, "SET a 1", "SET a 2", "EXEC"))
                .last()
                .asString()
                .contains("EXECABORT");
        assertThat(received).isEmpty();
        type("MULTI", "SET a 1", "EXEC --request-id=1-a-2");
        assertThat(received)
                .singleElement()
                .returns("1-a-2", batch -> String.valueOf(((DataRequest) batch).id()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT --db=2 2", "FLUSHDB --request-id=1-a-1"})
    void an_option_without_effect_is_rejected(String line) {
        assertThat(type(line)).singleElement().asString().contains("takes no --");
    }

    @Test
    void a_verb_with_the_arguments_of_the_command_points_to_call() {
        assertThat(type("EXPIRE --db=1 a 60"))
                .singleElement()
                .asString()
                .endsWith("write CALL before it");
    }

    @Test
    void a_deeply_nested_reply_stays_in_resp() {
        byte[] nested = ("*1\r\n".repeat(100) + ":1\r\n").getBytes(StandardCharsets.US_ASCII);
        assertThat(TextReplies.of(nested, false).block()).isEqualTo(nested);
    }
}
