package io.ringkv.simulation.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Status;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import java.util.List;

/**
 * The fixture of the rule schedules: the three replicas of one key, in a cluster with all rules or with one disabled,
 * and common failure steps.
 */
public final class RuleFixture {
    public static final String KEY = "user:alice";

    public final Script script;
    public final SimHost primary;
    public final SimHost successor;
    /** The last node of the replica set. With two replicas it is the successor too. */
    public final SimHost third;

    public RuleFixture(SimSettings settings) {
        script = new Script(settings);
        List<SimHost> replicas = script.replicasOf(KEY);
        primary = replicas.get(0);
        successor = replicas.get(Math.min(1, replicas.size() - 1));
        third = replicas.get(replicas.size() - 1);
    }

    public SimCluster cluster() {
        return script.cluster();
    }

    public void put(SimHost node, String value) {
        assertThat(script.put(node, KEY, value).status()).isEqualTo(Status.OK);
    }

    public void cutOffFromNodes(SimHost node) {
        List.of(primary, successor, third).stream()
                .filter(other -> other != node)
                .forEach(other -> script.cut(node, other));
    }

    public void cutOff(SimHost node) {
        cutOffFromNodes(node);
        script.cut(node, cluster().coordinators().first());
    }

    /**
     * Leaves the old primary connected only to the third replica and unaware of the failover, and writes through the
     * new primary.
     */
    void writeAtNewPrimaryUnseenByOld() {
        cutOffFromAllButTheThird();
        waitForPrimaryOtherThan(primary);
        put(script.primaryOf(KEY), "second");
    }

    /** Gossip with the third replica could otherwise tell the primary of the failover too soon. */
    void cutOffFromAllButTheThird() {
        script.withholdViews(primary, true);
        script.cut(primary, successor);
        script.cut(primary, cluster().coordinators().first());
    }

    public void waitForPrimaryOtherThan(SimHost old) {
        script.waitFor("another primary", () -> script.primaryOf(KEY) != old);
        script.waitFor("the new primary to serve", () -> script.serves(script.primaryOf(KEY)));
    }

    /** Waits for the failover, heals all partitions, and reads through the new primary. */
    void readAfterFailover(SimHost dead) {
        script.waitFor("another primary", () -> script.primaryOf(KEY) != dead);
        script.heal();
        script.waitFor(
                "a successful read",
                () -> !script.get(script.primaryOf(KEY), KEY).isError());
    }
}
