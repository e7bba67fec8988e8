package io.ringkv.cli.command.cluster;

import io.ringkv.client.KvException;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The {@code STATUS} reply of a coordinator, fetched even if the user named only nodes. A node knows its coordinator's
 * address, but nothing of losses or blocked slots.
 *
 * @param coordinator the coordinator that replied, if a node referred to it; null if the given server is a coordinator,
 *     or if no coordinator replied
 * @param fallbackWarning a warning that the status is only a node's; empty if a coordinator replied
 * @param unreachableError in that case, an error text that lists the unreachable coordinators
 */
public record CoordinatorStatus(
        ClusterClient cluster,
        Reply status,
        @Nullable Address coordinator,
        String fallbackWarning,
        String unreachableError) {
    static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    static final int PROBES_MAX = 10;
    static final String ANSWERED_BY_FIELD = "answered-by";

    public static CoordinatorStatus fetch(ClusterClient cluster) {
        Reply status = cluster.sendChecked(Request.of(Verb.STATUS));
        String node = status.field(ANSWERED_BY_FIELD);
        if (node == null) {
            return new CoordinatorStatus(
                    cluster, LeaderlessStatus.withNodeFallback(cluster, status), null, "", "");
        }
        Set<Address> unreachable = new LinkedHashSet<>();
        Deque<Address> candidates = new ArrayDeque<>(named(status));
        Set<Address> tried = new LinkedHashSet<>();
        while (!candidates.isEmpty() && tried.size() < PROBES_MAX) {
            Address address = candidates.remove();
            if (!tried.add(address)) {
                continue;
            }
            try {
                Reply reply = cluster.sendChecked(Request.of(Verb.STATUS), address, PROBE_TIMEOUT);
                if (reply.field(ANSWERED_BY_FIELD) == null) {
                    return new CoordinatorStatus(
                            cluster,
                            LeaderlessStatus.withNodeFallback(cluster, reply),
                            address,
                            "",
                            "");
                }
                // The address belongs to another node; try the coordinators that it names.
                candidates.addAll(named(reply));
            } catch (KvException e) {
                unreachable.add(address);
            }
        }
        return new CoordinatorStatus(
                cluster,
                status,
                null,
                "no coordinator answers, and only a coordinator knows of losses and blocked "
                        + "slots; this is the status from node " + node
                        + (unreachable.isEmpty() ? "" : ", whose coordinator is " + unreachable),
                "no coordinator answers" + (unreachable.isEmpty() ? "" : " at " + unreachable)
                        + ", and a node cannot decide this");
    }

    private static List<Address> named(Reply status) {
        String named = status.field("coordinator");
        List<Address> addresses = new ArrayList<>();
        for (String address : (named == null ? "" : named).split(",", -1)) {
            Address parsed = Address.orNull(address);
            if (parsed != null) {
                addresses.add(parsed);
            }
        }
        return addresses;
    }

    /** @throws CommandException if only a node replied */
    public CoordinatorStatus requireCoordinator() {
        if (!fallbackWarning.isEmpty()) {
            throw new CommandException(
                    ExitCode.CANNOT_CONNECT,
                    unreachableError
                            + "; nothing was changed. Start the coordinator, or name another one "
                            + "with --server");
        }
        return this;
    }

    /** Sends a request to the coordinator that replied, and throws if the reply is an error. */
    public Reply sendChecked(Request request) {
        return coordinator == null
                ? cluster.sendToCoordinator(request)
                : cluster.sendChecked(request, coordinator);
    }
}
