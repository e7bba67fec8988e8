package io.ringkv.node.core.execution.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.Row;
import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.protocol.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EvictionCandidatesTest {
    private static final String VALUE = " " + "v".repeat(500);

    private static ScriptedPrimary cache(Eviction policy) {
        return ScriptedPrimary.limitedTo(new StoreLimit(200_000, policy));
    }

    private static void put(ScriptedPrimary primary, String options, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(primary.execute("PUT" + options + " {user:alice}" + prefix + i + VALUE)
                            .isOk())
                    .isTrue();
            primary.node.milliseconds(2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ALLKEYS_LRU", "ALLKEYS_LFU", "ALLKEYS_RANDOM", "VOLATILE_LRU"})
    void a_sample_reads_no_rows(Eviction policy) {
        ScriptedPrimary primary = cache(policy);

        put(primary, " --ttl=1h", "key", 600);

        assertThat(primary.rows().stream().filter(Row::isTombstone)).hasSizeBetween(200, 400);
        assertThat(primary.node.reads.rows()).isZero();
    }

    @Test
    void colder_keys_without_an_expiry_do_not_hide_those_that_may_be_evicted() {
        ScriptedPrimary primary = cache(Eviction.VOLATILE_LRU);
        put(primary, "", "lasting", 300);

        put(primary, " --ttl=1h", "cached", 300);

        for (int i = 0; i < 300; i++) {
            assertThat(primary.execute("GET {user:alice}lasting" + i).status())
                    .isEqualTo(Status.VALUE);
        }
        assertThat(primary.execute("GET {user:alice}cached0").status()).isEqualTo(Status.NOT_FOUND);
    }
}
