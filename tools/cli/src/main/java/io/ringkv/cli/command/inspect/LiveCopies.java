package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.client.KvException;
import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The Redis servers that follow the cluster. Only the node to which one is connected knows it.
 *
 * @param failures the error of each node that did not answer
 */
record LiveCopies(List<Attached> all, List<KvException> failures) {
    /** @param askedAt when the request for the status was sent, by {@link System#nanoTime} */
    record Attached(String node, LiveCopy copy, long askedAt) {
        /** Whether the copy has every write that was acknowledged before this time. */
        boolean isAsOf(long time) {
            return copy.state() == LiveCopy.State.ONLINE
                    && askedAt - (copy.lagMs() + 1) * 1_000_000 - time >= 0;
        }

        String text() {
            String retry =
                    copy.problem().isEmpty() ? "" : " again, after this failure: " + copy.problem();
            return "the live copy " + copy.address()
                    + switch (copy.state()) {
                        case ONLINE ->
                            String.format(Locale.ROOT, " is %,d ms behind", copy.lagMs());
                        case LOADING -> " is loading a snapshot" + retry;
                        case STOPPED -> " has stopped: " + copy.problem();
                    };
        }
    }

    /** Asks the nodes that are up. */
    static LiveCopies fetch(ClusterClient cluster, Duration timeoutPerNode) {
        Request info = Request.builder(Verb.INFO).argument(LiveCopy.SECTION).build();
        List<Attached> all = new ArrayList<>();
        List<KvException> failures = new ArrayList<>();
        for (Servers.Server node : Servers.up(cluster.view())) {
            long askedAt = System.nanoTime();
            try {
                LiveCopy.listOf(cluster.sendChecked(info, node.address(), timeoutPerNode))
                        .forEach(copy -> all.add(new Attached(node.name(), copy, askedAt)));
            } catch (KvException e) {
                failures.add(e);
            }
        }
        return new LiveCopies(all, failures);
    }
}
