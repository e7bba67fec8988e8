package io.ringkv.node.core.execution.script;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.redis.command.ScriptSource;
import io.ringkv.script.LibraryState;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The variables of the function libraries on this shard. Only the event loop uses it; operations work on a {@link LibraryDraft}. */
public final class LibraryStates {
    private record Entry(ScriptSource source, LibraryState state) {}

    /** By name, least recently used first. */
    private final Map<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    private final Reservation memory;
    private final long bytesMax;

    public LibraryStates(MemoryAccount account, long bytesMax) {
        this.memory = account.reservation(Purpose.SCRIPTS);
        this.bytesMax = bytesMax;
    }

    @Nullable
    LibraryState get(String name, ScriptSource source) {
        Entry entry = entries.get(name);
        return entry != null && entry.source.equals(source) ? entry.state : null;
    }

    /** Resets the least recently used other libraries if all together are too large. */
    void put(String name, ScriptSource source, LibraryState state) {
        reset(name);
        memory.add(state.bytes());
        for (Iterator<Entry> oldest = entries.values().iterator();
                oldest.hasNext() && memory.bytes() > bytesMax;
                oldest.remove()) {
            memory.release(oldest.next().state.bytes());
        }
        entries.put(name, new Entry(source, state));
    }

    void reset(String name) {
        Entry removed = entries.remove(name);
        if (removed != null) {
            memory.release(removed.state.bytes());
        }
    }
}
