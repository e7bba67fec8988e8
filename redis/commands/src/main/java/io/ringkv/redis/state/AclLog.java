package io.ringkv.redis.state;

import static io.ringkv.redis.command.Declaration.write;

import io.ringkv.model.access.Denial;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The recent requests and logins that a server has denied, for {@code ACL LOG}. Thread-safe. */
public final class AclLog {
    private static final int ENTRIES_MAX = 128;
    private static final int NAME_CHARS_MAX = 256;

    /** Equal denials within this time share an entry. */
    private static final long GROUPING_MS = 60_000;

    /** Where a command was called. */
    public enum Context {
        TOPLEVEL,
        MULTI,
        LUA
    }

    /** Why a request was denied, in Redis' words, and what it has tried to access. */
    private record Event(String reason, String context, String object, String user) {}

    private record Entry(
            Event event, long id, long count, long createdMs, long updatedMs, String client) {}

    /** The newest is first. */
    private final Deque<Entry> entries = new ArrayDeque<>();

    private final Map<String, Long> countsByReason = new TreeMap<>();
    private long nextId;

    /** @param client the connection's line of {@code CLIENT LIST} */
    public void denied(Denial denial, Context context, String user, String client, long nowMs) {
        String reason = denial.kind().name().toLowerCase(Locale.ROOT);
        add(
                new Event(
                        reason,
                        context.name().toLowerCase(Locale.ROOT),
                        shortened(denial.name()),
                        user),
                client,
                nowMs);
    }

    public void loginFailed(String user, String client, long nowMs) {
        add(new Event("auth", "toplevel", "AUTH", shortened(user)), client, nowMs);
    }

    public static String shortened(String name) {
        return name.substring(0, Math.min(name.length(), NAME_CHARS_MAX));
    }

    private synchronized void add(Event event, String client, long nowMs) {
        countsByReason.merge(event.reason, 1L, Long::sum);
        Entry earlier = entries.stream()
                .filter(entry -> entry.event.equals(event) && nowMs - entry.updatedMs < GROUPING_MS)
                .findFirst()
                .orElse(null);
        if (earlier == null) {
            entries.addFirst(new Entry(event, nextId++, 1, nowMs, nowMs, client));
        } else {
            entries.remove(earlier);
            entries.addFirst(new Entry(
                    event, earlier.id, earlier.count + 1, earlier.createdMs, nowMs, client));
        }
        if (entries.size() > ENTRIES_MAX) {
            entries.removeLast();
        }
    }

    public synchronized void clear() {
        entries.clear();
    }

    public synchronized long count(String reason) {
        return countsByReason.getOrDefault(reason, 0L);
    }

    synchronized void resetCounts() {
        countsByReason.clear();
    }

    /** Writes the newest entries. */
    public synchronized void write(long countMax, long nowMs, RespWriter out) {
        out.array(Math.min(countMax, entries.size()));
        entries.stream().limit(countMax).forEach(entry -> write(entry, nowMs, out));
    }

    private static void write(Entry entry, long nowMs, RespWriter out) {
        Event event = entry.event;
        out.map(10);
        out.bulk("count");
        out.integer(entry.count);
        List.of(
                        "reason",
                        event.reason,
                        "context",
                        event.context,
                        "object",
                        event.object,
                        "username",
                        event.user)
                .forEach(out::bulk);
        out.bulk("age-seconds");
        out.decimal((nowMs - entry.updatedMs) / 1000.0);
        out.bulk("client-info");
        out.bulk(entry.client.strip());
        out.bulk("entry-id");
        out.integer(entry.id);
        out.bulk("timestamp-created");
        out.integer(entry.createdMs);
        out.bulk("timestamp-last-updated");
        out.integer(entry.updatedMs);
    }
}
