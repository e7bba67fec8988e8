package io.ringkv.redis.tree;

import java.nio.ByteBuffer;

/** Converts an entry directly from the bytes of its page, which are valid until the tree changes. */
@FunctionalInterface
public interface EntryReader<T> {
    EntryReader<Entry> COPY = (page, keyFrom, keyTo, valueFrom, valueTo) ->
            new Entry(Page.slice(page, keyFrom, keyTo), Page.slice(page, valueFrom, valueTo));

    EntryReader<byte[]> KEY =
            (page, keyFrom, keyTo, valueFrom, valueTo) -> Page.slice(page, keyFrom, keyTo);

    EntryReader<byte[]> VALUE =
            (page, keyFrom, keyTo, valueFrom, valueTo) -> Page.slice(page, valueFrom, valueTo);

    /** The buffer must not be changed. */
    EntryReader<ByteBuffer> VALUE_IN_PLACE = (page, keyFrom, keyTo, valueFrom, valueTo) ->
            ByteBuffer.wrap(page, valueFrom, valueTo - valueFrom);

    T read(byte[] page, int keyFrom, int keyTo, int valueFrom, int valueTo);
}
