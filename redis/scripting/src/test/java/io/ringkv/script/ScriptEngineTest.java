package io.ringkv.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

class ScriptEngineTest {
    private static final List<String> NO_KEYS = List.of("0");
    private static final long BYTES_MAX = 16 << 20;

    private final ScriptEngine engine = new ScriptEngine(BYTES_MAX);

    private String run(String script) {
        return ScriptCase.reply(engine, script, NO_KEYS, false);
    }

    @Test
    void a_script_has_its_source_and_its_digest() {
        Script script = engine.compile(ScriptCase.bytes("return 1"), () -> false);
        assertThat(script.sha1()).isEqualTo("e0e1f9fabfc9d4800c877a703b823ac0578ff8db");
        assertThat(script.source()).isEqualTo(ScriptCase.bytes("return 1"));
        assertThat(script.flags()).isEmpty();
        assertThat(engine.compile(ScriptCase.bytes("#!lua flags=no-writes\nreturn 1"), () -> false)
                        .flags())
                .containsExactly("no-writes");
    }

    @Test
    void a_syntax_error_is_reported_as_in_redis() {
        assertThatThrownBy(() -> engine.compile(ScriptCase.bytes("return return"), () -> false))
                .isInstanceOf(ScriptException.class)
                .hasMessage("ERR Error compiling script (new function): user_script:1:"
                        + " unexpected symbol near 'return'");
    }

    /** As Redis 7.2 and 8.8 print them. Redis 7.0, whose replies {@code scripts.txt} has, prints 17 digits. */
    @ParameterizedTest
    @CsvSource({
        "0.1, 0.1",
        "1/3, 0.3333333333333333",
        "0.1+0.2, 0.30000000000000004",
        "1e17, 100000000000000000",
        "123456789012345678, 123456789012345680",
        "2^62, 4611686018427387904",
        "2^63, 9223372036854776000",
        "1e19, 1e+19",
        "2e23, 2e+23",
        "1e-5, 0.00001",
        "-1.5e-7, -1.5e-7",
        "0.000123456789, 1.23456789e-4",
        "5e-324, 5e-324",
        "-1/0, -inf"
    })
    void a_number_is_passed_on_with_its_shortest_digits(String number, String digits) {
        String bulk = "$" + digits.length() + "\r\n" + digits + "\r\n";
        assertThat(run("redis.call('set','k'," + number + ") return redis.call('get','k')"))
                .isEqualTo(bulk);
        assertThat(run("return {double=" + number + "}")).isEqualTo(bulk);
    }

    @Test
    void a_scripts_log_messages_are_passed_on() {
        InMemoryCommands commands = new InMemoryCommands();
        engine.run(
                engine.compile(
                        ScriptCase.bytes("redis.log(redis.LOG_WARNING,'one',2,{},3.5)"),
                        () -> false),
                List.of(),
                List.of(),
                commands,
                () -> false,
                false);
        assertThat(commands.logged).containsExactly("3 one 2 3.5");
    }

    @Test
    void a_compiled_script_can_run_repeatedly() {
        Script script =
                engine.compile(ScriptCase.bytes("local n=(ARGV[1] or 0)+1 return n"), () -> false);
        for (int i = 0; i < 3; i++) {
            byte[] reply = engine.run(
                    script,
                    List.of(),
                    List.of(ScriptCase.bytes(Integer.toString(i))),
                    new InMemoryCommands(),
                    () -> false,
                    false);
            assertThat(new String(reply, StandardCharsets.US_ASCII))
                    .isEqualTo(":" + (i + 1) + "\r\n");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x = 1",
                "_G.x = 1",
                "rawset(_G, 'x', 1)",
                "getmetatable(_G).__index = function() return 1 end",
                "setmetatable(_G, {__index = {x = 1}})",
                "string.x = 1",
                "getmetatable('').__index = {x = 1}",
                "table.insert(getmetatable(''), 1)",
                "redis.x = 1",
                "cjson.x = 1",
                "cjson.encode_max_depth(1)",
                "cjson.encode_sparse_array(true)",
                "redis.setresp(3)",
                "KEYS.x = 1 ARGV[1] = 2",
                "loadstring('x = 1')()"
            })
    void a_script_cannot_affect_later_scripts(String script) {
        String probe = "return {cjson.encode({{{}}}), type(rawget(_G,'x')), type(('').x),"
                + " type(redis.x), type(cjson.x), #KEYS, #ARGV, type(KEYS.x), true, false,"
                + " select(2, pcall(function() return x end)),"
                + " select(2, pcall(cjson.encode, {[100]=1}))}";
        String before = run(probe);
        run(script);
        assertThat(run(probe)).isEqualTo(before);
    }

    @Test
    void a_script_is_deterministic_across_engines() {
        String script = "local t={} for i=1,50 do t[{}]=i t[function() end]=i t['k'..i]=i end"
                + " local s='' for k,v in pairs(t) do s=s..tostring(k)..v end"
                + " return s..tostring(math.random())";
        ScriptEngine other = new ScriptEngine(BYTES_MAX);
        assertThat(run(script)).isEqualTo(ScriptCase.reply(other, script, NO_KEYS, false));
    }

    @Test
    void an_exception_from_a_command_aborts_the_script_and_reaches_the_caller() {
        Commands broken = new Commands() {
            @Override
            public byte[] checkPermission(List<byte[]> command) {
                throw new UnsupportedOperationException();
            }

            @Override
            public byte[] call(List<byte[]> command, boolean resp3) {
                throw new IllegalStateException("the slot has moved");
            }

            @Override
            public void log(int level, String text) {
                throw new IllegalStateException("nothing is logged");
            }
        };
        Script script =
                engine.compile(ScriptCase.bytes("return pcall(redis.call,'get','a')"), () -> false);
        assertThatThrownBy(
                        () -> engine.run(script, List.of(), List.of(), broken, () -> false, false))
                .hasMessage("the slot has moved");
        assertThat(run("return 1")).isEqualTo(":1\r\n");
    }

    @Test
    void the_random_sequence_continues_from_script_to_script() {
        String first = run("return tostring(math.random())");
        String seeded = run("math.randomseed(7) return tostring(math.random())");
        String second = run("return tostring(math.random())");
        assertThat(second).isNotEqualTo(first);
        assertThat(run("math.randomseed(7) return tostring(math.random())")).isEqualTo(seeded);
        ScriptEngine other = new ScriptEngine(BYTES_MAX);
        ScriptCase.reply(other, "return tostring(math.random())", NO_KEYS, false);
        assertThat(ScriptCase.reply(other, "return tostring(math.random())", NO_KEYS, false))
                .isEqualTo(second);
    }
}
