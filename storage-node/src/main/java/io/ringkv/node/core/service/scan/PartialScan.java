package io.ringkv.node.core.service.scan;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * One node's partial result of a query, in key order.
 *
 * @param lastScannedKey the last key that the node has examined; null if it has examined all
 * @param deleted the number of keys that it deleted
 */
record PartialScan(List<ListedKey> keys, byte @Nullable [] lastScannedKey, long deleted) {
    static final String DELETED = "deleted";
    private static final String THROUGH = "through";

    Reply toReply() {
        Reply reply = Reply.ok().with(DELETED, deleted).withBlock(ListedKeys.encode(keys));
        return lastScannedKey == null ? reply : reply.with(THROUGH, KeyText.of(lastScannedKey));
    }

    static PartialScan of(Reply reply) {
        byte[] block = reply.block();
        String lastScannedKey = reply.field(THROUGH);
        return new PartialScan(
                block == null ? List.of() : ListedKeys.decode(block),
                lastScannedKey == null ? null : KeyText.parse(lastScannedKey),
                reply.longField(DELETED, 0));
    }
}
