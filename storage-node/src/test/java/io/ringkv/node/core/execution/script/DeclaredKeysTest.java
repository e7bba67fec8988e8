package io.ringkv.node.core.execution.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** The analysis of scripts, with the real command table. */
class DeclaredKeysTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "return 1",
                "#!lua flags=no-writes\nreturn redis.call('GET', KEYS[1])",
                "local n = redis.call(\"incr\", KEYS[1]) if n == 1 then redis.pcall('expire', KEYS[1], ARGV[1]) end",
                "local key = KEYS[1] redis.call('zadd', key, redis.call('time')[1], key .. ARGV[1])",
                "local from, to, n = KEYS[1], KEYS[2], ARGV[1] server.call('rename', from, to)",
                "for _, key in ipairs(KEYS) do redis.call('set', key, unpack(ARGV)) end",
                "for i = 1, #KEYS do redis.call('del', KEYS[i]) end redis.call('publish', ARGV[1], 1)",
                "return redis.call('del', unpack(KEYS)) -- redis.call('del', 'x')"
            })
    void common_scripts_use_only_their_declared_keys(String source) {
        assertThat(isProved(source)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis.call('get', 'cfg')",
                "redis.call('get', KEYS[1] .. ':x')",
                "redis.call('get', KEYS[2] or 'cfg')",
                "redis.call('del', KEYS[1], ARGV[1])",
                "redis.call('rename', KEYS[1], 'cfg')",
                "redis.call('sort', KEYS[1], 'by', 'w*')",
                "redis.call('keys', KEYS[1])",
                "redis.call('select', 1)",
                "redis.call(ARGV[1], KEYS[1])",
                "redis.call('time' and 'get', 'cfg')",
                "redis.call 'dbsize'",
                "local call = redis.call",
                "local self = KEYS[1] function ARGV:get() redis.call('get', self) end",
                "redis['call']('get', 'cfg')",
                "_G[ARGV[1]].call('get', 'cfg')",
                "loadstring(ARGV[1])()",
                "KEYS[1] = 'cfg' redis.call('get', KEYS[1])",
                "KEYS[1], ARGV.x['y'] = 'cfg', 1 redis.call('get', KEYS[1])",
                "table.insert(KEYS, 1, 'cfg') redis.call('get', KEYS[1])",
                "local KEYS = ARGV redis.call('get', KEYS[1])",
                "local _, t = ipairs(KEYS) t[1] = 'cfg' redis.call('get', KEYS[1])",
                "local key = KEYS[1] .. ':x' redis.call('get', key)",
                "local key = KEYS[2] or 'cfg' redis.call('get', key)",
                "local key = KEYS[1]:upper() redis.call('get', key)",
                "local key = KEYS[1] key = 'cfg' redis.call('get', key)",
                "local key, n = KEYS[1] key, n = 'cfg', 1 redis.call('get', key)",
                "local n, key = KEYS[1], 'cfg' redis.call('get', key)",
                "local key = KEYS[1] local function f(key) redis.call('get', key) end",
                "local key = KEYS[1] for key, _ in pairs(ARGV) do redis.call('get', key) end",
                "for key in ipairs(KEYS) do redis.call('get', key) end",
                "local function unpack() return 'cfg' end redis.call('get', unpack(KEYS))"
            })
    void no_undeclared_key_is_missed(String source) {
        assertThat(isProved(source)).isFalse();
    }

    @Test
    void a_source_that_does_not_compile_does_not_break_the_analysis() {
        String[] parts =
                "local key , = KEYS [ ] ( ) redis.call('del' . for in unpack function ' [[ --[[ \\"
                        .split(" ", -1);
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 5_000; i++) {
            String source = random.ints(1 + i % 9, 0, parts.length)
                    .mapToObj(part -> parts[part])
                    .collect(Collectors.joining(" "));
            assertThatCode(() -> isProved(source)).as(source).doesNotThrowAnyException();
        }
    }

    private static boolean isProved(String source) {
        return ScriptTable.usesOnlyDeclaredKeys(source.getBytes(UTF_8));
    }
}
