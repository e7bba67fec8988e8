package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.rdb.RdbTarget;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        ",                  '',    false, redis-7,           false",
        ",                  '',    true,  redis-8,           false",
        "redis-8.2,         '',    true,  redis-8.2,         true",
        "valkey-9.0,        '',    false, redis-7,           false",
        "redis-8.8,         9.1.0, false, valkey-9.1,        false",
        "valkey-bundle-9.0, 9.1.0, false, valkey-bundle-9.1, true"
    })
    void a_replica_has_modules_only_if_the_setting_says_so(
            @Nullable String setting,
            String valkeyVersion,
            boolean isRedis8,
            String name,
            boolean documents) {
        RdbTarget target = RdbTarget.ofReplica(setting, valkeyVersion, isRedis8);

        assertThat(RdbTarget.parseAny(target.toString())).hasToString(name);
        assertThat(target.has(ValueType.JSON)).isEqualTo(documents);
    }

    @Test
    void a_stream_is_refused_if_its_encoding_depends_on_an_unknown_minor_version() {
        RdbTarget anyRedis8 = RdbTarget.ofReplica(null, "", true);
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
