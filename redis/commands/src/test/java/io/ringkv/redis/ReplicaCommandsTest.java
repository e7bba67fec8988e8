package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.collection.CollectionDiff;
import io.ringkv.redis.rdb.RdbTarget;
import io.ringkv.redis.rdb.ReplicaCommands;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.Steps;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes a key, sends the difference between its versions to a second server, and compares the two. */
class ReplicaCommandsTest {
    private static final byte[] KEY = {'k'};
    private static final int ELEMENTS = 2_000;

    /** N is a number below the size, BIG a larger one, TEXT a value of any length, and ID a recent stream id. */
    private static final Map<String, List<String>> CHANGES = Map.of(
            "RPUSH k N",
            List.of(
                    "LPUSH k TEXT N",
                    "RPUSH k TEXT",
                    "LPOP k 9",
                    "RPOP k",
                    "LSET k N TEXT",
                    "LINSERT k BEFORE N TEXT",
                    "LREM k 0 N",
                    "LTRIM k 3 -9"),
            "HSET k N TEXT",
            List.of(
                    "HSET k N TEXT",
                    "HDEL k N N",
                    "HPEXPIRE k BIG FIELDS 1 N",
                    "HPERSIST k FIELDS 1 N"),
            "SADD k N",
            List.of("SADD k BIG", "SREM k N N", "SPOP k 5"),
            "ZADD k N N",
            List.of("ZADD k N N", "ZINCRBY k 0.5 N", "ZREM k N", "ZREMRANGEBYRANK k 5 25"),
            "SETRANGE k BIG TEXT",
            List.of(
                    "SETBIT k BIG 1",
                    "SETBIT k BIG 0",
                    "SETRANGE k BIG TEXT",
                    "SETRANGE k BIG ZEROS",
                    "APPEND k TEXT"),
            "XADD k 0-* f TEXT",
            List.of(
                    "XADD k 0-* f TEXT",
                    "XADD k MAXLEN 900 0-* f N",
                    "XDEL k ID",
                    "XGROUP CREATE k GROUP ID",
                    "XREADGROUP GROUP GROUP CONSUMER COUNT 9 STREAMS k >",
                    "XREADGROUP GROUP GROUP CONSUMER COUNT 90 STREAMS k >",
                    "XACK k GROUP ID ID ID",
                    "XCLAIM k GROUP CONSUMER 0 ID",
                    "XGROUP DELCONSUMER k GROUP CONSUMER",
                    "XGROUP DESTROY k g0"));

    private final MapServer source = new MapServer();
    private final MapServer replica = new MapServer();
    private final SplittableRandom random = new SplittableRandom(7);
    private Map<PageId, byte[]> sentPages = Map.of();
    private @Nullable Row sentRow;
    private long added;

    static Stream<String> types() {
        return CHANGES.keySet().stream().sorted();
    }

    private void run(String template) {
        added += template.startsWith("XADD") ? 1 : 0;
        source.run(Stream.of(template.split(" ")).map(this::word).collect(Collectors.joining(" ")));
    }

    private String word(String word) {
        return switch (word) {
            case "N" -> "" + random.nextInt(ELEMENTS);
            case "BIG" -> "" + random.nextInt(1, 400_000);
            case "TEXT" ->
                "t".repeat(random.nextInt(random.nextInt(20) == 0 ? 1_500 : 30))
                        + random.nextInt(9);
            case "ZEROS" -> "\0".repeat(5_000);
            case "ID" -> "0-" + Math.max(1, added - random.nextInt(60));
            case "GROUP" -> "g" + random.nextInt(2);
            case "CONSUMER" -> "c" + random.nextInt(3);
            default -> word;
        };
    }

    private void fill(String template, int count) {
        source.run("DEL k");
        added = 0;
        IntStream.range(0, count).forEach(i -> run(template));
    }

    private void change(String type) {
        List<String> templates = Objects.requireNonNull(CHANGES.get(type));
        run(templates.get(random.nextInt(templates.size())));
    }

    private static CollectionDiff.Stored stored(Row row, Map<PageId, byte[]> pages) {
        return new CollectionDiff.Stored(
                row, id -> new Page(Objects.requireNonNull(pages.get(id))));
    }

    /** Brings the replica up to date, and returns the bytes sent. */
    private long send(RdbTarget target) {
        long[] bytes = {0};
        ReplicaCommands commands = new ReplicaCommands(target, "marker", command -> {
            bytes[0] += RespArray.length(command);
            execute(command);
        });
        Map<PageId, byte[]> oldPages = sentPages;
        Map<PageId, byte[]> pages = source.keys.snapshot();
        Row row = source.keys.find(KEY);
        Steps steps = row == null
                ? Steps.once(() -> commands.delete(KEY))
                : commands.update(
                        KEY,
                        sentRow == null ? null : stored(sentRow, oldPages),
                        stored(row, pages),
                        id -> Arrays.equals(pages.get(id), oldPages.get(id)));
        while (steps.step()) {
            assertThat(bytes[0]).isLessThan(10 << 20);
        }
        sentRow = row;
        sentPages = pages;
        return bytes[0];
    }

    private void execute(List<byte[]> command) {
        String name = CollectionPart.name(command);

        RespValue reply = replica.call(name, command.subList(1, command.size()).toArray());
        assertThat(reply.type())
                .as(() -> name + ": " + reply.text())
                .isNotEqualTo(RespValue.Type.ERROR);
    }

    private static List<String> content(MapServer server) {
        List<String> reads = switch (server.run("TYPE k")) {
            case "list" -> List.of("LRANGE k 0 -1");
            case "set" -> List.of("SORT_RO k ALPHA");
            case "zset" -> List.of("ZRANGE k 0 -1 WITHSCORES");
            case "string" -> List.of("GET k");
            case "hash" ->
                List.of(
                        "HGETALL k",
                        "HPEXPIRETIME k FIELDS " + ELEMENTS
                                + IntStream.range(0, ELEMENTS)
                                        .mapToObj(i -> " " + i)
                                        .collect(Collectors.joining()));
            default ->
                List.of(
                        "XRANGE k - +",
                        "XINFO GROUPS k",
                        "XPENDING k g0 - + 9999",
                        "XPENDING k g1 - + 9999");
        };
        return Stream.concat(reads.stream(), Stream.of("PEXPIRETIME k"))
                .map(server::run)
                .toList();
    }

    private void assertEqual(String when) {
        assertThat(content(replica).equals(content(source)))
                .as("the replica is equal %s", when)
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("types")
    void the_replica_is_equal_after_any_changes(String type) {
        fill(type, ELEMENTS);
        for (int round = 0; round < 60; round++) {
            switch (round % 20) {
                case 5 -> run("PEXPIRE k BIG");
                case 10 -> run("PERSIST k");
                case 19 -> fill(type, ELEMENTS + random.nextInt(-300, 300));
                default -> IntStream.range(0, 1 << random.nextInt(10)).forEach(i -> change(type));
            }
            send(RdbTarget.DEFAULT);
            assertEqual("after round " + round);
        }
    }

    @ParameterizedTest
    @MethodSource("types")
    void fifty_changes_take_fewer_bytes_than_the_whole_key(String type) {
        fill(type, 2 * ELEMENTS);
        long whole = send(RdbTarget.DEFAULT);

        long changes = 0;
        for (int i = 0; i < 50; i++) {
            change(type);
            changes += send(RdbTarget.DEFAULT);
        }

        assertThat(changes).isLessThan(whole);
        assertEqual("at the end");
    }

    @Test
    void a_pending_id_above_the_last_one_does_not_count_as_deleted() {
        Stream.of(
                        "XADD k 9-0 f v",
                        "XGROUP CREATE k g0 0",
                        "XREADGROUP GROUP g0 c STREAMS k >",
                        "XTRIM k MAXLEN 0",
                        "XSETID k 0-0")
                .forEach(source::run);

        for (int round = 0; round < 2; round++) {
            IntStream.range(0, 200).forEach(i -> run("XADD k 0-* f TEXT"));
            send(RdbTarget.DEFAULT);

            assertEqual("after round " + round);
            assertThat(replica.run("XINFO STREAM k")).contains("max-deleted-entry-id 0-0");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "JSON.SET k $ 1,           a JSON document",
        "BF.ADD k 1,               a Bloom filter",
        "HSETEX k EX 9 FIELDS 1 f v, a hash with expiring fields"
    })
    void a_key_that_the_target_could_not_load_is_refused(String command, String problem) {
        source.run(command);

        assertThatThrownBy(() -> send(RdbTarget.ofReplica("auto", "", false))).hasMessage(problem);
        assertThat(send(RdbTarget.DEFAULT)).isPositive();
    }
}
