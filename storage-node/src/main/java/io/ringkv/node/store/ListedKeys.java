package io.ringkv.node.store;

import io.ringkv.node.port.KeyCursor;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.Map;

/** A cursor over a range of a memory store's key list. */
final class ListedKeys implements KeyCursor {
    private final Iterator<Map.Entry<byte[], Integer>> rest;
    private Map.@Nullable Entry<byte[], Integer> here;

    ListedKeys(Iterator<Map.Entry<byte[], Integer>> rest) {
        this.rest = rest;
    }

    @Override
    public boolean next() {
        here = rest.hasNext() ? rest.next() : null;
        return here != null;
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
        if (here == null) {
            throw new IllegalStateException("the cursor is not positioned on a key");
        }
        return here;
    }

    @Override
    public void close() {
        here = null;
    }
}
