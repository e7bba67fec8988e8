package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.client.KvException;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.List;
import java.util.Objects;

/**
 * A node that the user named in a command, with the coordinator that handles requests about it. If there is no such
 * node, the error lists the existing ones.
 */
public record NamedNode(String id, CoordinatorStatus coordinator) {
    public static final String REMOVED = "REMOVED";

    public static NamedNode of(ClusterClient cluster, String id) {
        Bounds.node(id);
        return new NamedNode(id, CoordinatorStatus.fetch(cluster).requireCoordinator());
    }

    /** Sends a request to the coordinator. Throws if there is no such node, or the request fails. */
    public Reply sendChecked(Request request) {
        try {
            return coordinator.sendChecked(request);
        } catch (KvException e) {
            if (e.code().equals(ErrorCode.BAD_ARGUMENT.name())) {
                requireExists();
            }
            throw e;
        }
    }

    private void requireExists() {
        List<Item> nodes = list().items();
        if (nodes.stream().noneMatch(item -> item.word(1).equals(id))) {
            throw Servers.unknown(
                    id,
                    nodes.stream()
                            .filter(item -> !state(item).equals(REMOVED))
                            .map(item -> item.word(1))
                            .toList());
        }
    }

    /** Returns all nodes, including this one. */
    public Reply list() {
        return coordinator.sendChecked(Request.of(Verb.LIST_NODES));
    }

    /** Returns the node's state in a list of all nodes. A node that is not listed is no longer a member. */
    public String stateIn(Reply nodes) {
        return nodes.items().stream()
                .filter(item -> item.word(1).equals(id))
                .map(NamedNode::state)
                .findFirst()
                .orElse(REMOVED);
    }

    private static String state(Item item) {
        return Objects.requireNonNullElse(item.field("state"), "");
    }
}
