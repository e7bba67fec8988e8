package io.ringkv.redis.sentinel;

import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.Sentinel;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.state.ServerState;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a Sentinel tells its clients in one view.
 *
 * @param self the id of the answering node
 * @param names the master names, which all stand for the same node
 * @param canFailOver whether a coordinator leads, which alone can name another master
 */
record Discovery(String self, List<String> names, View view, Member master, boolean canFailOver) {

    /** Returns null if the view names no node. */
    static @Nullable Discovery of(String self, List<String> names, View view, boolean canFailOver) {
        Member master = view.sentinelMaster();
        return master == null ? null : new Discovery(self, names, view, master, canFailOver);
    }

    void answer(Args args, RespWriter out) {
        switch (args.name()) {
            case "info" -> out.verbatim(info());
            case "role" -> {
                out.array(2);
                out.bulk("sentinel");
                out.array(names.size());
                names.forEach(out::bulk);
            }
            case "sentinel|myid" -> out.bulk(self);
            case "sentinel|masters" -> {
                out.array(names.size());
                names.forEach(name -> writeMaster(name, out));
            }
            case "sentinel|get-master-addr-by-name" -> writeAddress(args.text(2), out);
            default -> describe(args.option(1), args.text(2), out);
        }
    }

    private void writeAddress(String name, RespWriter out) {
        if (names.contains(name)) {
            out.array(2);
            out.bulk(master.host());
            out.bulk(Integer.toString(master.port()));
        } else {
            out.nilArray();
        }
    }

    private void describe(String subject, String name, RespWriter out) {
        if (!names.contains(name)) {
            out.error("ERR No such master with that name");
        } else if (subject.equals("master")) {
            writeMaster(name, out);
        } else if (subject.equals("sentinels")) {
            out.array(others().size());
            for (Sentinel other : others()) {
                write(fields(other.node(), memberOf(other), other.port(), "sentinel"), out);
            }
        } else if (subject.equals("ckquorum")) {
            checkQuorum(out);
        } else {
            out.array(replicas().size());
            replicas().forEach(replica -> writeReplica(replica, out));
        }
    }

    private void checkQuorum(RespWriter out) {
        String usable = (others().size() + 1) + " usable Sentinels. ";
        if (canFailOver) {
            out.simple("OK " + usable + "Quorum and failover authorization can be reached");
        } else {
            out.error(
                    "NOQUORUM " + usable
                            + "This node reaches no leading coordinator, which a failover needs; see: kv status");
        }
    }

    /** The master's node is listed too, so that a single node has a replica. */
    private List<Sentinel> replicas() {
        return view.sentinels().stream()
                .filter(each -> each.replicaPort() != 0 && view.member(each.node()) != null)
                .toList();
    }

    private String nameOf(Sentinel replica) {
        return memberOf(replica).host() + ":" + replica.replicaPort();
    }

    private void writeReplica(Sentinel replica, RespWriter out) {
        Map<String, Object> fields =
                fields(nameOf(replica), memberOf(replica), replica.replicaPort(), "slave");
        fields.put("role-reported", "slave");
        fields.put("master-link-down-time", 0);
        fields.put("master-link-status", "ok");
        fields.put("master-host", master.host());
        fields.put("master-port", master.port());
        fields.put("slave-priority", 100);
        fields.put("slave-repl-offset", 0);
        write(fields, out);
    }

    private void writeMaster(String name, RespWriter out) {
        Map<String, Object> fields = fields(name, master, master.port(), "master");
        fields.put("role-reported", "master");
        fields.put("config-epoch", view.epoch());
        fields.put("num-slaves", replicas().size());
        fields.put("num-other-sentinels", others().size());
        fields.put("quorum", 1);
        write(fields, out);
    }

    /** Predis reads these fields by position. */
    private static Map<String, Object> fields(String name, Member node, int port, String flags) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("ip", node.host());
        fields.put("port", port);
        fields.put("runid", node.id());
        fields.put("flags", flags);
        return fields;
    }

    private static void write(Map<String, Object> fields, RespWriter out) {
        out.map(fields.size());
        fields.forEach((name, value) -> {
            out.bulk(name);
            out.bulk(value.toString());
        });
    }

    private String info() {
        StringJoiner lines = new StringJoiner("\r\n", "", "\r\n");
        lines.add("# Server")
                .add("redis_version:" + ServerState.REDIS_VERSION)
                .add("redis_mode:sentinel");
        lines.add("").add("# Sentinel").add("sentinel_masters:" + names.size());
        for (int i = 0; i < names.size(); i++) {
            lines.add("master" + i + ":name=" + names.get(i) + ",status=ok,address="
                    + master.address() + ",slaves=" + replicas().size() + ",sentinels="
                    + (others().size() + 1));
        }
        return lines.toString();
    }

    private List<Sentinel> others() {
        return view.sentinels().stream()
                .filter(each -> !each.node().equals(self) && view.member(each.node()) != null)
                .toList();
    }

    private Member memberOf(Sentinel sentinel) {
        return Objects.requireNonNull(view.member(sentinel.node()));
    }

    /** Returns the events for a client that knows this earlier master; none if its address is still right. */
    List<Message> switchFrom(Member old) {
        List<Message> events = new ArrayList<>();
        if (!old.address().equals(master.address())) {
            for (String name : names) {
                events.add(event(
                        "+switch-master",
                        name,
                        old.host(),
                        old.port(),
                        master.host(),
                        master.port()));
                // The patterns of node-redis do not match +switch-master.
                events.add(event("+sdown", "master", name, old.host(), old.port()));
            }
        }
        return events;
    }

    List<Message> eventsSince(Discovery before) {
        List<Message> events = switchFrom(before.master);
        for (Sentinel other : others()) {
            if (!before.view.sentinels().contains(other)) {
                addEvents(events, "+sentinel", "sentinel", other.node(), other, other.port());
            }
        }
        addReplicaEvents(events, "+slave", before);
        before.addReplicaEvents(events, "+sdown", this);
        return events;
    }

    /** Adds events for the replicas that the other view lacks. */
    private void addReplicaEvents(List<Message> events, String channel, Discovery other) {
        for (Sentinel replica : replicas()) {
            if (!other.replicas().contains(replica)) {
                addEvents(
                        events, channel, "slave", nameOf(replica), replica, replica.replicaPort());
            }
        }
    }

    private void addEvents(
            List<Message> events,
            String channel,
            String role,
            String title,
            Sentinel node,
            int port) {
        names.forEach(name -> events.add(event(
                channel,
                role,
                title,
                memberOf(node).host(),
                port,
                "@",
                name,
                master.host(),
                master.port())));
    }

    private static Message event(String channel, Object... words) {
        String text = Stream.of(words).map(Object::toString).collect(Collectors.joining(" "));
        return new Message(
                Message.Kind.PUBLISHED,
                channel.getBytes(StandardCharsets.UTF_8),
                text.getBytes(StandardCharsets.UTF_8));
    }
}
