package io.ringkv.node.core.execution.write;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.BusyScript;
import io.ringkv.model.actor.Network;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.execution.background.ScriptKill;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Tells all nodes in which databases a script has run for longer than {@code busy-reply-threshold}. The primary
 * repeats that on every tick, and the others forget it soon, so a failover needs no cleanup.
 */
public final class BusyScripts {
    private static final String SUBCOMMAND = "BUSY";
    private static final long LIFE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Network network;
    private final Peers peers;
    private final LongOperations longOperations;

    /** When each busy database was last announced. */
    private final Map<Integer, Long> announcedAt = new TreeMap<>();

    private long thresholdMs;

    public BusyScripts(Network network, Peers peers, LongOperations longOperations) {
        this.network = network;
        this.peers = peers;
        this.longOperations = longOperations;
        longOperations.onUnlock(this::unlocked);
    }

    public void use(Settings settings) {
        thresholdMs = settings.number(Setting.BUSY_REPLY_THRESHOLD);
    }

    public static boolean isAnnouncement(Request script) {
        return script.argumentCount() > 1 && script.argument(0).equals(SUBCOMMAND);
    }

    public void tick(long now) {
        if (thresholdMs > 0) {
            longOperations.forEachRunning((operation, startedAt) -> announceIfBusy(
                    now, operation, Duration.ofNanos(now - startedAt).toMillis()));
        }
        announcedAt.entrySet().stream()
                .filter(entry -> now - entry.getValue() > LIFE_NANOS)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::clear);
    }

    private void announceIfBusy(long now, Operation operation, long runMs) {

        int database = Slots.databaseOf(operation.slot());
        if (runMs < thresholdMs || !operation.action().hasScript()) {
            return;
        }
        ScriptCall call = ScriptKill.firstScript(operation.action());
        Request announcement = announcement(database)
                .argument(Long.toString(runMs))
                .argument(Integer.toString(call.keys().size()))
                .argument(Objects.requireNonNullElse(call.function(), ""))
                .build();
        receive(now, announcement);
        broadcast(announcement);
    }

    /** Comes before the script's reply, so that the next command of its client is not refused. */
    private void unlocked(int slot) {
        int database = Slots.databaseOf(slot);
        if (announcedAt.containsKey(database)) {
            clear(database);
            broadcast(announcement(database).build());
        }
    }

    private static Request.Builder announcement(int database) {
        return Request.builder(Verb.SCRIPT)
                .argument(SUBCOMMAND)
                .argument(Integer.toString(database));
    }

    private void broadcast(Request announcement) {
        peers.all().stream().filter(Peer::ready).forEach(peer -> peer.sendOneWay(announcement));
    }

    /** Takes an announcement. One that names only the database means that its script has ended. */
    public void receive(long now, Request announcement) {
        int database = Integer.parseInt(announcement.argument(1));
        if (announcement.argumentCount() == 2) {
            clear(database);
            return;
        }
        announcedAt.put(database, now);
        network.setBusy(
                database,
                new BusyScript(
                        announcement.argument(4),
                        Integer.parseInt(announcement.argument(3)),
                        Long.parseLong(announcement.argument(2))));
    }

    private void clear(int database) {
        announcedAt.remove(database);
        network.setBusy(database, null);
    }
}
