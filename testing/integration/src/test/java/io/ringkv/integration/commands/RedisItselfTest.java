package io.ringkv.integration.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RespTable;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the cluster with a real redis-server: the reply table matches Redis, and random commands get the same
 * replies from both.
 */
@Tag("process")
@Tag("machine")
@Tag("full")
class RedisItselfTest extends SharedClusterTestBase {
    private static final int COMMANDS = 3_000;
    private static final Pattern NUMBER = Pattern.compile(":([1-9][0-9]*)\r\n");

    private static final String[] NAMES = {
        "GET",
        "SET",
        "SET",
        "SET",
        "SETNX",
        "SETEX",
        "PSETEX",
        "GETSET",
        "GETDEL",
        "GETEX",
        "GETEX",
        "MGET",
        "MSET",
        "STRLEN",
        "GETRANGE",
        "SUBSTR",
        "APPEND",
        "SETRANGE",
        "INCR",
        "DECR",
        "INCRBY",
        "DECRBY",
        "INCRBYFLOAT",
        "DEL",
        "UNLINK",
        "EXISTS",
        "TOUCH",
        "TYPE",
        "EXPIRE",
        "EXPIRE",
        "EXPIREAT",
        "PEXPIREAT",
        "PERSIST",
        "TTL",
        "EXPIRETIME",
        "PEXPIRETIME"
    };
    private static final Set<String> ONLY_KEY_ARGUMENTS =
            Set.of("MGET", "MSET", "DEL", "UNLINK", "EXISTS", "TOUCH");
    private static final Set<String> EXPIRING =
            Set.of("SET", "SETEX", "PSETEX", "GETEX", "EXPIRE", "EXPIREAT", "PEXPIREAT");
    private static final String[] KEYS = {"a", "b", "c"};
    private static final String[] VALUES = {
        "",
        "0",
        "1",
        "-1",
        "2",
        "-3",
        "7",
        "01",
        "1.5",
        "-0.1",
        "1e3",
        "10.6",
        "x",
        "some text",
        "9223372036854775807",
        "-9223372036854775808",
        "99999999999",
        "5000",
        "two\r\nlines"
    };
    private static final String[] OPTIONS = {
        "NX", "xx", "GT", "lt", "GET", "KEEPTTL", "PERSIST", "EX", "PX", "EXAT", "PXAT", "FOO"
    };

    private static RealRedis redis;

    @BeforeAll
    static void startRedis() throws IOException {
        redis = new RealRedis();
    }

    @AfterAll
    static void endRedis() throws IOException {
        redis.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void theTableHasWhatRedisAnswers(int version) throws IOException {
        RespTable.check(redis.port(), "commands|collections|databases|upgraded", version);
        RespTable.check(redis.port(), "functions", version);
    }

    @Test
    void theTableHasWhatRedisAnswersToBrokenRequests() throws IOException {
        RespTable.checkBytes(redis.port(), "bytes");
        RespTable.checkBytes(redis.port(), "inline");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void randomCommandsGetTheSameAnswers(long seed) throws IOException {

        SplittableRandom random = new SplittableRandom(seed);
        List<String> mismatches = new ArrayList<>();
        try (RespWire ringKv = new RespWire(node.port());
                RespWire reference = new RespWire(redis.port())) {
            assertThat(ringKv.call("DEL", "a", "b", "c")).startsWith(":");
            reference.call("DEL", "a", "b", "c");
            for (int i = 0; i < COMMANDS; i++) {
                List<String> command = command(random, i);
                String answer = ringKv.call(command);
                String expected = reference.call(command);
                if (!answer.equals(expected) && !isNear(command.get(0), answer, expected)) {
                    mismatches.add(command + ": " + answer + " instead of " + expected);
                }
            }
        }
        assertThat(mismatches).isEmpty();
    }

    private static List<String> command(SplittableRandom random, int number) {
        List<String> words = new ArrayList<>();
        String name = one(random, NAMES);
        words.add(name);
        words.add(one(random, KEYS));
        for (int more = random.nextInt(5); more > 0; more--) {
            if (ONLY_KEY_ARGUMENTS.contains(name)) {
                words.add(one(random, KEYS));
            } else {
                boolean option = words.size() > 2 && random.nextInt(3) > 0;
                words.add(one(random, option ? OPTIONS : VALUES));
            }
        }
        if (EXPIRING.contains(name)) {
            // Nothing may expire between the two servers' replies, and all expiry times must
            // differ.
            String farFuture = Long.toString(9_000_000_000L + 1_000L * number);
            words.replaceAll(word -> word.matches("[1-9][0-9]{0,10}") ? farFuture : word);
        }
        return words;
    }

    private static String one(SplittableRandom random, String[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Time passes between the two commands, so replies that depend on the clock may differ slightly. */
    private static boolean isNear(String command, String one, String other) {
        Matcher first = NUMBER.matcher(one);
        Matcher second = NUMBER.matcher(other);
        long tolerance = command.equals("PEXPIRETIME") ? 60_000 : 60;
        return List.of("TTL", "EXPIRETIME", "PEXPIRETIME").contains(command)
                && first.matches()
                && second.matches()
                && Math.abs(Long.parseLong(first.group(1)) - Long.parseLong(second.group(1)))
                        < tolerance;
    }
}
