package io.ringkv.redis.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PermissionCacheTest {
    @Test
    void rules_are_parsed_again_only_after_many_others_have_replaced_them() {
        PermissionCache cache = new PermissionCache();
        Permissions idle = cache.of("+set");
        Permissions used = cache.of("+get");
        for (int i = 0; i < 5_000; i++) {
            assertThat(cache.of("~" + i).user().root().keyRules()).isEqualTo("~" + i);
            assertThat(cache.of("+get")).isSameAs(used);
        }
        assertThat(cache.of("+set")).isNotSameAs(idle);
    }
}
