package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;

/** A key of an RDB snapshot. */
record SnapshotKey(long database, byte[] bytes, long expiryMs) {
    Request put(byte[] string) {
        return expiryMs == Row.NEVER
                ? Request.of(Verb.PUT, bytes, string)
                : Request.builder(Verb.PUT)
                        .argument(bytes)
                        .value(string)
                        .option(Option.UNTIL, expiryMs)
                        .build();
    }

    @Override
    public String toString() {
        return KeyText.forMessage(database, bytes);
    }
}
