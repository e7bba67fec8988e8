package io.ringkv.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFilteringHistoryTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "AUTH s3cret",
                "auth me s3cret",
                "  Auth s3cret",
                "@1 AUTH s3cret",
                "HELLO --TOKEN=s3cret 1",
                "hello --client=x --token=s3cret 1",
                "load --from-redis redis://:s3cret@h:6379",
                "load redis://me:s3cret@h",
                "load --from-redis=:s3 cret@h:6379"
            })
    void linesWithSecretsAreFiltered(String line) {
        assertThat(SecretFilteringHistory.containsSecret(line)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get authors",
                "PUT k AUTH",
                "help put",
                "",
                "hello --client=x 1",
                "load --from-redis h:1"
            })
    void otherLinesAreKept(String line) {
        assertThat(SecretFilteringHistory.containsSecret(line)).isFalse();
    }
}
