package io.ringkv.node.server;

import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.SavedView;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.StoreKind;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Finds the slots that no other disk has, according to the last saved view. The node never replaces a store with such
 * slots on its own.
 */
final class SoleReplicas {
    private SoleReplicas() {}

    static SlotSet of(DataDirectory directory) {
        Optional<SavedView> saved = directory.savedView();
        View view = saved.isEmpty() ? View.none() : ViewCodec.decode(saved.get().bytes());
        List<Disk> onlyHere = List.of(new Disk(directory.nodeId(), directory.dataId()));
        BitSet slots = new BitSet(SlotSet.SLOTS);
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            if (assigned.assignment().voters().equals(onlyHere)) {
                assigned.slots().addTo(slots);
            }
        }
        return SlotSet.of(slots);
    }

    static StoreException refusal(DataDirectory directory, SlotSet slots, StoreException cause) {
        String repair = directory.kind() == StoreKind.ROCKSDB
                ? "; if it is refused then too, its tables are damaged: before that, run 'ldb repair --db="
                        + directory.storePath()
                        + "' of RocksDB 11.8 or later, since an older one drops them all"
                : "";
        return new StoreException(
                cause.kind(),
                cause.getMessage() + "; it is the only copy of the slots " + slots
                        + " and was not quarantined. To continue with the readable part, copy "
                        + directory.storePath()
                        + " elsewhere, remove its file SYNCED, and start the node again" + repair
                        + ". Or put a backup"
                        + " back. To abandon these slots, move the whole data directory aside",
                cause);
    }
}
