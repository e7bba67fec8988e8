package io.ringkv.cli.command.check;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.ProgressWaiter;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.output.Report;
import io.ringkv.client.KvException;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs and tracks the scrubs of all nodes with {@code REPAIR}. In a scrub ({@code sweep} in replies), a node compares
 * its primary slots with their replicas. A node that once failed to respond is not contacted again.
 */
final class ClusterScrub implements ProgressWaiter.Progress {
    private static final List<String> COUNTS =
            List.of("slots", "checked", "match", "repaired", "not-comparable", "rows");

    /** One node with its last reply. */
    private static final class NodeScrub {
        final Servers.Server server;

        @Nullable
        Reply lastReply;
        /** The number of the awaited scrub; -1 until it has started. */
        long number = -1;

        String error = "";
        boolean finished;

        NodeScrub(Servers.Server server) {
            this.server = server;
        }

        long count(String name) {
            return lastReply == null ? 0 : lastReply.longField(name, 0) + databases(name);
        }

        /** Nodes count databases 1–15 separately from the other slots. */
        private long databases(String name) {
            String databaseField = name.equals("slots")
                    ? "databases"
                    : name.equals("checked") ? "databases-checked" : "";
            return lastReply == null ? 0 : lastReply.longField(databaseField, 0);
        }

        String word(String name) {
            return Report.orDash(lastReply == null ? null : lastReply.field(name));
        }
    }

    private final ClusterClient cluster;
    private final int slots;
    private final List<NodeScrub> nodes;

    /** Creates the state for all members, without contacting them yet. */
    ClusterScrub(ClusterClient cluster) {
        this.cluster = cluster;
        View view = cluster.view();
        slots = view.slots().size();
        nodes = Servers.nodes(view).stream().map(NodeScrub::new).toList();
    }

    /** Returns the number of the cluster's slots. */
    int slots() {
        return slots;
    }

    /** Polls each node for its progress. */
    ClusterScrub poll() {
        nodes.forEach(node -> send(node, "STATUS"));
        return requireReachableNode();
    }

    /**
     * Starts a scrub on each node. Returns the refusals, prefixed with the node ids. A node refuses if a manually
     * started scrub is still running.
     */
    List<String> start() {
        List<String> refused = new ArrayList<>();
        for (NodeScrub node : nodes) {
            String refusal = start(node);
            if (!refusal.isEmpty()) {
                refused.add(node.server.name() + ": " + refusal);
            }
        }
        requireReachableNode();
        return refused;
    }

    /** Polls the nodes whose scrub has not finished. If another scrub is running, the awaited one starts after it. */
    ClusterScrub advance() {
        for (NodeScrub node : nodes) {
            if (!node.finished && node.number < 0) {
                start(node);
            } else if (!node.finished) {
                send(node, "STATUS");
                node.finished |=
                        node.count("sweep") != node.number || !"full".equals(node.word("pace"));
            }
        }
        return requireReachableNode();
    }

    /** Makes the running scrubs the awaited ones, instead of starting new scrubs after them. */
    void joinRunning() {
        poll();
        nodes.forEach(node -> node.number = node.count("sweep"));
    }

    private String start(NodeScrub node) {
        String refusal = send(node, "START");
        node.number = refusal.isEmpty() ? node.count("sweep") : -1;
        return refusal;
    }

    /** Sends a REPAIR action. Returns the node's refusal; empty if it accepted or is unreachable. */
    private String send(NodeScrub node, String action) {
        if (!node.error.isEmpty()) {
            return "";
        }
        try {
            Request request = Request.builder(Verb.REPAIR).argument(action).build();
            node.lastReply = cluster.sendChecked(request, node.server.address());
        } catch (KvException e) {
            if (e.code().equals(ErrorCode.BAD_ARGUMENT.name())) {
                return String.valueOf(e.getMessage());
            }
            node.error = String.valueOf(e.getMessage());
            node.finished = true;
        }
        return "";
    }

    private ClusterScrub requireReachableNode() {
        if (nodes.stream().allMatch(node -> !node.error.isEmpty())) {
            throw Servers.noneAnswered();
        }
        return this;
    }

    boolean finished() {
        return nodes.stream().allMatch(node -> node.finished);
    }

    /** Returns the sum over all nodes. */
    long total(String count) {
        return nodes.stream().mapToLong(node -> node.count(count)).sum();
    }

    /** Returns the ids of the nodes whose scrub did not finish, because they stopped or restarted. */
    List<String> aborted() {
        return nodes.stream()
                .filter(node -> node.error.isEmpty()
                        && (node.count("sweep") != node.number
                                || !node.word("state").equals("idle")))
                .map(node -> node.server.name())
                .toList();
    }

    /** Returns the error of each unreachable node, prefixed with its id. */
    List<String> unreachable() {
        return nodes.stream()
                .filter(node -> !node.error.isEmpty())
                .map(node -> node.server.name() + ": " + node.error)
                .toList();
    }

    @Override
    public String text() {
        return total("checked") + " of " + total("slots") + " slots compared";
    }

    @Override
    public long remaining() {
        return total("slots") - total("checked");
    }

    /** Returns a row for each node that responded. */
    Report report() {
        List<String> columns = new ArrayList<>(List.of("node", "state", "pace", "sweep"));
        columns.addAll(COUNTS);
        columns.add("seconds-since");
        Report report = new Report("nodes", columns);
        for (NodeScrub node : nodes) {
            if (node.lastReply != null) {
                List<Object> cells = new ArrayList<>(
                        List.of(node.server.name(), node.word("state"), node.word("pace")));
                cells.add(node.count("sweep"));
                COUNTS.forEach(count -> cells.add(node.count(count)));
                cells.add(Report.cell(node.word("seconds-since")));
                report.row(cells.toArray());
            }
        }
        return report;
    }
}
