package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.settings.Settings;
import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.Objects;
import java.util.function.Supplier;

/** {@code SAVE} waits for a backup that has started after it. The tests report in place of the runner. */
class SaveScenarioTest {
    private static final Request RUN =
            Request.builder(Verb.BACKUP).argument("RUN").build();

    private final Script script = new Script(Script.fewSlots(Rules.ALL));
    private final SimHost node = script.cluster().nodes().get(0);
    private final SimHost other = script.cluster().nodes().get(1);

    private void report(long answered, long savedAtMs, String error) {
        Request outcome = Settings.NONE.backups().outcome(answered, savedAtMs, savedAtMs, error);
        assertThat(script.call(other, outcome).isOk()).isTrue();
        script.seconds(1);
    }

    private Supplier<@Nullable Reply> save() {
        Supplier<@Nullable Reply> reply = script.begin(node, RUN);
        script.seconds(1);
        return reply;
    }

    @Test
    void each_client_gets_the_outcome_of_its_own_backup_while_others_are_served() {
        Supplier<@Nullable Reply> first = save();
        Supplier<@Nullable Reply> second = save();
        assertThat(script.put(node, Scenario.KEY, "v").isOk()).isTrue();
        assertThat(first.get()).isNull();
        report(1, 1, "");
        assertThat(Objects.requireNonNull(first.get()).isOk()).isTrue();
        assertThat(second.get()).isNull();
        report(2, 0, "n1: no space");
        assertThat(Objects.requireNonNull(second.get()).text())
                .isEqualTo("ERR the backup has failed on n1: no space");
    }

    @Test
    void a_node_that_has_not_heard_of_a_running_backup_does_not_take_it_for_its_own() {
        SimHost coordinator = script.cluster().coordinators().first();
        script.cutOneWay(coordinator, node);
        script.begin(other, Settings.NONE.backups().request().build());
        script.seconds(0.2);
        Supplier<@Nullable Reply> reply = script.begin(node, RUN);
        script.seconds(0.2);
        script.heal();
        script.seconds(2);
        report(1, 1, "");
        assertThat(reply.get()).isNull();
        report(2, 2, "");
        assertThat(Objects.requireNonNull(reply.get()).isOk()).isTrue();
    }

    @Test
    void the_wait_ends_if_no_coordinator_can_report_the_outcome() {
        Supplier<@Nullable Reply> reply = save();
        script.cluster().coordinators().all().forEach(script.cluster().coordinators()::kill);
        script.seconds(40);
        assertThat(Objects.requireNonNull(reply.get()).text())
                .contains("cannot reach a coordinator");
    }
}
