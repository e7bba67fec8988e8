package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

class AppendOnlyFilesTest extends MigrationTestBase {
    private static final String PAST = " PXAT 1700000000000\n";

    private String file(String name, String content) throws IOException {
        return Files.writeString(dir.resolve(name), content).toString();
    }

    private static String ask(String... commands) {
        return call(node.port(), commands);
    }

    private static void assertRefused(Tool.Result result, String... texts) {
        assertThat(result.exitCode()).as("%s", result).isIn(2, 4);
        assertThat(result.err()).contains(texts);
    }

    @Test
    void nothingExpiresBeforeTheEndOfTheLog() throws IOException {
        long later = System.currentTimeMillis() + 3_600_000;
        String log = "SET kept v" + PAST + "PERSIST kept\nSET counter 1" + PAST
                + "INCR counter\nSET old v" + PAST + "PEXPIREAT old " + later
                + "\nRENAME old renewed\nMOVE renewed 2\n";

        load(file("a.aof", log)).assertSucceeded();

        assertThat(ask("KEYS *")).isEqualTo("[kept]");
        assertThat(ask("TTL kept")).isEqualTo("-1");
        assertThat(ask("SELECT 2", "PEXPIRETIME renewed")).isEqualTo("" + later);
    }

    @Test
    void noFieldExpiresBeforeTheEndOfTheLog() throws IOException {
        long later = System.currentTimeMillis() + 3_600_000;
        String log =
                "HSETEX h PXAT 5 FIELDS 3 kept 1 renewed 1 gone 1\nHPERSIST h FIELDS 1 kept\nHPEXPIREAT h "
                        + later
                        + " GT FIELDS 1 renewed\nHINCRBY h gone 1\nMSETEX 1 s v PXAT 5\nPERSIST s\n";

        load(file("a.aof", log)).assertSucceeded();

        assertThat(ask("HPEXPIRETIME h FIELDS 3 kept renewed gone"))
                .isEqualTo("[-1, " + later + ", -2]");
        assertThat(ask("GET s")).isEqualTo("v");
    }

    /** The preamble has the index "old" with the numeric field "n" and the alias "current". */
    @Test
    void searchIndexesComeFromThePreambleAndFromTheCommands() throws IOException {
        Path file = dir.resolve("appendonly.aof");
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write("REDIS0004".getBytes(StandardCharsets.US_ASCII));
            out.write(HexFormat.of()
                    .parseHex("f7817edfe29dd7b1d017" + "02010201" + "05046f6c6400" + "0240730201"
                            + "05026e000200020202000200" + "050548415348000201050100"
                            + "0200020002000200"
                            + "04000000000000f03f0200" + "0200" + "0201050863757272656e7400"
                            + "00ff"));
            for (String command : List.of(
                    "HSET doc:1 n 5 color red",
                    "FT._CREATEIFNX old SCHEMA other TAG",
                    "_FT._ALTERIFNX old SCHEMA ADD color TAG",
                    "_FT._ALTERIFNX old SCHEMA ADD color TAG",
                    "_FT._CREATEIFNX new SCHEMA color TAG",
                    "_FT._ALIASADDIFNX next new",
                    "_FT.ALIASUPDATE later new",
                    "_FT._ALIASDELIFX later",
                    "_FT._ALIASDELIFX later",
                    "FT._CREATEIFNX gone SCHEMA color TAG",
                    "_FT._DROPINDEXIFX gone _FORCEKEEPDOCS",
                    "FT._DROPIFX gone KEEPDOCS",
                    "FT._CREATEIFNX shapes SCHEMA outline GEOSHAPE")) {
                out.write(RespWire.command(List.of(command.split(" ", -1)))
                        .getBytes(StandardCharsets.US_ASCII));
            }
        }

        Tool.Result loaded = load(file.toString());

        assertThat(loaded.exitCode()).isEqualTo(4);
        assertThat(loaded.err().lines())
                .filteredOn(line -> line.contains("cannot take"))
                .singleElement()
                .asString()
                .contains("FT.CREATE shapes", "GEOSHAPE");
        assertThat(ask("FT._LIST")).isEqualTo("[old, new]");
        assertThat(ask("FT.SEARCH current @n:[5,5]@color:{red} NOCONTENT")).isEqualTo("[1, doc:1]");
        assertThat(ask("FT.SEARCH next @color:{red} NOCONTENT")).isEqualTo("[1, doc:1]");
    }

    @Test
    void commandsAfterAPreambleRenewItsExpiredKeys() throws IOException {
        Path file = dir.resolve("appendonly.aof");
        try (OutputStream out = Files.newOutputStream(file)) {
            // Version 4 has no checksum. The string "k" expires 1 ms after 1970.
            out.write("REDIS0004\u00fe\0\u00fc\1\0\0\0\0\0\0\0\0\1k\1v\u00ff"
                    .getBytes(StandardCharsets.ISO_8859_1));
            out.write(RespWire.command(List.of("PERSIST", "k"))
                    .getBytes(StandardCharsets.ISO_8859_1));
        }

        assertRefused(load(file.toString(), "--format=rdb"), "--format=aof", "nothing is written");
        load(file.toString()).assertSucceeded();

        assertThat(ask("GET k")).isEqualTo("v");
    }

    @Test
    void aFilterIsRebuiltFromItsCommands() throws IOException {
        load(file("a.aof", "BF.RESERVE f 0.001 2\nBF.MADD f a b c\n")).assertSucceeded();

        assertThat(ask("BF.MEXISTS f a c d")).isEqualTo("[1, 1, 0]");
    }

    @Test
    void anAddThatAFullFilterHasRefusedIsNoError() throws IOException {
        load(file("a.aof", "BF.RESERVE f 0.001 1 NONSCALING\nBF.ADD f a\nBF.ADD f b\n"))
                .assertSucceeded();

        assertThat(ask("BF.MEXISTS f a b")).isEqualTo("[1, 0]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BF.INSERT f SEED s ITEMS a",
                "BF.INSERT f CAP 1000 ITEMS a",
                "BF.INSERT f NONSCALING ITEMS a",
                "BF.INSERT f CAPACITY 5 EXPANSION 0 ITEMS a",
                "RESTORE f 0 \"\\x07\\x81\\x30\\x16\\xe5\\xa2\\x89\\xbe\\xf8\\x03\\x00version+crc\""
            })
    void noPartOfAFilterThatIsLeftOutIsCreated(String creation) throws IOException {
        Tool.Result loaded = load(file("a.aof", creation + "\nBF.ADD f b\n"), "--partial");

        loaded.assertSucceeded();
        assertThat(loaded.err()).contains("BF.ADD f: it may belong to a Bloom filter");
        assertThat(ask("DBSIZE")).isEqualTo("0");
    }

    @Test
    void aNumberThatLosesDigitsNeedsPartial() throws IOException {
        String log =
                file("a.aof", "JSON.SET exact $ 19.90\nJSON.SET id $ 12345678901234567890123\n");

        assertRefused(load(log), "a number in id: 12345678901234567890123", "nothing is written");
        assertThat(load(log, "--partial").assertSucceeded().err())
                .doesNotContain("exact")
                .containsOnlyOnce("a number in id");
        assertRefused(load(log, "--partial"), "has keys already");
    }

    @Test
    void aManifestLoadsAllPartsOnceAndOnePartIsRefused() throws IOException {
        RealRedis redis = redis(REDIS_7, "--appendonly yes");
        call(redis.port(), "SET n 100", "BGREWRITEAOF");
        awaitInfo(redis, "aof_rewrite_in_progress:0");
        call(redis.port(), "INCR n", "EVAL for\ti=1,5000\tdo\tredis.call('rpush','list',i)end 0");
        String prefix = redis.dir().resolve("appendonlydir/appendonly.aof").toString();

        assertRefused(load(prefix + ".2.incr.aof"), "only a part", "name its directory");
        assertRefused(load(prefix + ".2.base.rdb"), "only a part", "--format=rdb");
        load(prefix + ".manifest").assertSucceeded();
        assertRefused(load(prefix + ".manifest"), "has keys already", "nothing is written");

        assertThat(ask("GET n")).isEqualTo("101");
        assertThat(ask("LLEN list")).isEqualTo("5000");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MULTI\nSET half 1\n",
                "MULTI\nSET half 1\n*1\r\n$4\r\nEX",
                "*3\r\n$3\r\nSET\r\n"
            })
    void aTruncatedLogIsLoadedOnlyOnRequestAndWithoutHalfATransaction(String tail)
            throws IOException {
        String file = file("a.aof", "MULTI\nSET whole 1\nEXEC\n" + tail);

        assertRefused(load(file), "ends in the middle", "--partial", "nothing is written");
        assertThat(ask("DBSIZE")).isEqualTo("0");
        load(file, "--partial").assertSucceeded();

        assertThat(ask("KEYS *")).isEqualTo("[whole]");
    }

    @ParameterizedTest
    @CsvSource({
        "FLUSHALL, would delete data from elsewhere",
        "TS.ADD series 1 1, TS.ADD series: unknown command",
        "BF.INSERT filter SEED s ITEMS a, filter: the Bloom filters of Valkey cannot be copied",
        "SELECT x, names no database",
        "BLPOP list 0, it waits",
        "*0, command 2: a command is empty"
    })
    void aCommandThatCannotBeAppliedIsFoundBeforeAnythingIsWritten(String command, String message)
            throws IOException {
        ask("SET other 1");

        assertRefused(
                load(file("a.aof", "SET first 1\n" + command + "\r\n")),
                message,
                "nothing is written");

        assertThat(ask("KEYS *")).isEqualTo("[other]");
    }

    @ParameterizedTest
    @CsvSource({
        "file missing seq 2 type i, there is no such file",
        "file ../outside seq 2 type i, is not of the form",
        "file base seq 2 type b, several base files"
    })
    void aDamagedManifestIsRefused(String line, String message) throws IOException {
        file("base", "SET first 1\n");
        file("a.aof.manifest", "file base seq 1 type b\n" + line + "\n");

        assertRefused(load(dir.toString()), message, "nothing is written");

        assertThat(ask("DBSIZE")).isEqualTo("0");
    }

    @Test
    void aLogFlushesOnlyItsOwnLibraries() throws IOException {
        ask("FUNCTION FLUSH");
        String log = file(
                "a.aof",
                "FUNCTION FLUSH\nFUNCTION LOAD \"#!lua name=own\\nredis.register_function('own', function() end)\"\n");

        load(log).assertSucceeded();

        assertRefused(load(log), "would delete data from elsewhere");
        assertThat(ask("FUNCTION DELETE own")).isEqualTo("OK");
    }

    @Test
    void theDatabaseOptionReplacesDatabase0OfASingleFile() throws IOException {
        load(file("a.aof", "SELECT 0\nSET k v\n"), "--database=3").assertSucceeded();

        assertThat(ask("DBSIZE")).isEqualTo("0");
        assertThat(ask("SELECT 3", "GET k")).isEqualTo("v");
    }

    @Test
    void aLogCanComeFromAPipe() {
        String log = "SET k v" + PAST + "PERSIST k\nEVAL \"redis.call('append','k','w')\" 0\n";

        Tool.kv(dir, node.address(), log, "load", "-", "--format=aof").assertSucceeded();

        assertThat(ask("GET k")).isEqualTo("vw");
    }
}
