package io.ringkv.client.command.check;

import io.ringkv.client.KvException;
import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.Waiting;
import io.ringkv.client.command.invocation.CommandException;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.output.Report;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs and tracks the scrubs of all nodes with {@code REPAIR}. In a scrub ({@code sweep} in replies), a node compares
 * its primary slots with their replicas. A node that once failed to respond is not contacted again.
 */
final class Sweeps implements Waiting.Progress {
    private static final List<String> COUNTS =
            List.of("slots", "checked", "match", "repaired", "not-comparable", "rows");

    /** One node with its last reply. */
    private static final class OfNode {
        final Member member;

        @Nullable
        Reply seen;
        /** The number of the awaited scrub; -1 until it has started. */
        long number = -1;

        String lacks = "";
        boolean over;

        OfNode(Member member) {
            this.member = member;
        }

        long count(String name) {
            return seen == null ? 0 : seen.longField(name, 0) + databases(name);
        }

        /** Nodes count databases 1–15 separately from the other slots. */
        private long databases(String name) {
            String apart = name.equals("slots")
                    ? "databases"
                    : name.equals("checked") ? "databases-checked" : "";
            return seen == null ? 0 : seen.longField(apart, 0);
        }

        String word(String name) {
            String value = seen == null ? null : seen.field(name);
            return value == null ? "-" : value;
        }
    }

    private final Cluster cluster;
    private final int slots;
    private final List<OfNode> nodes = new ArrayList<>();

    private Sweeps(Cluster cluster, int slots) {
        this.cluster = cluster;
        this.slots = slots;
    }

    /** Returns the number of the cluster's slots. */
    int slots() {
        return slots;
    }

    /** Creates the state for all members, without contacting them yet. */
    static Sweeps of(Cluster cluster) {
        View view = cluster.view();
        Sweeps sweeps = new Sweeps(cluster, view.slots().size());
        for (Member member : view.members()) {
            if (member.state() != MemberState.REMOVED) {
                sweeps.nodes.add(new OfNode(member));
            }
        }
        return sweeps;
    }

    /** Polls each node for its progress. */
    Sweeps look() {
        nodes.forEach(node -> ask(node, "STATUS"));
        return requireAny();
    }

    /**
     * Starts a scrub on each node. Returns the refusals, prefixed with the node ids. A node refuses if a manually
     * started scrub is still running.
     */
    List<String> start() {
        List<String> refused = new ArrayList<>();
        for (OfNode node : nodes) {
            String refusal = start(node);
            if (!refusal.isEmpty()) {
                refused.add(node.member.id() + ": " + refusal);
            }
        }
        requireAny();
        return refused;
    }

    /** Polls the nodes whose scrub has not finished. If another scrub is running, the awaited one starts after it. */
    Sweeps advance() {
        for (OfNode node : nodes) {
            if (!node.over && node.number < 0) {
                start(node);
            } else if (!node.over) {
                ask(node, "STATUS");
                node.over |=
                        node.count("sweep") != node.number || !"full".equals(node.word("pace"));
            }
        }
        return requireAny();
    }

    /** Makes the running scrubs the awaited ones, instead of starting new scrubs after them. */
    void joinRunning() {
        look();
        nodes.forEach(node -> node.number = node.count("sweep"));
    }

    private String start(OfNode node) {
        String refusal = ask(node, "START");
        node.number = refusal.isEmpty() ? node.count("sweep") : -1;
        return refusal;
    }

    /** Sends a REPAIR action. Returns the node's refusal; empty if it accepted or is unreachable. */
    private String ask(OfNode node, String action) {
        if (!node.lacks.isEmpty()) {
            return "";
        }
        try {
            HostAndPort address = new HostAndPort(node.member.host(), node.member.port());
            Request request = Request.builder(Verb.REPAIR).argument(action).build();
            node.seen = Cluster.good(cluster.ask(request, address));
        } catch (KvException e) {
            if (e.code().equals(ErrorCode.BAD_ARGUMENT.name())) {
                return String.valueOf(e.getMessage());
            }
            node.lacks = String.valueOf(e.getMessage());
            node.over = true;
        }
        return "";
    }

    private Sweeps requireAny() {
        if (nodes.stream().allMatch(node -> !node.lacks.isEmpty())) {
            throw new CommandException(
                    ExitCode.CANNOT_CONNECT, "no node answered; list the nodes with: kv nodes");
        }
        return this;
    }

    boolean over() {
        return nodes.stream().allMatch(node -> node.over);
    }

    /** Returns the sum over all nodes. */
    long total(String count) {
        return nodes.stream().mapToLong(node -> node.count(count)).sum();
    }

    /** Returns the ids of the nodes whose scrub did not finish, because they stopped or restarted. */
    List<String> brokenOff() {
        return nodes.stream()
                .filter(node -> node.lacks.isEmpty()
                        && (node.count("sweep") != node.number
                                || !node.word("state").equals("idle")))
                .map(node -> node.member.id())
                .toList();
    }

    /** Returns the error of each unreachable node, prefixed with its id. */
    List<String> unreached() {
        return nodes.stream()
                .filter(node -> !node.lacks.isEmpty())
                .map(node -> node.member.id() + ": " + node.lacks)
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
        for (OfNode node : nodes) {
            if (node.seen != null) {
                List<Object> cells = new ArrayList<>(
                        List.of(node.member.id(), node.word("state"), node.word("pace")));
                cells.add(node.count("sweep"));
                COUNTS.forEach(count -> cells.add(node.count(count)));
                cells.add(Report.cell(node.word("seconds-since")));
                report.row(cells.toArray());
            }
        }
        return report;
    }
}
