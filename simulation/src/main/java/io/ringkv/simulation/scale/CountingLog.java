package io.ringkv.simulation.scale;

import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The log of a single coordinator. It accepts every entry, and counts the bytes. */
final class CountingLog implements MetadataLog {
    private final Deque<byte[]> appended = new ArrayDeque<>();
    private final List<Integer> sizes = new ArrayList<>();

    @Override
    public void append(byte[] entry) {
        sizes.add(entry.length);
        appended.add(entry);
    }

    /** Returns the next entry to commit, or null. */
    byte @Nullable [] next() {
        return appended.poll();
    }

    /** Returns the size of each entry since the last call, in bytes. */
    List<Integer> takeSizes() {
        List<Integer> taken = List.copyOf(sizes);
        sizes.clear();
        return taken;
    }

    @Override
    public LogGroup group() {
        return new LogGroup("c1", "c1", List.of(), List.of());
    }

    @Override
    public String id() {
        return "scale";
    }

    @Override
    public void add(long number, LogMember member) {
        throw new IllegalStateException("this log has a single member");
    }

    @Override
    public void remove(long number, String id) {
        throw new IllegalStateException("this log has a single member");
    }

    @Override
    public void transferLeadership() {
        throw new IllegalStateException("this log has no other leader");
    }
}
