package io.ringkv.node.core.service.copy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.collection.CommandSink;

import java.util.List;

/**
 * The Redis commands of one round. Each reply selects its database.
 */
final class CommandBuffer implements CommandSink {
    private static final int NONE = -1;

    private final boolean isTransaction;
    private ByteBuf bytes = Unpooled.buffer();
    private int selected = NONE;
    private int slot;
    private boolean isInTransaction;

    /** @param isTransaction false if they become a part of a larger one */
    CommandBuffer(boolean isTransaction) {
        this.isTransaction = isTransaction;
    }

    /** Sets the slot of the keys that follow. */
    void select(int slotOfKeys) {
        slot = slotOfKeys;
    }

    @Override
    public void accept(List<byte[]> command) {
        if (isTransaction && !isInTransaction) {
            isInTransaction = true;
            RespArray.write(CommandSink.words("MULTI"), bytes);
        }
        if (selected != Slots.databaseOf(slot)) {
            selected = Slots.databaseOf(slot);
            RespArray.write(CommandSink.words("SELECT", selected), bytes);
        }
        RespArray.write(command, bytes);
    }

    boolean isInTransaction() {
        return isInTransaction;
    }

    void commit() {
        if (isInTransaction) {
            isInTransaction = false;
            RespArray.write(CommandSink.words("EXEC"), bytes);
        }
    }

    int length() {
        return bytes.readableBytes();
    }

    byte[] take() {
        byte[] block = ByteBufUtil.getBytes(bytes);
        bytes = Unpooled.buffer();
        selected = NONE;
        return block;
    }
}
