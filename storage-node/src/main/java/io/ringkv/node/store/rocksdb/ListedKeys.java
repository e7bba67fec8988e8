package io.ringkv.node.store.rocksdb;

import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.store.RowKeys;

/** A cursor over a range of the key list. Each entry's value is the key's slot. */
final class ListedKeys implements KeyCursor {
    private final RocksDbCursor stored;

    ListedKeys(RocksDbCursor stored) {
        this.stored = stored;
    }

    @Override
    public boolean next() {
        return stored.next();
    }

    @Override
    public int slot() {
        byte[] slot = stored.row();
        return (slot[0] & 0xff) << 8 | slot[1] & 0xff;
    }

    @Override
    public byte[] key() {
        return RowKeys.keyOfKeyListEntry(stored.storedKey());
    }

    @Override
    public void close() {
        stored.close();
    }
}
