package io.ringkv.node.warmup;

import io.ringkv.node.port.DiskEvents;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.view.View;
import io.ringkv.runtime.ServerLoop;

import java.util.function.Consumer;

/** Reports everything as durable at once. Scratch data need not survive, and its syncs would delay those of real data. */
record ScratchDisk(ServerLoop loop) implements NodeDisk {
    @Override
    public void saveView(View view) {
        report(core -> core.viewSaved(loop.now(), view.epoch()));
    }

    @Override
    public void saveUsers(Users users) {
        report(core -> core.usersSaved(loop.now(), users));
    }

    @Override
    public void registered(long incarnation, boolean suspect) {
        // A scratch node never restarts.
    }

    @Override
    public void sync(long batch) {
        report(core -> core.synced(loop.now(), batch));
    }

    @Override
    public void markSuspectAndExit(StoreException cause) {
        throw cause;
    }

    private void report(Consumer<DiskEvents> event) {
        loop.execute(actor -> event.accept((DiskEvents) actor));
    }
}
