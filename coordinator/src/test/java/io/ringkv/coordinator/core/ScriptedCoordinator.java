package io.ringkv.coordinator.core;

import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.model.request.Hello;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A whole coordinator on a scripted network and log. The test controls the clock, appended entries are committed at
 * once unless the test drops them, and every node responds at its address.
 */
public final class ScriptedCoordinator {
    /** A group of three coordinators, in which this one can be c1. */
    public static final List<Coordinator> THREE = List.of(
            new Coordinator("c1", "h1", 5000),
            new Coordinator("c2", "h2", 5000),
            new Coordinator("c3", "h3", 5000));

    public static final long SECOND = 1_000_000_000L;

    private static final long STEP = SECOND / 20;
    private static final int STEPS_PER_HEARTBEAT = 10;

    public final ScriptedNetwork network = new ScriptedNetwork();
    public final ScriptedLog log = new ScriptedLog();
    public final CoordinatorCore core;
    private final Map<Long, Request> heartbeats = new LinkedHashMap<>();
    private final Map<String, Optional<Reply>> helloReplies = new LinkedHashMap<>();
    private Predicate<LogEntry> dropEntries = entry -> false;
    private View savedView = View.none();
    private long now;
    private long steps;
    private int entriesHandled;
    private int connectsHandled;

    /** Creates the leader of an empty log. */
    ScriptedCoordinator() {
        this(scripted -> {});
        seconds(0.1);
    }

    /** Returns a coordinator that has just become the leader of an empty log, before its first tick. */
    static ScriptedCoordinator beforeFirstTick() {
        return new ScriptedCoordinator(core -> {});
    }

    private ScriptedCoordinator(Consumer<CoordinatorCore> prepare) {
        CoordinatorConfig config = new CoordinatorConfig(
                Cluster.ID,
                "",
                3,
                20,
                2 * SECOND,
                3 * SECOND,
                60 * SECOND,
                600 * SECOND,
                false,
                "",
                0,
                SlotSet.ALL,
                Colocation.AUTO,
                CrossSlot.STRICT);
        core = new CoordinatorCore(config, network, log, () -> 1_700_000_000_000L, what -> {});
        prepare.accept(core);
        core.start(now);
        core.leading(now, true);
    }

    /** Returns the leader of an empty log after its disk was lost; every node that it queries returns this view. */
    public static ScriptedCoordinator rebuilding(Set<String> lostNodes, View savedView) {
        ScriptedCoordinator coordinator = new ScriptedCoordinator(core -> core.rebuild(lostNodes));
        coordinator.seconds(0.1);
        coordinator.savedView = savedView;
        return coordinator;
    }

    /** Three nodes that are UP, on connections 1, 2 and 3 in incarnations 1, 2 and 3, and all slots assigned. */
    public static ScriptedCoordinator ofThree() {
        ScriptedCoordinator coordinator = new ScriptedCoordinator();
        for (int i = 1; i <= 3; i++) {
            coordinator.register(i, "n" + i, i);
        }
        coordinator.seconds(6);
        return coordinator;
    }

    /** Returns a new leader whose log has this metadata. No node has registered with it. */
    public static ScriptedCoordinator leading(Cluster cluster) {
        return new ScriptedCoordinator(core -> core.restored(0, cluster.metadata.snapshot()));
    }

    /** From now on the log fails to append these entries, and reports the failure. */
    public void dropEntries(Predicate<LogEntry> which) {
        dropEntries = which;
    }

    /** @param helloReply the reply to HELLO at this address (OK by default); empty if the address is unreachable */
    public void setHelloReply(String address, Optional<Reply> helloReply) {
        helloReplies.put(address, helloReply);
    }

    private @Nullable Reply helloReply(@Nullable String address) {
        return helloReplies.getOrDefault(address, Optional.of(Reply.ok())).orElse(null);
    }

    public long now() {
        return now;
    }

    public View view() {
        return core.view();
    }

    public Member member(String id) {
        return Objects.requireNonNull(view().member(id), id);
    }

    /** A node opens a connection and registers; it sends heartbeats if it is admitted. */
    public Reply register(long connection, String id, long incarnation) {
        return register(connection, id, incarnation, Formats.CURRENT);
    }

    /** A node opens a connection. Before format 6, its {@code HELLO} names no format. */
    public Reply hello(long connection, String id, int format) {
        core.accepted(now, connection);
        Request.Builder hello = Hello.ofNode(new Hello.Sender(id, 1, null), "").toBuilder();
        return send(
                connection,
                (format < Formats.SAFE_DEFAULTS ? hello.without(Option.CLIENT) : hello).build());
    }

    /** Registers a node whose newest format is this one. */
    public Reply register(long connection, String id, long incarnation, int format) {
        hello(connection, id, format);
        Reply reply = send(
                connection,
                Cluster.registration(id, incarnation, "d" + id.substring(1)).build());
        if (reply.isOk()) {
            heartbeats.put(
                    connection,
                    heartbeat(id, incarnation).toBuilder()
                            .option(Option.FORMAT, format)
                            .build());
        }
        return reply;
    }

    public static Request heartbeat(String id, long incarnation) {
        return Request.builder(Verb.HEARTBEAT)
                .option(Option.NODE, id)
                .option(Option.INCARNATION, incarnation)
                .option(Option.FORMAT, Formats.CURRENT)
                .build();
    }

    /** From now on the node on this connection sends these heartbeats. */
    public void setHeartbeat(long connection, Request heartbeat) {
        heartbeats.put(connection, heartbeat);
        send(connection, heartbeat);
    }

    /** Stops the heartbeats on this connection without closing it. */
    public void stopHeartbeats(long connection) {
        heartbeats.remove(connection);
    }

    public void disconnect(long connection) {
        heartbeats.remove(connection);
        core.disconnected(now, connection);
        settle();
    }

    public Reply send(long connection, Request request) {
        core.request(now, connection, 0, request);
        settle();
        return network.lastReplyOn(connection);
    }

    public void leading(boolean leading) {
        core.leading(now, leading);
        settle();
    }

    /** Simulates a process pause: the clock advances, but no events are delivered. */
    void pause(double seconds) {
        now += (long) (seconds * SECOND);
    }

    public void seconds(double seconds) {
        for (long until = now + (long) (seconds * SECOND); now < until; ) {
            now += STEP;
            core.tick(now);
            if (steps++ % STEPS_PER_HEARTBEAT == 0) {
                new ArrayList<>(heartbeats.entrySet())
                        .forEach(beat -> send(beat.getKey(), beat.getValue()));
            }
            settle();
        }
    }

    private void settle() {
        while (entriesHandled < log.appended.size()
                || connectsHandled < network.connects().size()) {
            if (entriesHandled < log.appended.size()) {
                LogEntry entry = log.appended.get(entriesHandled++);
                if (dropEntries.test(entry)) {
                    core.appendFailed(now);
                } else {
                    core.committed(now, entry.encode());
                }
            } else {
                replyAsPeer(List.copyOf(network.connects().keySet()).get(connectsHandled++));
            }
        }
    }

    private void replyAsPeer(long connection) {
        Reply helloReply = helloReply(network.connects().get(connection));
        if (helloReply == null) {
            core.disconnected(now, connection);
            return;
        }
        core.connected(now, connection);
        List<Request> sent = network.requestsOn(connection);
        Request request = sent.get(sent.size() - 1);
        Reply reply = switch (request.verb()) {
            case HELLO, INFO -> helloReply;
            case PING -> Reply.pong();
            case GET_VIEW -> ViewReplies.view(savedView, -1);
            default -> Reply.ok();
        };
        core.reply(now, connection, reply.withTag(request.tag()));
    }
}
