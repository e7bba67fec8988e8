package io.ringkv.node.core.service.copy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.collection.CommandSink;

import java.util.List;

/** The Redis commands of one reply of a primary. The replies of all primaries are interleaved, so each selects its database. */
final class CommandBuffer implements CommandSink {
    private static final int NONE = -1;

    private ByteBuf bytes = Unpooled.buffer();
    private int selected = NONE;
    private int slot;

    /** Sets the slot of the keys that follow. */
    void select(int slotOfKeys) {
        slot = slotOfKeys;
    }

    @Override
    public void accept(List<byte[]> command) {
        if (selected != Slots.databaseOf(slot)) {
            selected = Slots.databaseOf(slot);
            RespArray.write(CommandSink.words("SELECT", selected), bytes);
        }
        RespArray.write(command, bytes);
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
