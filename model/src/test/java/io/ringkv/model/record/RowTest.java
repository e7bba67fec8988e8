package io.ringkv.model.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RowTest {
    @ParameterizedTest
    @EnumSource(ValueType.class)
    void a_value_of_every_type_is_intact_and_read_back(ValueType type) {
        byte[] key = {'k'};
        StoredValue value = new StoredValue(
                type, key, false, type == ValueType.HASH ? new FieldExpiry(1, 2, 3) : null);

        Row row = Row.withValue(7, key, new Version(1, 1), null, 9, value);

        assertThat(row.intactFor(7, key)).isTrue();
        assertThat(StoredValue.of(row)).usingRecursiveComparison().isEqualTo(value);
    }
}
