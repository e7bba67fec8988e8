package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

/** What the dialogues cannot show: the types of RESP3, events, and whether a command writes. */
class JsonRepliesTest {
    private final MapServer server = new MapServer();

    private String resp3(String line) throws RespException {
        byte[] reply = new CommandExecutor(Limits.DEFAULT)
                .execute(
                        RedisCommands.TABLE.parse(MapKeyStore.words(line)),
                        new Keyspace(server.keys),
                        true);
        return new String(reply, StandardCharsets.UTF_8).replace("\r\n", " ").strip();
    }

    @Test
    void get_expands_the_values_of_each_path() throws RespException {
        server.run("JSON.SET k $ {\"l\":[1,2.5,true,null,\"s\",{\"a\":[]}]}");
        assertThat(resp3("JSON.GET k FORMAT EXPAND $.l[*] .missing"))
                .isEqualTo("*2 *6 :1 ,2.5 #t _ $1 s %1 $1 a *0 *0");
        assertThat(resp3("JSON.GET k SPACE ~ $.l[*] FORMAT EXPAND1"))
                .isEqualTo("*1 *6 :1 ,2.5 #t _ $3 \"s\" $9 {\"a\":~[]}");
        assertThat(resp3("JSON.GET k FORMAT STRING $.l[0]")).isEqualTo("$3 [1]");
        assertThat(resp3("JSON.GET none FORMAT EXPAND")).isEqualTo("_");
    }

    @Test
    void pop_expands_its_elements() throws RespException {
        server.run("JSON.SET k $ [7,[false],[true]]");
        assertThat(resp3("JSON.ARRPOP k FORMAT EXPAND ."))
                .startsWith("-ERR this FORMAT needs a path");
        assertThat(resp3("JSON.ARRPOP k FORMAT STRING $")).startsWith("-ERR FORMAT must be");
        assertThat(resp3("JSON.ARRPOP k FORMAT EXPAND $")).isEqualTo("*1 *1 #t");
        assertThat(resp3("JSON.ARRPOP k FORMAT EXPAND1 $")).isEqualTo("*1 $7 [false]");
        assertThat(resp3("JSON.ARRPOP k FORMAT STRINGS $ 0")).isEqualTo("*1 $1 7");
    }

    @Test
    void mset_has_an_event_for_each_value_that_it_sets() {
        server.run("JSON.SET a $ {}");
        server.run("JSON.MSET a $.x.y 1 b $ 2 a $.z 3");
        assertThat(server.keys.events())
                .containsExactly("json.set a", "json.mset b", "json.mset a");
    }

    @Test
    void a_command_that_changes_nothing_writes_nothing() {
        server.run("JSON.SET k $ []");
        int changes = server.keys.changes();
        assertThat(server.run("JSON.ARRPOP k $")).isEqualTo("(nil)");
        assertThat(server.run("JSON.MSET k $.a.b 1")).isEqualTo("OK");
        assertThat(server.keys.changes()).isEqualTo(changes);
    }
}
