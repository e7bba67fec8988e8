package io.ringkv.simulation.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.function.Supplier;

@Tag("thorough")
class BackupScenarioTest extends Scenario {
    private static final int KEYS = 2_000;
    private static final String LONG_SCRIPT = "for i = 1, 200000 do end for i = 1, " + KEYS
            + " do redis.call('SET', KEYS[1] .. i, ARGV[1]) end";

    @Test
    @Tag("slow")
    void a_backup_with_a_timeout_outlasts_a_failover() {
        script.cluster().kill(replicas.get(0));
        Request.Builder begin = Request.builder(Verb.BACKUP).argument("BEGIN");
        assertThat(script.call(replicas.get(1), begin.build()).isError()).isTrue();

        Reply reply =
                script.call(replicas.get(1), begin.option(Option.TIMEOUT, "15s").build());

        assertThat(reply.isOk()).as(reply.toString()).isTrue();
    }

    /** The script begins before writes are paused. In some rounds, its commit falls between the pause and the snapshot. */
    @Test
    void a_backup_has_all_writes_of_a_long_script_or_none() {
        SimHost primary = replicas.get(0);
        SimHost leader = replicas.get(1);
        int backups = 0;
        for (int round = 0; round < 20; round++) {
            RedisClient client = script.redis(primary)
                    .send("EVAL", LONG_SCRIPT, "1", "{" + KEY + "}", "round" + round);
            script.seconds(0.005);
            Supplier<@Nullable Reply> backup = script.begin(
                    leader, Request.builder(Verb.BACKUP).argument("BEGIN").build());
            script.seconds(round * 0.0003);
            script.cutOneWay(leader, primary);
            for (int i = 0; i < 100_000 && client.received().isEmpty(); i++) {
                script.seconds(0.00005);
            }
            script.heal();
            script.waitFor("the backup", () -> backup.get() != null);
            if (!backup.get().isError()) {
                backups++;
                assertThat(BackupSchedules.read(script, backup.get()).values().stream()
                                .distinct())
                        .hasSizeLessThan(2);
            }
            script.seconds(1);
        }
        assertThat(backups).isGreaterThan(10);
    }
}
