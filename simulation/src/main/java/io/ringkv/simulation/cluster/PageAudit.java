package io.ringkv.simulation.cluster;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;
import io.ringkv.simulation.world.SimHost;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks the pages on the nodes' disks: each is referred to exactly once, and each reference leads to a page. */
public final class PageAudit {
    private final Set<String> pages = new TreeSet<>();
    private final Set<String> references = new TreeSet<>();
    private final List<String> problems = new ArrayList<>();

    private PageAudit() {}

    /** Returns what is wrong, or not collected yet, in the slots that the nodes are replicas of. */
    public static List<String> problems(SimCluster cluster) {
        List<String> problems = new ArrayList<>();
        for (SimHost node : cluster.members()) {
            if (node.running()) {
                new PageAudit()
                        .audit(cluster, node)
                        .forEach(problem -> problems.add(node.name() + ": " + problem));
            }
        }
        return problems;
    }

    private List<String> audit(SimCluster cluster, SimHost node) {
        try (RowCursor rows = cluster.disks().of(node).scan(RowSpace.DATA)) {
            while (rows.next()) {
                Assignment assignment = cluster.view().assignment(rows.slot());
                if (assignment != null && assignment.voter(node.name()) != null) {
                    add(rows.slot(), rows.key(), Row.of(rows.row()));
                }
            }
        }
        references.stream()
                .filter(page -> !pages.contains(page))
                .findFirst()
                .ifPresent(page -> problems.add("page " + page + " is lost"));
        pages.stream()
                .filter(page -> !references.contains(page))
                .findFirst()
                .ifPresent(page -> problems.add("page " + page + " is leaked"));
        return problems;
    }

    private void add(int slot, byte[] key, Row row) {
        List<PageId> children = List.of();
        if (row.isPage() && PageKeys.isGarbageList(key)) {
            problems.add("slot " + slot + " has a garbage list");
        } else if (row.isPage() && PageKeys.isIntent(key)) {
            problems.add("slot " + slot + " has an intent");
        } else if (row.isPage() && !PageKeys.isDecision(key)) {
            pages.add(HexFormat.of().formatHex(key));
            children = Page.childrenOf(row.value());
        } else if (row.holdsCollection() && (row.type() != ValueType.JSON || row.hasPages())
                || row.holdsPagedString()) {
            children = Head.childrenOf(row);
        }
        for (PageId child : children) {
            if (!references.add(HexFormat.of().formatHex(child.rowKey(slot)))) {
                problems.add(child + " is referred to twice");
            }
        }
    }
}
