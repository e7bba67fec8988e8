package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ringkv.model.access.AclNames;
import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Denial;
import io.ringkv.model.access.User;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.command.ScriptExecutor;
import io.ringkv.redis.wire.RespCursor;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Invariants of every command in the table. A new command is covered automatically. */
class RedisCommandsTest {
    private static final List<String> ARGUMENTS = List.of(
            "a",
            "b",
            "text",
            "0",
            "1",
            "-1",
            "1.5",
            "2000000",
            "9223372036854775807",
            "-9223372036854775808",
            "ex",
            "px",
            "pxat",
            "nx",
            "xx",
            "gt",
            "get",
            "keepttl",
            "persist",
            "db",
            "replace",
            "samples");

    private final MapKeyStore keys = new MapKeyStore();
    private final CommandExecutor executor = new CommandExecutor(Limits.DEFAULT);

    static Stream<Command> all() {
        return RedisCommands.TABLE.withSubcommands();
    }

    static Stream<Command> dataCommands() {
        return all().filter(Command::isData);
    }

    private String run(String command) throws RespException {
        return new String(
                executor.execute(
                        RedisCommands.TABLE.parse(MapKeyStore.words(command)),
                        new Keyspace(keys),
                        false),
                StandardCharsets.ISO_8859_1);
    }

    @Test
    void every_command_is_found_documented_and_known_to_acl_rules() {
        assertThat(all()).allSatisfy(command -> {
            assertThat(RedisCommands.TABLE.named(command.name().toUpperCase(Locale.ROOT)))
                    .isSameAs(command);
            assertThat(command.summary()).matches("[A-Z].*\\.");
            assertThat(AclNames.isCommand(command.name())).as("%s", command).isTrue();
            assertThat(AclNames.CATEGORIES).containsAll(command.acl().categories());
            assertThat(command.isData() && command.keySpecs().isEmpty())
                    .as("%s has no key", command)
                    .isFalse();
        });
        assertThat(RedisCommands.has("config|get")).isFalse();
        assertThat(RedisCommands.TABLE.named("get|x")).isNull();
    }

    /** Transactions and scripts do not roll back, so a failing command must not have changed anything. */
    @ParameterizedTest
    @MethodSource("dataCommands")
    void a_command_changes_nothing_if_it_fails_or_only_reads(Command command) throws RespException {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 1_000; round++) {
            run("mset a 1 text x");
            StringBuilder line = new StringBuilder(command.title());
            int count = Math.abs(command.arity()) + (command.arity() < 0 ? random.nextInt(4) : 0);
            for (int i = command.title().split(" ").length; i < count; i++) {
                line.append(' ')
                        .append(ARGUMENTS.get(random.nextInt(i < 2 ? 3 : ARGUMENTS.size())));
            }
            int before = keys.changes();
            byte[] reply = run(line.toString()).getBytes(StandardCharsets.ISO_8859_1);
            RespCursor cursor = new RespCursor(reply);
            if (cursor.read().type() == RespValue.Type.ERROR || !command.has(Flag.WRITE)) {
                assertThat(keys.changes()).as("%s", line).isEqualTo(before);
            }
            assertThat(cursor.position()).as("%s writes one reply", line).isEqualTo(reply.length);
        }
    }

    @Test
    void times_are_rounded_to_the_nearest_second() throws RespException {
        run("set a v px 1500");
        assertThat(run("ttl a") + run("pttl a")).isEqualTo(":2\r\n:1500\r\n");
        run("pexpire a 1499");
        assertThat(run("expiretime a") + run("pexpiretime a"))
                .isEqualTo(":1700000001\r\n:1700000001499\r\n");
    }

    @Test
    void a_reply_above_the_limit_of_an_operation_is_an_error() throws RespException {
        run("setrange a 1000000 x");
        assertThat(run("mget" + " a".repeat(17)))
                .startsWith("-ERR the values are longer")
                .hasLineCount(1);
        assertThat(run("strlen a")).isEqualTo(":1000001\r\n");
    }

    @Test
    void a_script_needs_the_permission_for_the_command_that_it_calls()
            throws BadRuleException, RespException {
        List<String> reported = new ArrayList<>();
        ScriptExecutor.Node node = new ScriptExecutor.Node() {
            @Override
            public void onCall(int database, Args args) {
                reported.add("called " + args.name());
            }

            @Override
            public void onDenial(Denial denial) {
                reported.add("denied " + denial.name());
            }

            @Override
            public void onRejection(Command command, String error) {
                reported.add("rejected " + command.name());
            }

            @Override
            public byte[] query(Args args, boolean resp3) {
                throw new UnsupportedOperationException();
            }
        };
        ScriptExecutor script = new ScriptExecutor(
                RedisCommands.TABLE, executor, keys, false, User.forScript("~* +msetnx"), node);
        assertThat(script.call(MapKeyStore.words("MSETNX a 1 a 2"), false))
                .asString()
                .isEqualTo(":1\r\n");
        assertThat(script.call(MapKeyStore.words("MSET a 3"), false))
                .asString()
                .contains("can't run this command");
        assertThat(reported).containsExactly("called msetnx", "denied mset", "rejected mset");
        assertThat(run("get a")).isEqualTo("$1\r\n2\r\n");
    }

    @Test
    void command_reports_flags_keys_categories_and_arguments() throws RespException {
        assertThat(flattened(run("command info mset")))
                .startsWith(
                        "mset -3 write denyoom 1 -1 2 @string @write @slow request_policy:multi_shard")
                .endsWith("find_keys type range spec lastkey -1 keystep 2 limit 0");
        assertThat(flattened(run("command info eval")))
                .contains("movablekeys 0 0 0", "type keynum spec keynumidx 0 firstkey 1");
        assertThat(flattened(run("command getkeys eval s 2 a b c"))).isEqualTo("a b");
        assertThat(flattened(run("command docs copy")))
                .endsWith(
                        "name source type key name destination type key name database type string token DB flags optional"
                                + " name replace type pure-token token REPLACE flags optional");
        assertThat(RespValue.parse(run("command docs").getBytes(StandardCharsets.ISO_8859_1))
                        .elements())
                .hasSize(2 * RedisCommands.TABLE.commands().size());
    }

    private static String flattened(String reply) {
        return leaves(RespValue.parse(reply.getBytes(StandardCharsets.ISO_8859_1)))
                .collect(Collectors.joining(" "));
    }

    private static Stream<String> leaves(RespValue value) {
        return value.type() == RespValue.Type.ARRAY
                ? value.elements().stream().flatMap(RedisCommandsTest::leaves)
                : Stream.of(value.text());
    }

    @Test
    void a_damaged_command_or_reply_is_rejected_with_an_illegal_argument() {
        List<byte[]> keyList = MapKeyStore.words("a b");
        byte[] intact = new ScriptCall(false, keyList.get(0), keyList, keyList).encode();
        assertThat(ScriptCall.decode(intact).encode()).isEqualTo(intact);
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 20_000; round++) {
            byte[] damaged = Arrays.copyOf(intact, 1 + random.nextInt(intact.length + 2));
            damaged[random.nextInt(damaged.length)] =
                    (byte) "*$-%0129\r\nx".charAt(random.nextInt(11));
            for (Runnable parser : List.<Runnable>of(
                    () -> ScriptCall.decode(damaged), () -> RespValue.parse(damaged))) {
                Throwable thrown = catchThrowable(parser::run);
                assertThat(thrown == null || thrown instanceof IllegalArgumentException)
                        .as("%s", thrown)
                        .isTrue();
            }
        }
    }
}
