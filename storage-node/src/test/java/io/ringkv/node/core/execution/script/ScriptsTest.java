package io.ringkv.node.core.execution.script;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.script.Script;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Scripts that get the keys {@code {user:alice}a} and {@code {user:alice}b}. */
@Tag("thorough")
class ScriptsTest {
    private static final List<byte[]> KEYS =
            List.of("{user:alice}a".getBytes(UTF_8), "{user:alice}b".getBytes(UTF_8));
    private static final String SET_BOTH_KEYS =
            "redis.call('set',KEYS[1],'1') redis.call('set',KEYS[2],'2') ";

    private final ScriptedPrimary primary = ScriptedPrimary.create();

    private static Request.Builder eval(boolean digest, String script) {
        ScriptCall call = new ScriptCall(digest, script.getBytes(UTF_8), KEYS, List.of());
        return Request.builder(Verb.EVAL).argument(KEYS.get(0)).value(call.encode());
    }

    private Reply execute(Request.Builder request) {
        primary.node.client(request);
        primary.acknowledgeAndConfirm();
        return primary.node.lastClientReply();
    }

    private String run(String script) {
        byte[] reply = execute(eval(false, script)).block();
        return reply == null ? "" : new String(reply, UTF_8);
    }

    @Test
    void the_writes_of_a_script_are_atomic() {
        assertThat(run(SET_BOTH_KEYS + "return redis.call('get',KEYS[2])"))
                .isEqualTo("$1\r\n2\r\n");
        assertThat(primary.records())
                .extracting(ReplicatedRecord::joined)
                .containsExactly(true, false);
    }

    @Test
    void a_script_that_fails_keeps_what_it_wrote_before() {
        assertThat(run(SET_BOTH_KEYS + "error('enough')")).startsWith("-ERR user_script:1: enough");
        assertThat(primary.records()).hasSize(2);
    }

    @Test
    void a_script_that_times_out_writes_nothing_and_aborts_its_transaction() {
        Request.Builder endless = eval(false, SET_BOTH_KEYS + "while true do end");
        primary.node.client(endless);
        primary.node.runScript();
        assertThat(primary.node.lastClientReply().isError(ErrorCode.TOO_LARGE)).isTrue();
        Request put = Request.builder(Verb.PUT)
                .argument(KEYS.get(0))
                .value(KEYS.get(0))
                .build();
        Request.Builder transaction = Request.builder(Verb.BATCH)
                .option(Option.EACH)
                .parts(List.of(put, endless.build()));
        primary.node.client(transaction);
        primary.node.runScript();
        assertThat(primary.node.clientReplies()).hasSize(2);
        assertThat(primary.node.lastClientReply().isError(ErrorCode.TOO_LARGE)).isTrue();
        assertThat(primary.records()).isEmpty();
    }

    @Test
    void a_script_is_sent_to_every_node_and_runs_by_its_digest() {
        String source = "return 7";
        String digest = Script.digest(source.getBytes(UTF_8));
        assertThat(execute(eval(true, digest)).isError(ErrorCode.NO_SCRIPT)).isTrue();
        run(source);
        assertThat(primary.node.newestTo("n2", Verb.SCRIPT).value()).asString().isEqualTo(source);
        assertThat(execute(eval(true, digest)).block()).asString().isEqualTo(":7\r\n");
    }

    /** A client may build a new script for every call. */
    @Test
    void scripts_that_are_run_once_do_not_fill_the_memory() {
        String filler = " t=t+1".repeat(5_000);
        for (int i = 0; i < 300; i++) {
            assertThat(run("local t=" + i + filler + " return t"))
                    .isEqualTo(":" + (i + 5_000) + "\r\n");
        }
        byte[] first = ("local t=0" + filler + " return t").getBytes(UTF_8);
        assertThat(execute(eval(true, Script.digest(first))).isError(ErrorCode.NO_SCRIPT))
                .isTrue();
    }
}
