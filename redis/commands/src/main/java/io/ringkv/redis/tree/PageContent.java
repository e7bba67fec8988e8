package io.ringkv.redis.tree;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;

/** The new value of an internal row, which has no version yet. */
public sealed interface PageContent permits Page, PageContent.Encoded {
    /** Returns the number of stored bytes. */
    int length();

    /** Returns the content as a page that the caller may change. */
    Page copy();

    Row toRow(int slot, byte[] key, Version version);

    /** It takes less memory than a {@link Page}, and need not belong to a tree. */
    record Encoded(byte[] bytes) implements PageContent {
        @Override
        public int length() {
            return bytes.length;
        }

        @Override
        public Page copy() {
            return new Page(bytes);
        }

        @Override
        public Row toRow(int slot, byte[] key, Version version) {
            return Row.page(slot, key, version, bytes);
        }
    }
}
