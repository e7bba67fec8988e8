package io.ringkv.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Whatever a script does, it can be stopped, and it stays within its memory limit. */
class ScriptLimitsTest {
    private static final long BYTES_MAX = 4 << 20;
    private static final int CHECKS_MAX = 100;

    private final ScriptEngine engine = new ScriptEngine(BYTES_MAX);

    private String run(String script, BooleanSupplier stop) {
        return new String(
                engine.run(
                        engine.compile(ScriptCase.bytes(script), () -> false),
                        List.of(),
                        List.of(),
                        new InMemoryCommands(),
                        stop,
                        false),
                java.nio.charset.StandardCharsets.ISO_8859_1);
    }

    /** Returns a cancellation check that fires after many calls, as a deadline would after some milliseconds. */
    private static BooleanSupplier afterManyChecks() {
        AtomicInteger checks = new AtomicInteger();
        return () -> checks.incrementAndGet() > CHECKS_MAX;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "while true do end",
                "repeat until false",
                "for i=1,1/0 do end",
                "local function f() return f() end f()",
                "while true do pcall(function() while true do end end) end",
                "while true do pcall(error) end",
                "coroutine.wrap(function() while true do end end)()",
                "while true do coroutine.wrap(function() coroutine.yield() end)() end",
                "local function f(...) return f(1,...) end return f()",
                "xpcall(function() while true do end end, function() while true do end end)",
                "string.gsub('a','a',function() while true do end end)",
                "for a in function() return 1 end do end",
                "return string.find(string.rep('a',3e4), string.rep('a-',8)..'b')",
                "return string.find(string.rep('a',1e6), '(.-)(.-)(.-)b')",
                "return string.match(string.rep('a',1e5), '.*.*.*b')",
                "return string.find(string.rep('a',1e6), string.rep('a',5e5)..'b', 1, true)",
                "return string.gsub(string.rep('(',2e5), '%b()', '')",
                "local t={} for i=1,1e4 do t[i]=i end while true do table.sort(t) end",
                "local t={} for i=1,1e4 do t[i]=i%3 end "
                        + "while true do pcall(table.sort,t,function() return true end) end",
                "local t={1,2,3} while true do table.insert(t,1,0) table.remove(t,1) end",
                "while true do string.rep('x',1e6) end",
                "while true do loadstring(string.rep('x=1 ',3e4)) end",
                "while true do cjson.encode({1,2,3}) end",
                "while true do redis.call('get','a') end",
                "local t=setmetatable({},{__index=function(t,k) while true do end end}) return t.x"
            })
    void an_endless_script_is_stopped(String script) {
        assertThatThrownBy(() -> run(script, afterManyChecks()))
                .isInstanceOf(StoppedException.class);
        assertThat(run("return 1", () -> false)).isEqualTo(":1\r\n");
    }

    @Test
    void compiling_a_long_source_can_be_cancelled() {
        byte[] source = ScriptCase.bytes("x=1 ".repeat(10_000));
        assertThatThrownBy(() -> engine.compile(source, () -> true))
                .isInstanceOf(StoppedException.class);
        assertThat(run("return 1", () -> false)).isEqualTo(":1\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "return string.rep('x',1e9)",
                "return string.rep('x',2^31-1)",
                "return string.rep(string.rep('x',1e6),1e9)",
                "local s='x' while true do s=s..s end",
                "local t={} while true do t[#t+1]=1 end",
                "local t={} while true do t[#t+1]=coroutine.create(function() end) end",
                "local t={} while true do local f=coroutine.wrap(function() "
                        + "local s=string.rep('x',1e5)..#t coroutine.yield() return s end) "
                        + "f() t[#t+1]=f end",
                "local function f(n) local s=string.rep('x',1e6)..n "
                        + "coroutine.wrap(function() f(n+1) end)() return s end return f(1)",
                "local t={} for i=1,7900 do t[i]=i end"
                        + " local function f() return 1+f(unpack(t)) end return f()",
                "local t={} while true do t[#t+1]=tostring(#t) end",
                "local t={} while true do t[#t+1]=string.gmatch(string.rep('x',1e4)..#t,'a') end",
                "local t={} while true do pcall(function() local a=1 local s=string.rep('x',1e4)..#t"
                        + " t[#t+1]=function() return a end error('x') end) end",
                "local t={} while true do t[#t+1]={} end",
                "local t={} local i=0 while true do i=i+1 t['k'..i]=i end",
                "local t={} local i=0 while true do i=i+1 t[i]=string.rep('x',1e5)..i end",
                "local t={} local i=0 while true do i=i+1 t[i]=function() return i end end",
                "local t={} while true do t={t} end",
                "local t={} while true do t=setmetatable({},{__index=t}) end",
                "local f=function() end while true do local g=f f=function() return g end end",
                "local t={} for i=1,64 do t={t,t} end return t",
                "local t={} for i=1,64 do t={t,t} end return cjson.encode(t)",
                "local t={} for i=1,15 do t={t,t,t,t,t,t,t,t,t,t} end return cmsgpack.pack(t)",
                "return string.gsub(string.rep('x',1e6),'x',string.rep('y',1e3))",
                "local t={} for i=1,1e4 do t[i]=string.rep('x',100) end "
                        + "return table.concat(t,string.rep('-',1e6))",
                "return cjson.decode('['..string.rep('[],',4e6)..'1]')",
                "local s=string.rep('[],',1e6) return cjson.decode('['..s..'1]')",
                "return cmsgpack.unpack('\\221\\1\\0\\0\\0'..string.rep('\\144',5e6))",
                "return string.rep('x',1e7):gsub('x','%0%0%0')",
                "local t={} while true do t[#t+1]=loadstring('return '..#t) end",
                "local t={} while true do t[#t+1]=redis.call('echo',string.rep('x',1e5)) end",
                "local s,t=string.rep('x',1e5),{} for i=1,3000 do t[i]=s end return redis.call('del',unpack(t))",
                "local s,t=string.rep('x',1e5),{} for i=1,3000 do t[i]=s end redis.log(0,unpack(t))",
                "return load(function() return ' ' end)"
            })
    void a_script_over_the_memory_limit_gets_an_error(String script) {
        assertThat(run(script, () -> false))
                .matches("(?s)-ERR .*not enough memory.*"
                        + " script: [0-9a-f]{40}, on @user_script:[01]\\.\r\n");
        assertThat(run("return 1", () -> false)).isEqualTo(":1\r\n");
    }

    /** Otherwise a few calls could block the node for minutes. */
    @ParameterizedTest
    @ValueSource(strings = {"redis.sha1hex(v)", "v:reverse()", "tonumber(v)", "local a = v == w"})
    void work_on_long_strings_triggers_cancellation_checks(String work) {
        AtomicInteger checks = new AtomicInteger();
        run(
                "local v,w=string.rep('x',1e6),string.rep('x',999999)..'x' for i=1,20 do " + work
                        + " end",
                () -> {
                    checks.incrementAndGet();
                    return false;
                });
        assertThat(checks.get()).isGreaterThan(40);
    }

    @Test
    void garbage_does_not_count_toward_the_memory_limit() {
        String script = "local s='' for i=1,2000 do s=string.rep('x',1e5) end return #s";
        assertThat(run(script, () -> false)).isEqualTo(":100000\r\n");
    }

    @Test
    void an_error_message_may_be_nearly_as_large_as_the_memory_limit() {
        assertThat(run("error(string.rep('x',3e6), 0)", () -> false)).hasSizeGreaterThan(3_000_000);
    }

    @Test
    void a_script_may_catch_an_out_of_memory_error() {
        String script = "local ok,e=pcall(string.rep,'x',1e9) return {tostring(ok),e}";
        assertThat(run(script, () -> false))
                .contains("not enough memory")
                .endsWith("KV_JAVA_OPTS\r\n");
    }

    @Test
    void deep_recursion_does_not_overflow_the_java_stack() throws InterruptedException {
        String[] scripts = {
            "local function f() return 1+f() end f()",
            "local function f() return pcall(f) end return f()",
            "local function f() return (string.gsub('a','a',f)) end return f()",
            "local function f() table.sort({1,2},f) end return f()",
            "local t=setmetatable({},{}) getmetatable(t).__index=function(t,k) return t[k] end return t[1]",
            "return cjson.decode(string.rep('[',1e6))",
            "return cmsgpack.unpack(string.rep('\\145',1e6))",
            "local t={} for i=1,1e5 do t={t} end return t",
            "local t={} for i=1,1e5 do t={t} end return cjson.encode(t)",
            "return loadstring(string.rep('(',1e5))",
            "return string.find('a',string.rep('a?',1e5))"
        };
        StringBuilder failures = new StringBuilder();
        Thread small = new Thread(
                null,
                () -> {
                    for (String script : scripts) {
                        try {
                            assertThat(run(script, () -> false)).isNotEmpty();
                        } catch (StackOverflowError | RuntimeException | AssertionError e) {
                            failures.append(script).append(": ").append(e).append('\n');
                        }
                    }
                },
                "small",
                512 << 10);
        small.start();
        small.join();
        assertThat(failures.toString()).isEmpty();
    }
}
