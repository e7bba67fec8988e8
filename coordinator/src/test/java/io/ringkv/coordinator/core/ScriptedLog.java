package io.ringkv.coordinator.core;

import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;

import java.util.ArrayList;
import java.util.List;

/** Records the appended entries, and commits nothing by itself. */
public final class ScriptedLog implements MetadataLog {
    public final List<LogEntry> appended = new ArrayList<>();

    /** Set by the test; initially one member, whose address is unknown. */
    public LogGroup group = new LogGroup("c1", "c1", List.of(), List.of());

    @Override
    public LogGroup group() {
        return group;
    }

    @Override
    public String id() {
        return "log";
    }

    /** The requested membership changes, in order; the test completes them. */
    public final List<String> changes = new ArrayList<>();

    @Override
    public void add(long number, LogMember member) {
        changes.add(number + " add " + member.memberId() + " " + member.logAddress());
    }

    @Override
    public void remove(long number, String id) {
        changes.add(number + " remove " + id);
    }

    @Override
    public void transferLeadership() {
        changes.add("hand over");
    }

    @Override
    public void append(byte[] entry) {
        appended.add(LogEntry.decode(entry));
    }

    public LogEntry newest() {
        return appended.get(appended.size() - 1);
    }
}
