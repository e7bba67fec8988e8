package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.cli.command.transfer.redis.copy.BoundedKeySet;
import io.ringkv.hashing.Slots;
import io.ringkv.redis.command.Args;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** What the replication streams of a live move have changed in RingKV. Thread-safe. */
public final class StreamChanges {
    /** The multi-key commands that write without reading. */
    private static final Set<String> BLIND_WRITES = Set.of("del", "unlink", "mset");

    /** Redis logs the expiry of a key as one of these, so they continue after its clients have stopped. */
    private static final Set<String> DELETES = Set.of("del", "unlink");

    /** The keys that have not been found equal since their last write. */
    public final BoundedKeySet unverified = new BoundedKeySet();

    /**
     * The keys that the move may have left in RingKV although Redis lacks them: a write has failed here, or its result
     * depends on other keys, which may have expired here first.
     */
    public final BoundedKeySet suspects = new BoundedKeySet();

    private final AtomicLong clientWrites = new AtomicLong();
    private final AtomicLong keyWrites = new AtomicLong();
    private volatile boolean hasRunScript;

    /** Call this method after the command has run. A comparison in between would otherwise count for its result. */
    void applied(int database, Args command) {
        String name = command.command().name();
        if (!DELETES.contains(name)) {
            clientWrites.incrementAndGet();
        }
        if (name.startsWith("eval")) {
            hasRunScript = true;
        }
        if (command.keys().size() > 1 && !BLIND_WRITES.contains(name)) {
            addSuspects(database, command);
        }
        keyWrites.addAndGet(command.keys().size());
        // MOVE and COPY may write their keys in another database.
        boolean mayUseOthers = command.usesOtherSlots(database);
        for (int each = 0; each < Slots.DATABASES; each++) {
            if (each == database || mayUseOthers) {
                for (byte[] key : command.keys()) {
                    unverified.add(each, key);
                }
            }
        }
    }

    /** Any argument of a command that RingKV cannot parse may be a key. */
    void skipped(int database, List<byte[]> words) {
        clientWrites.incrementAndGet();
        words.stream()
                .skip(1)
                .filter(word -> PartRequests.keyProblem(word).isEmpty())
                .forEach(word -> unverified.add(database, word));
    }

    /** Adds the keys that the command writes. Those that it only reads may belong to others. */
    void addSuspects(int database, Args command) {
        List<byte[]> written = new ArrayList<>();
        command.command().keySpecs().stream()
                .filter(spec -> spec.access().writes())
                .forEach(spec -> spec.positions().addKeys(command.words(), written));
        written.forEach(key -> suspects.add(database, key));
    }

    long keyWrites() {
        return keyWrites.get();
    }

    /** Returns the number of writes so far that cannot be expiries. */
    long clientWrites() {
        return clientWrites.get();
    }

    /** Returns why keys may have changed that {@link #unverified} lacks; empty if it has them all. */
    String gap() {
        if (hasRunScript) {
            return "Redis has replicated a script instead of its effects";
        }
        return unverified.hasOverflowed()
                ? "too many keys differ, or change faster than they are compared"
                : "";
    }
}
