package io.ringkv.cli.command.transfer.redis.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedisAddressTest {
    @Test
    void everyPartMayBeLeftOut() {
        assertThat(RedisAddress.parse("h:7")).hasToString("h:7");
        assertThat(RedisAddress.parse("redis://h")).hasToString("h:6379");
        assertThat(RedisAddress.parse("redis://[::1]:7/3")).hasToString("[::1]:7/3");
        RedisAddress full = RedisAddress.parse("redis://me:p%40+s@h:7/1");
        assertThat(full.user()).isEqualTo("me");
        assertThat(full.password()).isEqualTo("p@+s");
        assertThat(full).hasToString("h:7/1");
        assertThat(RedisAddress.parse("redis://:pw@h").password()).isEqualTo("pw");
    }

    @Test
    void theFormsOfOtherClientsAreAccepted() {
        assertThat(RedisAddress.parse("valkey://h")).hasToString("h:6379");
        assertThat(RedisAddress.parse("valkeys://h:7").secure()).isTrue();
        assertThat(RedisAddress.parse("redis://:pw@h:7?db=1")).hasToString("h:7/1");
        assertThat(RedisAddress.parse("redis://h/?db=2")).hasToString("h:6379/2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis://:hidden@",
                "redis://:hidden@h:0",
                "redis://:hidden@h/x",
                ":hidden%@h:1",
                "redis://:hidden@h/1?db=2",
                "redis://h?password=hidden&db=2",
                "h:1,password=hidden",
                "redis://h/0?password=hidden",
                "h:1,password=hi@hidden:x"
            })
    void errorMessagesOmitThePassword(String text) {
        assertThatThrownBy(() -> RedisAddress.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .doesNotContain("hidden");
    }
}
