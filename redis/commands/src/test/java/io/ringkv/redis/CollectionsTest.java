package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.User;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.CommandPermissions;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the comparison with Redis cannot show: the cost of commands, random choices, cursors, and lost pages. */
@Tag("thorough")
class CollectionsTest {
    private static final int SIZE = 60_000;

    private final MapKeyStore store = new MapKeyStore();
    private final CommandExecutor executor = new CommandExecutor(Limits.DEFAULT);

    private RespValue run(String command) throws RespException {
        return RespValue.parse(executor.execute(
                RedisCommands.TABLE.parse(MapKeyStore.words(command)), new Keyspace(store), false));
    }

    /** Runs a command with this many elements, in which # stands for their numbers. */
    private void fill(String command, String element, int count) throws RespException {
        run(command
                + IntStream.range(0, count)
                        .mapToObj(i -> " " + element.replace("#", Integer.toString(i)))
                        .collect(Collectors.joining()));
    }

    @ParameterizedTest
    @CsvSource({
        "HSET k, field:# value, 3, HSET k new v; HSET k field:7 v; HGET k field:9; HDEL k field:9; HRANDFIELD k",
        "SADD k, member:#, 3, SADD k new; SISMEMBER k member:5; SPOP k",
        "RPUSH k, element:#, 4, LPUSH k new; RPOP k; LINDEX k 30000; LRANGE k 30000 30009; LSET k 500 x",
        "RPUSH k, element:#, 14, LTRIM k 20000 40000",
        "ZADD k, # member:#, 9, ZADD k 5.5 new; ZADD k 9 member:50000; ZRANK k member:40000; ZRANGE k 30000 30009; ZCOUNT k 9 50000",
        "ZADD k, # member:#, 0, RENAME k other; EXPIRE other 100; DEL other"
    })
    void a_command_on_a_large_collection_touches_a_few_pages(
            String command, String element, int pagesMax, String commands) throws RespException {
        fill(command, element, SIZE);
        for (String each : commands.split("; ")) {
            int read = store.pagesRead();
            int written = store.pagesWritten();
            assertThat(run(each).firstError()).isNull();
            assertThat(store.pagesRead() - read).as(each).isLessThanOrEqualTo(pagesMax);
            assertThat(store.pagesWritten() - written).as(each).isLessThanOrEqualTo(pagesMax);
        }
    }

    @Test
    void setting_a_field_to_its_value_writes_no_page_but_counts_as_a_change() throws RespException {
        fill("HSET k", "field:# value", 1_000);
        int written = store.pagesWritten();
        Row head = store.find(MapKeyStore.words("k").get(0));

        assertThat(run("HSET k field:7 value").text()).isEqualTo("0");

        assertThat(store.pagesWritten()).isEqualTo(written);
        assertThat(store.find(MapKeyStore.words("k").get(0))).isNotSameAs(head);
    }

    /** The node moves a command off its event loop, or stops it, by the work that the command accounts for. */
    @ParameterizedTest
    @CsvSource({
        "SADD k #, SINTERCARD 100, k",
        "ZADD k 1 #, ZINTERCARD 100, k",
        "XADD k 1 f #; XGROUP CREATE k g 0, XCLAIM k g c 0, 1"
    })
    void the_work_on_large_elements_is_accounted_for(String setup, String command, String repeated)
            throws RespException {
        for (String each : setup.split("; ")) {
            run(each.replace("#", "x".repeat(100_000)));
        }
        long before = store.steps();
        fill(command, repeated, 100);
        assertThat(store.steps() - before).isGreaterThan(10_000);
    }

    @Test
    void an_intermediate_result_and_its_reply_share_one_limit() throws RespException {
        for (int i = 0; i < 20; i++) {
            run("SADD k " + "x".repeat(100_000) + i);
        }
        executor.executeInChunks(
                RedisCommands.TABLE.parse(MapKeyStore.words("SUNION k")), store, false);
        assertThat(store.memoryMax()).isGreaterThan(3_500_000);
    }

    @Test
    void stream_entries_and_names_are_bounded() throws RespException {
        assertThat(run("XADD k *" + (" f " + "x".repeat(1 << 20)).repeat(2)).text())
                .contains("too large");
        run("XGROUP CREATE k g 0 MKSTREAM");
        assertThat(run("XREADGROUP GROUP g " + "c".repeat(2_000) + " STREAMS k >")
                        .text())
                .contains("at most 1024 bytes");
    }

    @ParameterizedTest
    @CsvSource({
        "SUNIONSTORE r few many some, 5003",
        "SDIFFSTORE r many some, 3000",
        "SINTERSTORE r many some, 2000"
    })
    void a_large_stored_set_finds_each_of_its_members(String command, int size)
            throws RespException {
        fill("SADD many", "member:#", 5_000);
        fill("SADD some", "member:#", 2_000);
        run("SADD few a b c member:7");

        assertThat(run(command).text()).isEqualTo(Integer.toString(size));

        List<String> members =
                run("SMEMBERS r").elements().stream().map(RespValue::text).toList();
        assertThat(Set.copyOf(members)).hasSize(size);
        assertThat(run("SMISMEMBER r " + String.join(" ", members)).elements())
                .extracting(RespValue::text)
                .containsOnly("1");
    }

    @ParameterizedTest
    @CsvSource({"SINTERCARD 2 a b, 2500", "SINTERCARD 3 a b c, 1000", "SINTERCARD 2 a a, 5000"})
    void sets_of_similar_sizes_are_intersected_in_one_pass(String command, String size)
            throws RespException {
        fill("SADD a", "#", 5_000);
        fill("SADD b", "#0 #2 #4 #6 #8", 1_000);
        run("SREM b 00 02 04 06 08");
        run("SADD b 0 2 4 6 8");
        fill("SADD c", "#", 2_000);
        long before = store.steps();

        assertThat(run(command).text()).isEqualTo(size);
        assertThat(store.steps() - before).isLessThan(18_000);
    }

    @ParameterizedTest
    @CsvSource({"RPUSH k #", "LPUSH k #", "XADD k * field #"})
    void adding_a_long_element_does_not_rewrite_its_neighbour(String command) throws RespException {
        String add = command.replace("#", "x".repeat(5_000));
        run(add);
        run(add);
        int before = store.pagesWritten();

        run(add);

        assertThat(store.pagesWritten() - before).isOne();
    }

    @Test
    void a_list_and_a_hash_of_long_and_short_elements_agree_with_their_models()
            throws RespException {
        store.setLimits(new StringLimits(Limits.DEFAULT, 128));
        SplittableRandom random = new SplittableRandom(1);
        List<String> list = new ArrayList<>();
        Map<String, String> hash = new HashMap<>();
        for (int i = 0; i < 3_000; i++) {
            String value = i + "x".repeat(random.nextInt(random.nextBoolean() ? 10 : 300));
            boolean isLeft = random.nextBoolean();
            if (list.isEmpty() || random.nextBoolean()) {
                run((isLeft ? "LPUSH l " : "RPUSH l ") + value);
                list.add(isLeft ? 0 : list.size(), value);
            } else if (random.nextBoolean()) {
                int index = random.nextInt(list.size());
                run("LINSERT l BEFORE " + list.get(index) + " " + value);
                list.add(index, value);
            } else {
                assertThat(run(isLeft ? "LPOP l" : "RPOP l").text())
                        .isEqualTo(list.remove(isLeft ? 0 : list.size() - 1));
            }
            String field = "f" + random.nextInt(1_000);
            run(isLeft ? "HSET h " + field + " " + value : "HDEL h " + field);
            hash.compute(field, (any, old) -> isLeft ? value : null);
            if (i % 100 == 0) {
                // A copy has larger leaves.
                for (String key : List.of("l", "h")) {
                    run("COPY " + key + " copy");
                    run("RENAME copy " + key);
                }
            }
        }

        assertThat(run("LRANGE l 0 -1").elements()).map(RespValue::text).isEqualTo(list);
        assertThat(run("HKEYS h").elements())
                .map(RespValue::text)
                .containsExactlyInAnyOrderElementsOf(hash.keySet());
        assertThat(run("HMGET h " + String.join(" ", hash.keySet())).elements())
                .map(RespValue::text)
                .containsExactlyElementsOf(hash.values());
    }

    /** The largest union exceeds the buffer in which it is sorted. */
    @ParameterizedTest
    @ValueSource(ints = {5, 2_000, 30_000})
    void the_reply_of_a_union_has_what_would_be_stored(int size) throws RespException {
        fill("ZADD k", "# member:#", size);
        fill("ZADD other", "-1#.5 member:#", size / 2);
        run("ZUNIONSTORE stored 2 k other");

        List<String> stored = run("ZRANGE stored 0 -1 WITHSCORES").elements().stream()
                .map(RespValue::text)
                .toList();

        assertThat(run("ZUNION 2 k other WITHSCORES").elements())
                .map(RespValue::text)
                .hasSize(2 * size)
                .isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource({"COPY k r", "ZUNIONSTORE r 1 k"})
    void a_bulk_write_leaves_few_pages_which_are_split_only_when_they_grow(String command)
            throws RespException {
        fill("ZADD k", "# member:#", 20_000);
        int original = store.pages();

        run(command);
        int packed = store.pages() - original;
        assertThat(packed).isLessThan(original / 3);

        run("ZREM r member:7000");
        int afterRemoval = store.pages();
        assertThat(afterRemoval).isLessThanOrEqualTo(original + packed);

        run("ZADD r 7000 member:7000");
        assertThat(store.pages() - afterRemoval).isBetween(4, 8);
        assertThat(run("ZRANK r member:7001").text()).isEqualTo("7001");
    }

    @Test
    void a_queue_does_not_grow() throws RespException {
        fill("LPUSH queue", "job:#", 2_000);
        int pages = store.pages();
        for (int i = 0; i < 10_000; i++) {
            run("LPUSH queue job:" + i % 2_000);
            assertThat(run("RPOP queue").text()).isEqualTo("job:" + i % 2_000);
        }
        assertThat(store.pages()).isLessThanOrEqualTo(pages + 2);
        while (run("RPOP queue").type() != RespValue.Type.NIL) {
            assertThat(store.pages()).isLessThanOrEqualTo(pages + 2);
        }
        assertThat(store.pages()).isZero();
    }

    @Test
    void a_scan_returns_every_member_that_stays_exactly_once() throws RespException {
        fill("SADD k", "stays:#", 1_000);
        fill("SADD k", "goes:#", 1_000);
        List<String> found = new ArrayList<>();
        String cursor = "0";
        int calls = 0;
        do {
            List<RespValue> page =
                    run("SSCAN k " + cursor + " MATCH stays:* COUNT 20").elements();
            cursor = page.get(0).text();
            page.get(1).elements().forEach(member -> found.add(member.text()));
            fill("SREM k", "goes:" + calls + "#", 10);
            fill("SADD k", "comes:" + calls++ + ":#", 10);
        } while (!cursor.equals("0"));
        assertThat(calls).isGreaterThan(50);
        assertThat(Set.copyOf(found)).hasSize(1_000).hasSameSizeAs(found);
    }

    @Test
    void random_members_are_chosen_evenly() throws RespException {
        fill("SADD k", "a-longer-member:#", 400);
        Map<String, Long> counts = run("SRANDMEMBER k -40000").elements().stream()
                .collect(Collectors.groupingBy(RespValue::text, Collectors.counting()));
        assertThat(counts.values()).hasSize(400).allMatch(count -> count > 55 && count < 150);
        assertThat(run("SPOP k 150").elements())
                .extracting(RespValue::text)
                .hasSize(150)
                .doesNotHaveDuplicates();
        assertThat(run("SCARD k").text()).isEqualTo("250");
    }

    @Test
    void a_lost_page_fails_the_command_and_the_key_can_still_be_deleted() throws RespException {
        fill("RPUSH k", "element:#", 1_000);
        store.loseAllPages();
        assertThat(run("RPOP k").text()).startsWith("ERR a part of the collection is lost");
        assertThat(run("LLEN k").text()).isEqualTo("1000");
        assertThat(run("DEL k").text()).isEqualTo("1");
    }

    @Test
    void the_keys_of_pages_cannot_be_named() throws RespException {
        Args args = RedisCommands.TABLE.parse(
                List.of(MapKeyStore.words("DEL").get(0), new PageId(1, 1, 1).rowKey(store.slot())));
        assertThat(executor.execute(args, new Keyspace(store), false))
                .asString()
                .contains("are reserved");
    }

    @ParameterizedTest
    @CsvSource({
        "SORT own STORE own, true",
        "SORT own STORE own STORE other, false",
        "SORT own BY other*, false",
        "SORT_RO own GET *, false",
        "GEORADIUS own 0 0 1 m STOREDIST other, false",
        "ZUNIONSTORE own 2 own other, false",
        "BITOP OR own own other, false",
        "XREAD COUNT 1 STREAMS own other 0 0, false",
        "XINFO STREAM other, false"
    })
    void every_key_that_a_command_reaches_needs_permission(String command, boolean isAllowed)
            throws RespException, BadRuleException {
        Args args = RedisCommands.TABLE.parse(MapKeyStore.words(command));
        assertThat(CommandPermissions.denial(User.forScript("~own +@all"), args, 0) == null)
                .isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"COPY k c", "RENAME k c", "EXPIRE k 9", "DEL k", "SET k v"})
    void a_command_in_a_shared_keyspace_sees_the_collection_that_another_has_left_open(
            String command) throws RespException {
        MapServer alone = new MapServer();
        MapServer sharing = new MapServer();
        for (String line : List.of("RPUSH k a", "RPUSH k b", command)) {
            alone.run(line);
        }
        sharing.run("RPUSH k a");
        Keyspace keys = Keyspace.shared(sharing.keys);
        CommandExecutor executor = new CommandExecutor(Limits.DEFAULT);

        executor.beginOutput(false);
        for (String line : List.of("RPUSH k b", command)) {
            Args args = RedisCommands.TABLE.parse(MapKeyStore.words(line));
            assertThat(executor.tryAppend(args, keys, 1_000)).isTrue();
        }
        keys.flush();

        for (String probe : List.of("LRANGE k 0 -1", "LRANGE c 0 -1", "TTL k", "GET k")) {
            assertThat(sharing.run(probe)).isEqualTo(alone.run(probe));
        }
    }

    @Test
    void a_sorted_set_of_a_few_pages_is_one_row() {
        MapServer server = new MapServer();
        for (int i = 0; i < 128; i++) {
            server.run("ZADD k", i, "member" + i);
        }

        assertThat(server.keys.pages()).isZero();
        assertThat(server.run("ZREMRANGEBYRANK k 0 99")).isEqualTo("100");
        assertThat(server.run("ZMSCORE k member99 member100")).isEqualTo("(nil 100)");
    }
}
