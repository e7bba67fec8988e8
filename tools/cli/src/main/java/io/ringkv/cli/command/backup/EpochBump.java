package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.client.KvException;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes a cluster issue versions far above those of the cluster that a backup came from. Clients and caches still hold
 * versions of the old cluster, including some from after the backup. If such a version recurred, a condition on it
 * would match a different value.
 */
final class EpochBump {
    /** Larger than what a thousand coordinator restarts add to the epoch. */
    private static final long MIN_BUMP = 1L << 30;

    private static final long PAUSE_NANOS = 20_000_000;

    private EpochBump() {}

    /** Raises the epoch, and returns once all nodes have the new terms. */
    static void raiseEpoch(ClusterClient cluster, long epochOfBackup, Duration timeout) {
        // The random part separates two clusters that restore the same backup.
        long targetEpoch =
                epochOfBackup + ThreadLocalRandom.current().nextLong(MIN_BUMP, 2 * MIN_BUMP);
        Request raise = Request.builder(Verb.RAISE_EPOCH)
                .argument(Long.toString(targetEpoch))
                .build();
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            long epoch = cluster.sendToCoordinator(raise).longField("epoch", targetEpoch);
            for (Servers.Server node : Servers.up(cluster.view())) {
                await(cluster, node, epoch, deadline);
            }
        } catch (KvException e) {
            throw FailureMessage.abort(e, "no key was written");
        }
    }

    private static void await(
            ClusterClient cluster, Servers.Server node, long epoch, long deadline) {
        Request request = Request.of(Verb.LIST_NODES);
        while (cluster.sendChecked(request, node.address()).longField("epoch", 0) < epoch) {
            if (System.nanoTime() > deadline) {
                throw new CommandException(
                        ExitCode.LEVEL_NOT_REACHABLE,
                        "node " + node.name()
                                + " has not received the new epoch from its coordinator; no key was written."
                                + " Try again once kv status says HEALTHY");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
