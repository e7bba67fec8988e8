package io.ringkv.client.command.cluster;

import io.ringkv.client.KvException;
import io.ringkv.client.command.invocation.CommandException;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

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
 * @param lacks a warning that the status is only a node's; empty if a coordinator replied
 * @param unanswered in that case, an error text that lists the unreachable coordinators
 */
public record CoordinatorStatus(
        Reply status, @Nullable HostAndPort coordinator, String lacks, String unanswered) {
    static final Duration PATIENCE = Duration.ofSeconds(1);
    static final int ASKED_MAX = 10;
    static final String BY_NODE = "answered-by";

    public static CoordinatorStatus ask(Cluster cluster) {
        Reply status = cluster.demand(Request.of(Verb.STATUS));
        String node = status.field(BY_NODE);
        if (node == null) {
            return new CoordinatorStatus(LeaderlessStatus.orSame(cluster, status), null, "", "");
        }
        Set<HostAndPort> silent = new LinkedHashSet<>();
        Deque<HostAndPort> left = new ArrayDeque<>(named(status));
        Set<HostAndPort> asked = new LinkedHashSet<>();
        while (!left.isEmpty() && asked.size() < ASKED_MAX) {
            HostAndPort address = left.remove();
            if (!asked.add(address)) {
                continue;
            }
            try {
                Reply better =
                        Cluster.good(cluster.ask(Request.of(Verb.STATUS), address, PATIENCE));
                if (better.field(BY_NODE) == null) {
                    return new CoordinatorStatus(
                            LeaderlessStatus.orSame(cluster, better), address, "", "");
                }
                // The address belongs to another node; try the coordinators that it names.
                left.addAll(named(better));
            } catch (KvException e) {
                silent.add(address);
            }
        }
        return new CoordinatorStatus(
                status,
                null,
                "no coordinator answers, and only a coordinator knows of losses and blocked "
                        + "slots; this is the status from node " + node
                        + (silent.isEmpty() ? "" : ", whose coordinator is " + silent),
                "no coordinator answers" + (silent.isEmpty() ? "" : " at " + silent)
                        + ", and a node cannot decide this");
    }

    private static List<HostAndPort> named(Reply status) {
        String named = status.field("coordinator");
        List<HostAndPort> all = new ArrayList<>();
        for (String address : (named == null ? "" : named).split(",", -1)) {
            HostAndPort one = HostAndPort.orNull(address);
            if (one != null) {
                all.add(one);
            }
        }
        return all;
    }

    /** @throws CommandException if only a node replied */
    public CoordinatorStatus ofCoordinator() {
        if (!lacks.isEmpty()) {
            throw new CommandException(
                    ExitCode.CANNOT_CONNECT,
                    unanswered
                            + "; nothing was changed. Start the coordinator, or name another one "
                            + "with --server");
        }
        return this;
    }

    /** Sends a request to the coordinator that replied, and throws if the reply is an error. */
    public Reply demand(Cluster cluster, Request request) {
        HostAndPort named = coordinator;
        return named == null
                ? cluster.demandOfCoordinator(request)
                : Cluster.good(cluster.ask(request, named));
    }
}
