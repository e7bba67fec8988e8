package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.rdb.RdbTarget;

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
    @ValueSource(strings = {"", "redis", "redis-8", "redis-6.2", "redis-bundle-8.0", "8.0"})
    void other_names_are_refused(String name) {
        assertThat(RdbTarget.parse(name)).isNull();
    }
}
