package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.rdb.RdbTarget;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

class RdbTargetTest {
    @ParameterizedTest
    @CsvSource({
        "redis-7.2.4,       false, false, false",
        "redis-7.4,         true,  false, false",
        "redis-stack-7.2,   false, true,  true",
        "redis-8.0,         true,  true,  true",
        "redis-10.0,        true,  true,  true",
        "valkey-8.1,        false, false, false",
        "valkey-9.0,        true,  false, false",
        "valkey-bundle-9.1, true,  true,  false"
    })
    void a_target_has_the_values_of_its_version(
            String name, boolean deadlines, boolean documents, boolean filters) {
        RdbTarget target = Objects.requireNonNull(RdbTarget.parse(name));

        assertThat(List.of(
                        target.hasFieldDeadlines(),
                        target.has(ValueType.JSON),
                        target.has(ValueType.BLOOM)))
                .containsExactly(deadlines, documents, filters);
    }

    @ParameterizedTest
    @CsvSource({
        "auto,              '',    false, redis-7,           false",
        "auto,              '',    true,  redis-8,           false",
        "redis-8.2,         '',    true,  redis-8.2,         true",
        "valkey-9.0,        '',    false, redis-7,           false",
        "redis-8.8,         9.1.0, false, valkey-9.1,        false",
        "valkey-bundle-9.0, 9.1.0, false, valkey-bundle-9.1, true"
    })
    void a_replica_has_modules_only_if_the_setting_says_so(
            String setting,
            String valkeyVersion,
            boolean isRedis8,
            String name,
            boolean documents) {
        RdbTarget target = RdbTarget.ofReplica(setting, valkeyVersion, isRedis8);

        assertThat(RdbTarget.parseAny(target.toString())).hasToString(name);
        assertThat(target.has(ValueType.JSON)).isEqualTo(documents);
    }

    @Test
    void only_valkey_loads_a_library_that_calls_the_api_by_its_name() {
        String source =
                "#!lua name=lib\nredis.register_function('f', function(server) return CALL end)";
        byte[] valkeys =
                source.replace("CALL", "server.call('ping')").getBytes(StandardCharsets.UTF_8);
        byte[] common = source.replace("CALL", "server.caller").getBytes(StandardCharsets.UTF_8);

        assertThat(RdbTarget.DEFAULT.refusalOfLibrary(valkeys)).contains("library lib ");
        assertThat(RdbTarget.DEFAULT.refusalOfLibrary(common)).isEmpty();
        assertThat(RdbTarget.ofReplica("auto", "9.0.0", false).refusalOfLibrary(valkeys))
                .isEmpty();
    }

    @Test
    void a_stream_is_refused_if_its_encoding_depends_on_an_unknown_minor_version() {
        RdbTarget anyRedis8 = RdbTarget.ofReplica("auto", "", true);
        List<byte[]> add = List.of(new byte[4], new byte[16_378]);

        assertThat(anyRedis8.problem(ValueType.STREAM, add)).isNotEmpty();
        assertThat(anyRedis8.problem(ValueType.STREAM, List.of(new byte[16_379])))
                .isEmpty();
        assertThat(RdbTarget.DEFAULT.problem(ValueType.STREAM, add)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "redis", "redis-8", "redis-6.2", "redis-bundle-8.0", "8.0"})
    void other_names_are_refused(String name) {
        assertThat(RdbTarget.parse(name)).isNull();
    }
}
