package io.ringkv.cli.command.cluster;

import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lists the servers that can be contacted directly: the given ones, and all coordinators and nodes of the view. A
 * server's name is its id, or its address if the id is unknown.
 */
public final class Servers {
    /** One server with its address. */
    public record Server(String name, Address address) {}

    private Servers() {}

    public static List<Server> all(ClusterClient cluster, List<Address> servers) {
        Map<Address, String> names = new LinkedHashMap<>();
        servers.forEach(server -> names.put(server, server.toString()));
        View view = cluster.view();
        for (Coordinator coordinator : view.coordinators()) {
            names.put(new Address(coordinator.host(), coordinator.port()), coordinator.id());
        }
        nodes(view).forEach(node -> names.put(node.address(), node.name()));
        List<Server> all = new ArrayList<>();
        names.forEach((address, name) -> all.add(new Server(name, address)));
        return all;
    }

    public static Server node(ClusterClient cluster, String id) {
        List<Server> nodes = nodes(cluster.view());
        return nodes.stream()
                .filter(node -> node.name().equals(id))
                .findFirst()
                .orElseThrow(() -> unknown(id, nodes.stream().map(Server::name).toList()));
    }

    /** @param ids the ids of the existing nodes */
    static CommandException unknown(String id, List<String> ids) {
        return CommandException.usage("there is no node " + id + "; see: kv nodes"
                + (ids.isEmpty() ? "" : ", which has " + String.join(", ", ids)));
    }

    public static CommandException noneAnswered() {
        return new CommandException(
                ExitCode.CANNOT_CONNECT, "no node answered; list the nodes with: kv nodes");
    }

    public static List<Server> nodes(ClusterClient cluster) {
        return nodes(cluster.view());
    }

    public static List<Server> nodes(View view) {
        return members(view).stream().map(Servers::node).toList();
    }

    /** Returns the nodes that are up. */
    public static List<Server> up(View view) {
        return view.members().stream().filter(Member::isUp).map(Servers::node).toList();
    }

    /** Returns the members, except removed ones, whose processes may still run. */
    public static List<Member> members(View view) {
        return view.members().stream()
                .filter(member -> member.state() != MemberState.REMOVED)
                .toList();
    }

    public static Server node(Member member) {
        return new Server(member.id(), new Address(member.host(), member.port()));
    }
}
