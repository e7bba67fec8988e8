package io.ringkv.integration.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.embedded.RingKvExtension;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Search on real indexes, in one server. The simulator's scenarios cover faults and several nodes. */
@Tag("process")
class SearchTest {
    @RegisterExtension
    static final RingKvExtension KV = new RingKvExtension();

    private static final String COUNT = "FT.SEARCH docs * LIMIT 0 0";

    private static RespWire connect() throws IOException {
        return new RespWire(KV.get().port(), Tool.TIMEOUT);
    }

    /** Returns the reply without its framing. */
    private static String call(RespWire wire, String command) throws IOException {
        return wire.call(command.split(" "))
                .replaceAll("(?m)^[*$%~]\\d+\r\n", "")
                .replace("\r\n", " ")
                .strip();
    }

    private static String call(String command) throws IOException {
        try (RespWire wire = connect()) {
            return call(wire, command);
        }
    }

    @BeforeEach
    void createIndex() throws IOException {
        call("FLUSHALL");
        call("HSET doc:1 title running color red");
        assertThat(call("FT.CREATE docs PREFIX 1 doc: SCHEMA title TEXT color TAG"))
                .isEqualTo("+OK");
    }

    @Test
    void each_search_of_a_pipeline_sees_the_writes_before_it_and_no_later_one() throws IOException {
        int rounds = 300;
        try (RespWire wire = connect()) {
            for (int i = 0; i < rounds; i++) {
                wire.send(RespWire.command(List.of("HSET", "doc:new" + i, "title", "runs")));
                wire.send(RespWire.command(List.of("FT.SEARCH", "docs", "run", "LIMIT", "0", "0")));
            }
            for (int i = 0; i < rounds; i++) {
                assertThat(wire.readReply()).isEqualTo(":1\r\n");
                assertThat(wire.readReply()).isEqualTo("*1\r\n:" + (i + 2) + "\r\n");
            }
        }
    }

    @Test
    void the_empty_word_of_older_clients_drops_an_index_without_its_keys() throws IOException {
        try (RespWire wire = connect()) {
            assertThat(wire.call("FT.DROPINDEX", "docs", "")).isEqualTo("+OK\r\n");
        }
        assertThat(call("FT._LIST")).isEmpty();
        assertThat(call("EXISTS doc:1")).isEqualTo(":1");
    }

    @Test
    void a_transaction_cannot_delete_the_keys_that_it_writes_afterwards() throws IOException {
        try (RespWire wire = connect()) {
            call(wire, "MULTI");
            call(wire, "FT.DROPINDEX docs DD");
            call(wire, "HSET doc:2 color blue");
            assertThat(call(wire, "EXEC")).contains("must follow all writes").endsWith(":1");
        }
        assertThat(call(COUNT)).isEqualTo(":2");
    }

    @Test
    void a_search_can_be_typed() throws IOException {
        try (Wire wire = Wire.open(KV.get().port())) {
            wire.send("FT.SEARCH docs \"run @color:{red}\" RETURN 1 title\nQUIT\n");

            assertThat(wire.readToEnd()).contains("doc:1", "running");
        }
    }

    @Test
    void a_flush_of_database_0_drops_the_indexes() throws IOException {
        try (RespWire wire = connect()) {
            call(wire, "SELECT 1");
            assertThat(call(wire, "FT.CREATE other SCHEMA title TEXT"))
                    .isEqualTo("-Cannot create index on db != 0");
            call(wire, "FLUSHDB");
            assertThat(call(wire, COUNT)).isEqualTo(":1");
        }

        assertThat(call("FLUSHDB")).isEqualTo("+OK");

        assertThat(call("FT._LIST")).isEmpty();
        assertThat(call("FT.INFO docs")).isEqualTo("-Unknown index name");
        assertThat(call(COUNT)).isEqualTo("-docs: no such index");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FT.SEARCH all *",
                "FT.AGGREGATE everything *",
                "FT.INFO all",
                "FT.CREATE mine SCHEMA color TAG",
                "FT.CREATE mine PREFIX 2 doc: secret: SCHEMA color TAG",
                "FT.CREATE mine STOPWORDS 3 PREFIX 1 doc: SCHEMA color TAG",
                "FT.TAGVALS all color",
                "FT.CURSOR READ all 1",
                "FT.ALTER all SCHEMA ADD size TAG",
                "FT.ALIASADD mine all",
                "FT.ALIASUPDATE everything docs",
                "FT.ALIASDEL everything",
                "FT.DROPINDEX all",
                "FT.DROPINDEX docs DD"
            })
    void a_user_needs_every_key_of_an_index(String command) throws IOException {
        call("FT.CREATE all SCHEMA color TAG");
        call("FT.ALIASADD everything all");
        call("ACL SETUSER app reset on nopass %R~doc:* +@search");
        try (RespWire wire = connect()) {
            call(wire, "AUTH app any");

            assertThat(call(wire, command)).startsWith("-NOPERM ");
            assertThat(call(wire, COUNT)).isEqualTo(":1");
        }
    }

    @Test
    void an_export_fails_if_its_user_may_not_list_the_indexes(@TempDir Path home)
            throws IOException {
        String server = "127.0.0.1:" + KV.get().port();

        call("ACL SETUSER default -ft._list");
        try {
            Tool.Result export = Tool.kv(home, server, "", "export", "--format=rdb");
            assertThat(export.exitCode()).isEqualTo(4);
            assertThat(export.err()).contains("+ft._list");
            Tool.kv(home, server, "", "export", "--format=jsonl").assertSucceeded();
        } finally {
            call("ACL SETUSER default +@all");
        }
    }

    @Test
    void a_backup_restores_the_indexes_with_their_aliases(@TempDir Path home) throws IOException {
        String server = "127.0.0.1:" + KV.get().port();
        String folder = home.resolve("backups").toString();
        call("FT.ALIASADD alias docs");
        Tool.kv(home, server, "", "backup", "create", folder).assertSucceeded();
        call("FLUSHALL");

        Tool.kv(home, server, "", "backup", "restore", folder, "--at=0s").assertSucceeded();

        assertThat(call("FT.SEARCH alias run NOCONTENT")).isEqualTo(":1 doc:1");
    }
}
