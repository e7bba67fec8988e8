package io.ringkv.node.store;

import io.ringkv.node.port.KeyCursor;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.Map;

/** A cursor over a range of a memory store's key list. */
final class ListedKeys implements KeyCursor {
    private final Iterator<Map.Entry<byte[], Integer>> rest;
    private Map.@Nullable Entry<byte[], Integer> entry;

    ListedKeys(Iterator<Map.Entry<byte[], Integer>> rest) {
        this.rest = rest;
    }

    @Override
    public boolean next() {
        entry = rest.hasNext() ? rest.next() : null;
        return entry != null;
    }

    @Override
    public int slot() {
        return current().getValue();
    }

    @Override
    public byte[] key() {
        return current().getKey();
    }

    private Map.Entry<byte[], Integer> current() {
        if (entry == null) {
            throw new IllegalStateException("the cursor is not positioned on a key");
        }
        return entry;
    }

    @Override
    public void close() {
        entry = null;
    }
}
