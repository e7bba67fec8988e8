package io.ringkv.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.Catalog;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

class DataKindTest {
    @Test
    void everything_that_servers_hold_beside_the_keys_is_in_the_inventory() {
        Stream<String> inventory = Stream.of(DataKind.values()).flatMap(kind -> switch (kind) {
            case LIBRARIES -> Stream.of("libraries");
            case INDEXES -> Stream.of("indexes");
            case KEYS -> Stream.empty();
            case SETTINGS -> Stream.of("settings");
            case USERS -> Stream.of("byName", "version");
        });

        assertThat(Stream.of(Catalog.class.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .map(Field::getName))
                .containsExactlyInAnyOrderElementsOf(inventory.toList());
    }
}
