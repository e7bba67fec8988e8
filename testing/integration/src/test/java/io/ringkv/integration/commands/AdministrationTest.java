package io.ringkv.integration.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Settings and administrative commands, on a server with two shards. */
@Tag("process")
@Tag("full")
class AdministrationTest {
    private static final String OK = "+OK\r\n";

    @TempDir
    private static Path dir = Path.of("");

    private static RealServer server;

    private RespWire wire;

    @BeforeAll
    static void start() {
        int port = Tool.freePort();
        server = new RealServer(
                "s1", port, dir, List.of(Tool.KV, "server", "--port=" + port, "--shards=2"));
        server.start();
    }

    @AfterAll
    static void stop() {
        server.kill9();
    }

    @BeforeEach
    void connect() throws IOException {
        wire = Await.result(
                "the server listens",
                Tool.TIMEOUT,
                () -> new RespWire(server.port(), Tool.TIMEOUT));
        Await.until("the server serves", Tool.TIMEOUT, () -> call("DBSIZE").startsWith(":"));
    }

    @AfterEach
    void reset() throws IOException {
        call(
                "CONFIG SET maxmemory 0 maxmemory-policy noeviction timeout 0 maxclients 1000 slowlog-log-slower-than 10000");
        call("FLUSHALL");
        wire.close();
    }

    private String call(String line) throws IOException {
        return wire.call(line.split(" "));
    }

    private long info(String field) throws IOException {
        Matcher line =
                Pattern.compile("(?m)^" + field + ":(\\d+)").matcher(call("INFO everything"));
        assertThat(line.find()).as(field).isTrue();
        return Long.parseLong(line.group(1));
    }

    private Tool.Result kv(String... words) {
        return Tool.kv(dir, server.address(), "", words);
    }

    @Test
    void settings_change_together_or_not_at_all_and_survive_a_crash() throws IOException {
        assertThat(call("CONFIG SET slowlog-max-len 7 timeout x")).contains("'timeout'", "integer");
        assertThat(call("CONFIG GET slowlog-max-len")).contains("128");
        assertThat(call("CONFIG SET slowlog-max-len 7 hash-max-ziplist-value 1kb"))
                .isEqualTo(OK);
        kv("config", "set", "maxmemory-policy", "volatile-lfu").assertSucceeded();

        wire.close();
        server.kill9();
        server.start();
        connect();

        assertThat(call("CONFIG GET hash-max-listpack-value maxmemory-*"))
                .contains("1024", "volatile-lfu");
        assertThat(kv("config").assertSucceeded().out()).containsPattern("slowlog-max-len\\W+7");
        kv("config", "reset", "slowlog-max-len").assertSucceeded();
        assertThat(call("CONFIG GET slowlog-max-len")).contains("128");
    }

    @Test
    void parameters_without_effect_are_accepted_and_only_true_values_are_reported()
            throws IOException {
        assertThat(wire.call(
                        "CONFIG",
                        "SET",
                        "appendonly",
                        "no",
                        "save",
                        "900 1",
                        "tcp-keepalive",
                        "300",
                        "requirepass",
                        ""))
                .isEqualTo(OK);
        assertThat(call("CONFIG SET slowlog-max-len 100000 protected-mode yes")).isEqualTo(OK);

        assertThat(
                        call("CONFIG GET appendonly cluster-enabled slowlog-max-len tcp-keepalive requirepass")
                                .replaceAll("[*$]\\d+\r\n", ""))
                .isEqualTo(
                        "appendonly\r\nyes\r\ncluster-enabled\r\nno\r\nslowlog-max-len\r\n10000\r\n");
        assertThat(call("CONFIG SET slowlog-max-len 128")).isEqualTo(OK);
    }

    @ParameterizedTest
    @CsvSource({
        "dir /tmp, protected config",
        "logfile /tmp/log, protected config",
        "protected-mode no, --redis-protected-mode",
        "bind 0.0.0.0, --redis-host",
        "appendfsync often, malformed",
        "appendonly maybe, malformed",
        "requirepass x timeout 1, nothing was changed",
        "initial-load s1, Unknown option"
    })
    void a_parameter_that_cannot_be_applied_is_refused(String arguments, String advice)
            throws IOException {
        assertThat(call("CONFIG SET " + arguments)).startsWith("-ERR").contains(advice);
    }

    @Test
    void requirepass_needs_the_permission_to_change_users() throws IOException {
        assertThat(call("ACL SETUSER tuner on nopass +config")).isEqualTo(OK);
        try (RespWire tuner = new RespWire(server.port(), Tool.TIMEOUT)) {
            assertThat(tuner.call("AUTH", "tuner", "any")).isEqualTo(OK);

            assertThat(tuner.call("CONFIG", "SET", "requirepass", "x")).startsWith("-NOPERM");
        } finally {
            call("ACL DELUSER tuner");
        }
    }

    @Test
    void maxmemory_limits_the_sum_of_the_shards() throws IOException {
        call("CONFIG SET maxmemory 2mb maxmemory-policy allkeys-lfu");
        for (int i = 0; i < 600; i++) {
            assertThat(call("JSON.SET key" + i + " $ \"" + "x".repeat(10_000) + '"'))
                    .isEqualTo(OK);
        }
        Await.until("keys are evicted", Tool.TIMEOUT, () -> info("evicted_keys") > 380);
        assertThat(call("DBSIZE")).matches(":[12]\\d\\d\r\n");

        call("CONFIG SET maxmemory 100kb maxmemory-policy noeviction");
        Await.until(
                "writes are refused",
                Tool.TIMEOUT,
                () -> call("SET another value").startsWith("-OOM"));

        call("CONFIG RESETSTAT");
        assertThat(wire.call("EVAL", "return redis.pcall('set', KEYS[1], 1).err", "1", "another"))
                .startsWith("$")
                .contains("OOM");
        assertThat(wire.call("EVAL", "#!lua\nreturn 1", "1", "another")).startsWith("-OOM");
        assertThat(call("INFO commandstats errorstats"))
                .containsPattern("cmdstat_set:calls=0,.*rejected_calls=1")
                .containsPattern("cmdstat_eval:calls=2,.*failed_calls=1")
                .contains("errorstat_OOM:count=2");
        assertThat(wire.call("EVAL", "return redis.call('del', KEYS[1])", "1", "another"))
                .startsWith(":");
    }

    @Test
    void object_reports_the_use_of_a_key_without_counting_as_one() throws IOException {
        call("SET k v");
        assertThat(call("OBJECT FREQ k"))
                .startsWith("-ERR An LFU maxmemory policy is not selected");
        call("CLIENT NO-TOUCH ON");
        Await.until(
                "the key is idle",
                Tool.TIMEOUT,
                () -> call("GET k").contains("v") && !call("OBJECT IDLETIME k").equals(":0\r\n"));
        call("CLIENT NO-TOUCH OFF");
        call("CONFIG SET maxmemory-policy allkeys-lfu");
        Await.until(
                "reads raise the counter",
                Tool.TIMEOUT,
                () -> call("GET k").contains("v")
                        && call("OBJECT FREQ k").matches(":([7-9]|\\d\\d)\r\n"));

        // As redis-cli --hotkeys does.
        call("READONLY");
        assertThat(call("OBJECT FREQ k")).matches(":([6-9]|\\d\\d)\r\n");

        call("MULTI");
        call("OBJECT FREQ k");
        call("SET other v");
        assertThat(call("EXEC")).contains("send OBJECT FREQ by itself");
    }

    @Test
    void timeout_closes_idle_clients_but_not_subscribers_or_blocked_ones() throws IOException {
        try (RespWire subscriber = new RespWire(server.port(), Tool.TIMEOUT);
                RespWire blocked = new RespWire(server.port(), Tool.TIMEOUT)) {
            subscriber.call("SUBSCRIBE", "news");
            blocked.send(RespWire.command(List.of("BLPOP", "list", "0")));
            call("CONFIG SET timeout 1");
            assertThat(wire.readToEnd()).isEmpty();
            wire.close();
            connect();
            assertThat(info("total_blocking_keys")).isEqualTo(1);
            call("RPUSH list element");
            call("PUBLISH news message");
            assertThat(blocked.readReply()).contains("element");
            assertThat(subscriber.readReply()).contains("message");
        }
    }

    @Test
    void client_lines_have_the_fields_of_redis() throws IOException {
        try (RespWire other = new RespWire(server.port(), Tool.TIMEOUT)) {
            String id = other.call("CLIENT", "ID").substring(1).strip();
            other.call("AUTH", "nobody", "wrong");
            other.call("WATCH", "a", "b");
            other.call("MULTI");
            other.call("SET", "a", "1");

            String line = call("CLIENT LIST ID " + id);
            assertThat(line).contains(" flags=x ", " multi=1 watch=2 ");
            for (String field : "fd multi qbuf qbuf-free argv-mem multi-mem obl oll omem tot-mem"
                    .split(" ", -1)) {
                assertThat(List.of(line, call("CLIENT INFO"), call("ACL LOG 1")))
                        .allSatisfy(reply ->
                                assertThat(reply).containsPattern(" " + field + "=-?\\d+ "));
            }
        }
    }

    @Test
    void maxclients_refuses_further_connections() throws IOException {
        call("CONFIG SET maxclients 1");
        Await.until("a client is refused", Tool.TIMEOUT, () -> {
            try (RespWire another = new RespWire(server.port(), Tool.TIMEOUT)) {
                return another.call("PING").startsWith("-ERR max number of clients reached");
            }
        });
        assertThat(info("rejected_connections")).isPositive();
    }

    @Test
    void maxclients_above_what_the_node_can_take_is_refused() throws IOException {
        kv("config", "reset", "maxclients").assertSucceeded();
        long capacity = info("maxclients");

        assertThat(call("CONFIG SET maxclients " + (capacity + 1)))
                .startsWith("-ERR")
                .contains("can take at most " + capacity + " clients");
        assertThat(call("CONFIG SET maxclients " + capacity)).isEqualTo(OK);
    }

    @Test
    void a_pause_of_writes_lets_reads_through_and_ends_on_request() throws IOException {
        try (RespWire writer = new RespWire(server.port(), Tool.TIMEOUT)) {
            // Small replies make the connection form runs.
            for (int i = 0; i < 20; i++) {
                writer.call("EXISTS", "k");
            }
            assertThat(call("CLIENT PAUSE 600000 WRITE")).isEqualTo(OK);
            writer.send("EXISTS k\r\nSET k v\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(writer.readReply()).isEqualTo(":0\r\n");
            for (int i = 0; i < 200; i++) {
                assertThat(call("EXISTS k")).isEqualTo(":0\r\n");
            }
            assertThat(call("CLIENT UNPAUSE")).isEqualTo(OK);
            assertThat(writer.readReply()).isEqualTo(OK);
            call("CLIENT PAUSE 600000");
            assertThat(writer.call("AUTH", "nobody", "wrong")).startsWith("-WRONGPASS");
            call("CLIENT UNPAUSE");
            call("CLIENT PAUSE 50");
            assertThat(writer.call("EXISTS", "k")).isEqualTo(":1\r\n");
        }
    }

    @Test
    void the_slow_log_and_the_counters_can_be_reset() throws IOException {
        call("CONFIG SET slowlog-log-slower-than 0");
        Await.until(
                "a command is logged",
                Tool.TIMEOUT,
                () -> call("INCR logged").startsWith(":")
                        && call("SLOWLOG GET").contains("logged"));
        assertThat(call("INFO commandstats")).contains("cmdstat_incr:");
        assertThat(call("SLOWLOG RESET")).isEqualTo(OK);
        assertThat(call("CONFIG RESETSTAT")).isEqualTo(OK);
        assertThat(call("SLOWLOG GET")).doesNotContain("logged");
        assertThat(call("INFO commandstats")).doesNotContain("cmdstat_incr:");
    }

    /** Returns the commands of the slow log, the oldest first. */
    private List<String> slowCommands() throws IOException {
        List<String> commands = new ArrayList<>();
        RespValue.parse(call("SLOWLOG GET -1").getBytes(StandardCharsets.ISO_8859_1))
                .elements()
                .forEach(entry -> commands.add(
                        0,
                        entry.elements().get(3).elements().stream()
                                .map(RespValue::text)
                                .collect(Collectors.joining(" "))));
        return commands;
    }

    @Test
    void the_slow_log_and_the_counters_have_what_the_client_sent() throws IOException {
        call("CONFIG SET slowlog-log-slower-than 0 slowlog-max-len 128");
        call("CONFIG RESETSTAT");
        call("SLOWLOG RESET");

        for (String command : List.of(
                "KEYS zz*",
                "ZRANGE z 0 -1",
                "MGET a b c",
                "MULTI",
                "SET a 1",
                "INCR b",
                "EXEC",
                "AUTH nobody hunter2",
                "HELLO 2 AUTH nobody hunter2",
                "ACL SETUSER nobody >hunter2",
                "ACL DELUSER nobody",
                "CLIENT SETNAME me",
                "SET a " + "v".repeat(130),
                "SADD s" + " m".repeat(40))) {
            call(command);
        }

        assertThat(slowCommands())
                .containsExactly(
                        "SLOWLOG RESET",
                        "KEYS zz*",
                        "ZRANGE z 0 -1",
                        "MGET a b c",
                        "MULTI",
                        "SET a 1",
                        "INCR b",
                        "AUTH (redacted) (redacted)",
                        "HELLO" + " (redacted)".repeat(4),
                        "ACL SETUSER (redacted) (redacted)",
                        "ACL DELUSER nobody",
                        "CLIENT SETNAME me",
                        "SET a " + "v".repeat(128) + "... (2 more bytes)",
                        "SADD s" + " m".repeat(29) + " ... (11 more arguments)");
        assertThat(call("SLOWLOG GET 1")).endsWith("$2\r\nme\r\n");
        assertThat(call("INFO commandstats"))
                .contains(
                        "cmdstat_keys:calls=1,",
                        "cmdstat_mget:calls=1,",
                        "cmdstat_exec:calls=1,",
                        "cmdstat_incr:calls=1,",
                        "cmdstat_set:calls=2,")
                .containsPattern("cmdstat_auth:calls=1,.*failed_calls=1")
                .doesNotContain("cmdstat_scan", "cmdstat_batch", "cmdstat_get:");
    }

    @Test
    void new_commands_need_their_permissions_and_denials_are_logged() throws IOException {
        call("ACL SETUSER limited on >secret %W~out* %R~in* +@all -@bloom");
        try (RespWire limited = new RespWire(server.port(), Tool.TIMEOUT)) {
            limited.call("AUTH", "limited", "secret");
            for (String denied : List.of(
                    "BF.EXISTS in a",
                    "SET out v IFEQ guess",
                    "DELEX out IFNE guess",
                    "DELIFEQ out guess",
                    "DIGEST out",
                    "MSETEX 2 out v in v",
                    "JSON.SET out $[?(@==1)] 1",
                    "JSON.MGET in out $",
                    "HGETEX out FIELDS 1 f")) {
                assertThat(limited.call(denied.split(" "))).as(denied).startsWith("-NOPERM");
            }
            assertThat(limited.call("MSETEX", "1", "out", "in", "EX", "9")).isEqualTo(":1\r\n");
            assertThat(limited.call("EVAL", "redis.pcall('set', 'undeclared', 1) return 7", "0"))
                    .isEqualTo(":7\r\n");
        }
        assertThat(call("ACL LOG 1")).contains("lua", "undeclared");
        assertThat(call("INFO errorstats")).contains("errorstat_NOPERM:count=9");
        assertThat(call("ACL LOG")).contains("bf.exists", "limited", "toplevel");
        call("ACL LOG RESET");
        assertThat(call("ACL LOG")).isEqualTo("*0\r\n");
        call("ACL DELUSER limited");
    }

    @Test
    void a_script_above_the_threshold_makes_only_its_database_busy() throws IOException {
        call("CONFIG SET busy-reply-threshold 1");
        wire.call(
                "FUNCTION",
                "LOAD",
                "#!lua name=l\nredis.register_function('f', function() while true do redis.call('ping') end end)");
        try (RespWire caller = new RespWire(server.port(), Tool.TIMEOUT);
                RespWire other = new RespWire(server.port(), Tool.TIMEOUT)) {
            caller.call("SELECT", "3");
            other.call("SELECT", "3");
            caller.send(RespWire.command(List.of("FCALL", "f", "0")));
            Await.until(
                    "the database is busy",
                    Tool.TIMEOUT,
                    () -> other.call("PING").startsWith("-BUSY"));
            caller.send(RespWire.command(List.of("PING")));
            assertThat(call("SET k v")).isEqualTo(OK);
            assertThat(other.call("MULTI")).isEqualTo(OK);
            assertThat(other.call("SET", "k", "v")).startsWith("-BUSY");
            assertThat(other.call("EXEC")).startsWith("-EXECABORT");
            assertThat(other.call("FUNCTION", "STATS")).contains("duration_ms");
            assertThat(other.call("FUNCTION", "KILL")).isEqualTo(OK);
            assertThat(caller.readReply())
                    .startsWith("-ERR Script killed by user with FUNCTION KILL");
            assertThat(caller.readReply()).isEqualTo("+PONG\r\n");
            Await.until(
                    "the database serves",
                    Tool.TIMEOUT,
                    () -> other.call("EXISTS", "k").equals(":0\r\n"));
        }
        call("CONFIG SET busy-reply-threshold 0");
    }

    @Test
    void the_latency_monitor_records_commands_above_its_threshold() throws IOException {
        call("CONFIG SET latency-monitor-threshold 1");
        wire.call("EVAL", "local start = os.clock() repeat until os.clock() > start + 0.01", "0");
        Await.until(
                "the spike is recorded",
                Tool.TIMEOUT,
                () -> call("LATENCY LATEST").contains("command"));
        assertThat(call("LATENCY DOCTOR")).contains("latency spikes");
        call("CONFIG SET latency-monitor-threshold 0");
        assertThat(call("LATENCY RESET")).isEqualTo(":1\r\n");
        assertThat(call("LATENCY LATEST")).isEqualTo("*0\r\n");
    }

    @Test
    void monitoring_tools_find_the_modules_the_last_save_and_the_memory() throws IOException {
        long startedAt = server.process().info().startInstant().orElseThrow().getEpochSecond();

        assertThat(info("rdb_last_save_time"))
                .isBetween(startedAt - 1, info("server_time_usec") / 1_000_000);
        assertThat(call("LASTSAVE")).isEqualTo(":" + info("rdb_last_save_time") + "\r\n");
        assertThat(call("INFO"))
                .containsPattern("mem_fragmentation_ratio:\\d+\\.\\d\\d\r")
                .contains("module:name=ReJSON,ver=80400,", "module:name=bf,");
        assertThat(info("allocator_allocated")).isGreaterThan(1 << 20);
        assertThat(call("MODULE LIST")).startsWith("*3\r\n").contains("ReJSON", "bf", "search");
        assertThat(call("COMMAND LIST FILTERBY MODULE ReJSON"))
                .contains("json.get")
                .doesNotContain("bf.add");
    }

    @Test
    void inspection_commands_report_real_values() throws IOException {
        call("SET k v");
        assertThat(info("arch_bits")).isEqualTo(64);
        assertThat(info("process_id")).isEqualTo(server.process().pid());
        assertThat(info("used_memory_peak")).isGreaterThanOrEqualTo(1);
        assertThat(call("MEMORY STATS")).contains("keys.count\r\n:1\r\n");
        assertThat(call("LATENCY HISTOGRAM set")).contains("calls", "histogram_usec");
        assertThat(wire.call(
                        "EVAL", "local start = os.clock() repeat until os.clock() > start", "0"))
                .isEqualTo("$-1\r\n");
        call("SCRIPT FLUSH");
        String digest = call("SCRIPT LOAD return").split("\r\n", -1)[1];
        assertThat(info("number_of_cached_scripts")).isEqualTo(1);
        assertThat(call("SCRIPT SHOW " + digest)).isEqualTo("$6\r\nreturn\r\n");
        assertThat(call("WAITAOF 1 0 0")).isEqualTo("*2\r\n:1\r\n:0\r\n");
        assertThat(call("COMMAND LIST FILTERBY PATTERN hgete*"))
                .isEqualTo("*1\r\n$6\r\nhgetex\r\n");
    }
}
