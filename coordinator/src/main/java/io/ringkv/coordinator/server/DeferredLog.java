package io.ringkv.coordinator.server;

import io.ringkv.coordinator.log.RatisLog;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/**
 * The log of a coordinator that serves requests before it has found its log. Until then it reports the configured
 * members and no leader.
 */
final class DeferredLog implements MetadataLog {
    private final LogGroup initialGroup;
    private volatile @Nullable RatisLog log;

    /** @param configured the future members */
    DeferredLog(LogMember self, List<LogMember> configured) {
        initialGroup = new LogGroup(
                self.id(), "", configured.stream().map(LogMember::coordinator).toList(), List.of());
    }

    void use(RatisLog opened) {
        log = opened;
    }

    @Nullable
    RatisLog opened() {
        return log;
    }

    private void ifOpened(Consumer<RatisLog> action) {
        RatisLog opened = log;
        if (opened != null) {
            action.accept(opened);
        }
    }

    @Override
    public void append(byte[] entry) {
        ifOpened(opened -> opened.append(entry));
    }

    @Override
    public void add(long number, LogMember member) {
        ifOpened(opened -> opened.add(number, member));
    }

    @Override
    public void remove(long number, String id) {
        ifOpened(opened -> opened.remove(number, id));
    }

    @Override
    public void transferLeadership() {
        ifOpened(RatisLog::transferLeadership);
    }

    @Override
    public String id() {
        RatisLog opened = log;
        return opened == null ? "-" : opened.id();
    }

    @Override
    public LogGroup group() {
        RatisLog opened = log;
        return opened == null ? initialGroup : opened.group();
    }
}
