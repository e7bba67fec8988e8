package io.ringkv.cli.quickstart;

import io.ringkv.client.core.Health;
import io.ringkv.protocol.Reply;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Determines the status of the local cluster from a coordinator's reply, or a node's if no coordinator responds. The
 * status also lists the stopped servers, and the command that starts them.
 */
final class StatusInquiry {
    private final Path dir;
    private final SuggestedCommands suggestedCommands;

    StatusInquiry(Path dir, SuggestedCommands suggestedCommands) {
        this.dir = dir;
        this.suggestedCommands = suggestedCommands;
    }

    LocalStatus of(StartedServers servers) {
        List<LocalStatus.Server> shown =
                servers.all().stream().map(LocalStatus.Server::of).toList();
        List<String> running = names(shown, true);
        List<String> stopped = names(shown, false);
        if (running.isEmpty()) {
            return new LocalStatus(
                    Health.UNAVAILABLE,
                    List.of("no cluster runs in " + dir + "; start it with: "
                            + suggestedCommands.quickstart("start")),
                    shown);
        }
        List<ServerProcess> coordinators =
                servers.coordinators().stream().filter(ServerProcess::isRunning).toList();
        List<String> reasons = new ArrayList<>();
        if (!stopped.isEmpty()) {
            boolean leaderless = coordinators.size() <= servers.coordinators().size() / 2;
            reasons.add(stoppedMessage(running, stopped, leaderless));
        }
        Health health = queryHealth(servers.all(), coordinators, reasons);
        return new LocalStatus(health, reasons, shown);
    }

    private static List<String> names(List<LocalStatus.Server> servers, boolean run) {
        return servers.stream()
                .filter(server -> server.isRunning() == run)
                .map(LocalStatus.Server::name)
                .toList();
    }

    private String stoppedMessage(List<String> running, List<String> stopped, boolean leaderless) {
        return String.join(", ", stopped) + (stopped.size() == 1 ? " is" : " are") + " stopped, "
                + String.join(", ", running) + (running.size() == 1 ? " runs" : " run")
                + (leaderless
                        ? "; the running nodes keep serving, but without a coordinator no node "
                                + "takes over from one that fails"
                        : "")
                + "; start the stopped servers with: " + suggestedCommands.quickstart("start");
    }

    /** @param coordinators those that run */
    private static Health queryHealth(
            List<ServerProcess> all, List<ServerProcess> coordinators, List<String> reasons) {
        try (LocalCluster localCluster = LocalCluster.of(all)) {
            Reply reply = null;
            for (ServerProcess coordinator : coordinators) {
                reply = reply == null ? localCluster.status(coordinator) : reply;
            }
            if (reply == null && !coordinators.isEmpty()) {
                reasons.add("the coordinator runs and does not answer within 2 seconds; see its"
                        + " log, and whether it is paused");
            }
            reply = reply == null ? localCluster.status() : reply;
            if (reply == null) {
                reasons.add("no server answers within 2 seconds");
                return Health.UNAVAILABLE;
            }
            // Only problems found locally degrade a healthy cluster; notes in its reply do not.
            boolean hasLocalProblems = !reasons.isEmpty();
            reasons.addAll(Health.reasons(reply));
            Health reported = Health.of(reply);
            return reported == Health.HEALTHY && hasLocalProblems ? Health.DEGRADED : reported;
        }
    }
}
