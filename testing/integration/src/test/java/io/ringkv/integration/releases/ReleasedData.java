package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What {@code released/capture.sh} has written to the data directories and the backup of a release. */
final class ReleasedData {
    /** The keys of database 0 that {@link #assertHasStrings} checks, apart from the numbered ones. */
    static final int OTHER_STRINGS = 8;

    /** The keys of database 0 that {@link #assertHasCollections} checks. */
    static final int SMALL_COLLECTIONS = 7;

    /** Documents that later releases refuse or delete. */
    private static final List<String> ONLY_IN_0_4_0 = List.of("cut", "emptied");

    private static final int NUMBERED_KEYS = 300;
    private static final int ELEMENTS = 2_000;
    private static final String OK = "+OK\r\n";
    private static final String NIL = "$-1\r\n";

    private ReleasedData() {}

    /** Checks what releases since 0.2.0 have. Afterwards the connection is logged in as a restricted user. */
    static void assertHasStrings(RespWire wire, int otherKeys) throws IOException {
        for (int database : List.of(15, 1, 0)) {
            assertThat(wire.call("SELECT", "" + database)).isEqualTo(OK);
            for (int i = 0; i < NUMBERED_KEYS; i++) {
                String value = "value-" + database + "-" + i + (i % 10 == 1 ? "-more" : "");
                assertThat(wire.call("GET", "key-" + i)).isEqualTo(i % 10 == 0 ? NIL : bulk(value));
            }
            int keys = NUMBERED_KEYS / 10 * 9 + (database == 0 ? otherKeys : 0);
            assertThat(wire.call("DBSIZE")).isEqualTo(":" + keys + "\r\n");
        }
        assertThat(wire.call("GET", "\0\u00ff\n \r")).isEqualTo(bulk("\1\0\u00ff\n\u00fe\r"));
        assertThat(wire.call("GET", "empty")).isEqualTo(bulk(""));
        assertThat(wire.call("GET", "large")).isEqualTo(bulk("\0".repeat(999_999) + "x"));
        assertThat(wire.call("INCR", "counter")).isEqualTo(":43\r\n");
        assertThat(wire.call("EXPIRETIME", "expires-in-2200")).isEqualTo(":7258118400\r\n");
        assertThat(wire.call("GET", "expired")).isEqualTo(NIL);
        assertThat(wire.call("MGET", "{cart}owner", "{cart}items", "scripted"))
                .isEqualTo("*3\r\n" + bulk("alice") + bulk("1") + bulk("by a script"));

        assertThat(wire.call("AUTH", "app", "wrong")).startsWith("-WRONGPASS");
        assertThat(wire.call("AUTH", "app", "secret")).isEqualTo(OK);
        assertThat(wire.call("GET", "key-2")).isEqualTo(bulk("value-0-2"));
        assertThat(wire.call("GET", "counter")).startsWith("-NOPERM");
        assertThat(wire.call("DEL", "key-2")).startsWith("-NOPERM");
        assertThat(wire.call("INFO", "server")).as("needed no rule").contains("redis_version");
    }

    /** Checks what releases since 0.3.0 have. */
    static void assertHasCollections(RespWire wire) throws IOException {
        assertThat(wire.call("SELECT", "2")).isEqualTo(OK);
        assertThat(wire.call("DBSIZE")).isEqualTo(":5\r\n");
        assertThat(wire.call("LRANGE", "list", "0", "-1"))
                .isEqualTo(RespWire.command(elements(i -> Stream.of("element-" + i))));
        assertThat(wire.call("ZRANGE", "zset", "0", "-1", "WITHSCORES"))
                .isEqualTo(RespWire.command(elements(i -> Stream.of("member-" + i, i + ".5"))));
        assertThat(wire.call("ZRANK", "zset", "member-1001")).isEqualTo(":900\r\n");
        assertThat(wire.call("EXPIRETIME", "zset")).isEqualTo(":7258118400\r\n");
        assertThat(strings(wire.call("SMEMBERS", "set")))
                .hasSameElementsAs(elements(i -> Stream.of("member-" + i)));
        assertThat(wire.call("HLEN", "hash")).isEqualTo(":1800\r\n");
        assertThat(wire.call(Stream.concat(
                                Stream.of("HMGET", "hash"),
                                elements(i -> Stream.of("field-" + i)).stream())
                        .toList()))
                .isEqualTo(RespWire.command(elements(i -> Stream.of("value-" + i))));
        assertThat(strings(wire.call("XRANGE", "stream", "-", "+")))
                .isEqualTo(elements(i -> Stream.of((i + 1) + "-0", "number", "" + i)));
        assertThat(strings(wire.call("XPENDING", "stream", "workers")))
                .containsExactly("3-0", "4-0", "ann", "2");
        assertThat(strings(wire.call(
                        "XREADGROUP",
                        "GROUP",
                        "workers",
                        "bob",
                        "COUNT",
                        "1",
                        "STREAMS",
                        "stream",
                        ">")))
                .containsExactly("stream", "5-0", "number", "4");

        assertThat(wire.call("SELECT", "0")).isEqualTo(OK);
        assertThat(strings(wire.call("HGETALL", "cart")))
                .containsExactly("apples", "4", "pears", "2");
        assertThat(strings(wire.call("SMEMBERS", "tags"))).containsExactly("red");
        assertThat(strings(wire.call("ZRANGE", "scores", "0", "-1", "WITHSCORES")))
                .containsExactly("low", "-inf", "high", "1.25");
        assertThat(wire.call("PFCOUNT", "visitors")).isEqualTo(":3\r\n");
        assertThat(wire.call("GEOHASH", "places", "zurich")).contains("u0qjd");
        assertThat(strings(wire.call("LRANGE", "waiting", "0", "-1"))).containsExactly("second");
        assertThat(strings(wire.call("LRANGE", "working", "0", "-1"))).containsExactly("first");
        assertThat(wire.call("FCALL", "apples", "1", "cart")).isEqualTo(bulk("4"));

        assertThat(wire.call("AUTH", "worker", "secret")).isEqualTo(OK);
        assertThat(wire.call("HGET", "cart", "pears")).isEqualTo(bulk("2"));
        assertThat(wire.call("HDEL", "cart", "pears")).startsWith("-NOPERM");
        assertThat(wire.call("PUBLISH", "jobs:mail", "m")).isEqualTo(":0\r\n");
        assertThat(wire.call("PUBLISH", "other", "m")).startsWith("-NOPERM");
        assertThat(wire.call("RESET")).isEqualTo("+RESET\r\n");
    }

    /** Checks what releases since 0.4.0 have. */
    static void assertHasValuesOfRedis8(RespWire wire) throws IOException {
        assertThat(wire.call("SELECT", "4")).isEqualTo(OK);
        assertThat(strings(wire.call("KEYS", "*"))).containsExactly("after-the-flush");

        assertThat(wire.call("SELECT", "3")).isEqualTo(OK);
        assertThat(strings(wire.call("KEYS", "*")))
                .filteredOn(key -> !ONLY_IN_0_4_0.contains(key))
                .containsExactlyInAnyOrder("", "seen", "sessions", "tokens", "order", "sparse");
        assertThat(wire.call("GET", "")).isEqualTo(bulk("of the empty key"));
        assertThat(wire.call("BITPOS", "sparse", "1")).isEqualTo(":80000000\r\n");

        assertThat(wire.call("HLEN", "sessions")).isEqualTo(":1999\r\n");
        assertThat(wire.call(
                        "HEXPIRETIME sessions FIELDS 5 session-6 session-7 session-8 session-9 session-1999"
                                .split(" ")))
                .isEqualTo("*5\r\n:-1\r\n:7258118400\r\n:-2\r\n:7258118401\r\n:7258118400\r\n");
        assertThat(wire.call("HEXPIRETIME", "tokens", "FIELDS", "2", "kept", "lasting"))
                .isEqualTo("*2\r\n:7258118400\r\n:-1\r\n");

        assertThat(wire.call("JSON.GET", "order"))
                .isEqualTo(bulk("{\"id\":7,\"items\":[{\"name\":\"tea\",\"price\":4.5},"
                        + "{\"name\":\"pot\",\"price\":25}],\"note\":null}"));

        Stream<String> items = IntStream.rangeClosed(1, 500).mapToObj(i -> "item-" + i);
        assertThat(wire.call(Stream.concat(Stream.of("BF.MEXISTS", "seen", "added-later"), items)
                        .toList()))
                .isEqualTo("*501\r\n" + ":1\r\n".repeat(501));
        assertThat(wire.call("BF.EXISTS", "seen", "never-added")).isEqualTo(":0\r\n");
        assertThat(wire.call("BF.INFO", "seen", "FILTERS")).endsWith(":3\r\n");

        assertThat(wire.call("AUTH", "tenant", "secret")).isEqualTo(OK);
        assertThat(wire.call("HGET", "tokens", "kept")).isEqualTo(bulk("a"));
        assertThat(wire.call("SELECT", "4")).startsWith("-NOPERM");
        assertThat(wire.call("RESET")).isEqualTo("+RESET\r\n");
    }

    /** Checks what releases since 0.5.0 have. */
    static void assertHasIndexesAndPagedDocuments(RespWire wire) throws IOException {
        assertThat(wire.call("SELECT", "5")).isEqualTo(OK);
        assertThat(wire.call("JSON.GET", "paged", "$[19999:20002]"))
                .isEqualTo(bulk("[19999,-1,20001]"));
        assertThat(wire.call("JSON.ARRLEN", "paged", ".")).isEqualTo(":30000\r\n");

        assertThat(wire.call("SELECT", "0")).isEqualTo(OK);
        Await.until(
                "the index has both documents",
                Tool.TIMEOUT,
                () -> wire.call("FT.SEARCH", "drinks", "leaves", "NOCONTENT").contains(":2\r\n"));
        assertThat(strings(wire.call("FT.SEARCH", "teas", "@kind:{green}", "NOCONTENT")))
                .containsExactly("tea:1");
        assertThat(strings(wire.call(
                        "FT.SEARCH",
                        "teas",
                        "*=>[KNN 1 @taste $v]",
                        "PARAMS",
                        "2",
                        "v",
                        "BBBB",
                        "NOCONTENT",
                        "DIALECT",
                        "2")))
                .containsExactly("tea:2");

        assertThat(wire.call("AUTH", "auditor", "secret")).isEqualTo(OK);
        assertThat(wire.call("GET", "counter")).startsWith("-NOPERM");
        assertThat(wire.call("RESET")).isEqualTo("+RESET\r\n");
        assertThat(wire.call("ACL", "DRYRUN", "auditor", "INCR", "counter")).isEqualTo(OK);
    }

    /** Checks the tickets that transactions issued until the nodes were killed. */
    static void assertHasTickets(RespWire wire, Path dir) throws IOException {
        int issued = Integer.parseInt(strings(wire.call("GET", "issued")).get(0));
        assertThat(issued).isGreaterThanOrEqualTo(lastAcknowledged(dir, "ticket"));
        assertThat(strings(wire.call("ZRANGE", "tickets", "0", "-1")))
                .isEqualTo(IntStream.rangeClosed(1, issued)
                        .mapToObj(i -> "ticket-" + i)
                        .toList());
    }

    static int lastAcknowledged(Path dir, String what) throws IOException {
        return Integer.parseInt(
                Files.readString(dir.resolve("last-acknowledged-" + what)).strip());
    }

    /** Release 0.4.0 accepted such a document. */
    static void assertHasHalfSurrogatePairs(RespWire wire, String key) throws IOException {
        assertThat(wire.call("JSON.GET", key))
                .isEqualTo(
                        bulk("{\"text\":\"a\\ud83d\",\"\\udc00\":\"\u00f0\u009f\u0098\u0080\"}"));
        assertThat(wire.call("JSON.GET", key, "$.text")).isEqualTo(bulk("[\"a\\ud83d\"]"));
    }

    /** Returns the strings of each element of a large collection. Every tenth element was deleted. */
    private static List<String> elements(IntFunction<Stream<String>> strings) {
        return IntStream.range(0, ELEMENTS)
                .filter(i -> i % 10 != 0)
                .boxed()
                .flatMap(strings::apply)
                .toList();
    }

    /** Returns the strings of a reply in order, at any depth. None of them looks like a header. */
    static List<String> strings(String reply) {
        return reply.lines().filter(line -> !line.matches("[*$:].*")).toList();
    }

    static String bulk(String value) {
        return "$" + value.length() + "\r\n" + value + "\r\n";
    }
}
