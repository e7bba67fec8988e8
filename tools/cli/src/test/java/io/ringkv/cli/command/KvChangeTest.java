package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.ScriptedServer;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The commands incr, append, expire and persist, and the TTL options. */
class KvChangeTest extends InProcessKv {
    private static final Reply WRITTEN = Reply.ok().with("v", "3.1");

    /** Runs the command against a server that accepts every write. Returns the requests that the server received. */
    private List<Request> sentRequests(String... args) throws IOException {
        try (ScriptedServer node = ScriptedServer.node(request -> WRITTEN)) {
            server = node.address().toString();
            assertThat(kv(args)).as(err()).isZero();
            return node.requests();
        }
    }

    @Test
    void incrPrintsTheNewValue() throws IOException {
        assertThat(kvAgainst(request -> WRITTEN.with("value", 47), "incr", "k"))
                .isEqualTo(ExitCode.OK);
        assertThat(out()).isEqualTo("OK v=3.1 value=47\n");
    }

    @Test
    void incrSendsTheGivenAmount() throws IOException {
        for (String by : new String[] {"5", "-5", "1.5"}) {
            assertThat(sentRequests("incr", "k", "--by", by))
                    .singleElement()
                    .satisfies(request -> assertThat(request.option(Option.BY)).isEqualTo(by));
        }
        assertThat(kv("incr", "k", "--by=many")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("--by=many is not a number, or too large; write --by=5");
        assertThat(kv("incr", "k", "--by=1e9999")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("--by=1e9999 is not a number, or too large");
    }

    @Test
    void aNonNumericValueIsRejected() throws IOException {
        Reply refusal = Reply.error(ErrorCode.NOT_A_NUMBER, "the value is a text");
        assertThat(kvAgainst(request -> refusal, "incr", "k")).isEqualTo(ExitCode.REJECTED);
        assertThat(err()).contains("the value is a text");
    }

    @Test
    void appendAcceptsTheSameValueSourcesAsPut(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("text"), "from a file");
        input = "from stdin".getBytes(UTF_8);
        assertThat(sentRequests("append", "k", "@" + file).get(0).value())
                .asString(UTF_8)
                .isEqualTo("from a file");
        assertThat(sentRequests("append", "k", "-").get(0).value())
                .asString(UTF_8)
                .isEqualTo("from stdin");
        assertThat(sentRequests("--command", "append k some more  text").get(0).value())
                .asString(UTF_8)
                .isEqualTo("some more  text");
        assertThat(kv("append", "k", "@")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("pipe it into kv append KEY -, or use APPEND in capitals");
    }

    @Test
    void expireAndPersistExitWith1WhereThereIsNoKey() throws IOException {
        assertThat(sentRequests("expire", "k", "30m").get(0).option(Option.TTL)).isEqualTo("30m");
        assertThat(sentRequests("persist", "k").get(0).verb()).isEqualTo(Verb.PERSIST);
        assertThat(kvAgainst(request -> Reply.notFound(), "expire", "k", "30m")).isEqualTo(1);
        assertThat(kvAgainst(request -> Reply.notFound(), "persist", "k")).isEqualTo(1);
        assertThat(err()).isEqualTo("kv: there is no k\n".repeat(2));
    }

    @Test
    void aConditionThatDoesNotHoldExitsWith1() throws IOException {
        Reply conflict = Reply.conflict().with("v", "3.9");
        assertThat(kvAgainst(request -> conflict, "incr", "k", "--if=3.1")).isEqualTo(1);
        assertThat(err()).contains("the condition does not hold: k is at version 3.9");
        assertThat(kvAgainst(request -> conflict, "incr", "k", "--request-id=17-a-1"))
                .isEqualTo(1);
        assertThat(err()).contains("the first request with this id was refused, and nothing was");
    }

    @Test
    void aTimeToLiveNeedsItsUnit() throws IOException {
        assertThat(sentRequests("put", "k", "v", "--ttl", "30s").get(0).option(Option.TTL))
                .isEqualTo("30s");
        for (String time : new String[] {"30", "0s", "soon", "2562048h"}) {
            assertThat(kv("put", "--ttl", time, "k", "v")).isEqualTo(ExitCode.USAGE);
            assertThat(kv("expire", "k", time)).isEqualTo(ExitCode.USAGE);
            assertThat(err())
                    .contains("--ttl=" + time + " is not a duration with its unit, from 1ms to")
                    .contains("'" + time + "' is not a duration with its unit, from 1ms to");
        }
        assertThat(err()).contains("write --ttl=30s", "write: kv expire KEY 30s");
    }

    @Test
    void optionsOfOneLineDoNotCarryOverToTheNext() throws IOException {
        input = "put --ttl=30s a 1\nput b 2\nincr --by=5 c\nincr c\n".getBytes(UTF_8);
        List<Request> requests = sentRequests();
        assertThat(requests)
                .extracting(request -> request.option(Option.TTL))
                .containsExactly("30s", null, null, null);
        assertThat(requests)
                .extracting(request -> request.option(Option.BY))
                .containsExactly(null, null, "5", null);
    }

    @Test
    void getPrintsOnlyTheValueAndExistsPrintsAllMetadata() throws IOException {
        Reply value = Reply.value("v".getBytes(UTF_8)).with("v", "3.1").with("ttl-ms", 1500);
        assertThat(kvAgainst(request -> value, "get", "k")).isZero();
        assertThat(out()).isEqualTo("v");
        out.reset();
        Reply exists = WRITTEN.with("ttl-ms", 1500).with("bytes", 1).with("until-ms", 1700);
        assertThat(kvAgainst(request -> exists, "exists", "k", "--output=json")).isZero();
        assertThat(out())
                .isEqualTo("{\"key\":\"k\",\"status\":\"OK\",\"v\":\"3.1\",\"ttl-ms\":\"1500\","
                        + "\"bytes\":\"1\",\"until-ms\":\"1700\"}\n");
    }
}
