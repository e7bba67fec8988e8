package io.ringkv.node.core.execution.script;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.node.core.execution.buffer.SlotLogPosition;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Collects the keys that a script reads for a tracking client. They travel at the end of the reply's block, so they
 * survive wherever a reply is cached or stored.
 */
public final class ReadKeys {
    /** The field that says where the keys start in the block. */
    private static final String OFFSET = "read-keys";

    private static final int BYTES_MAX = 256 << 10;
    private static final int ENTRY_BYTES = 64;

    /** A key, and a position in its slot's log up to which the script has seen all writes. */
    public record Read(byte[] key, Version position) {}

    private final OperationStore store;
    private final Map<byte[], Read> reads = new TreeMap<>(Arrays::compareUnsigned);
    private long bytes;

    ReadKeys(OperationStore store) {
        this.store = store;
    }

    void add(byte[] key) {
        if (bytes <= BYTES_MAX && !reads.containsKey(key)) {
            SlotLogPosition position = store.rowsOf(key).position();
            reads.put(key, new Read(key, new Version(position.term(), position.lastSequence())));
            bytes += ENTRY_BYTES + key.length;
        }
    }

    /** Makes the client drop its whole cache, as too many keys do. */
    void addUnknownKeys() {
        bytes = BYTES_MAX + 1L;
    }

    Reply addTo(Reply reply) {
        byte[] block = reply.block();
        if (block == null || bytes == 0) {
            return reply;
        }
        Reply marked = reply.with(OFFSET, block.length);
        if (bytes > BYTES_MAX
                || block.length + bytes > store.limits().protocol().operationBytesMax()) {
            return marked;
        }
        store.limits().memory().require(block.length + bytes);
        byte[] keys = encode(reads.values());
        return marked.withBlock(ByteBuffer.allocate(block.length + keys.length)
                .put(block)
                .put(keys)
                .array());
    }

    /**
     * Returns the reply of a script without its keys.
     *
     * @param action takes the keys, if it has read any; an empty list if they were too many
     */
    public static Reply removeFrom(Reply reply, Consumer<List<Read>> action) {
        int offset = (int) reply.longField(OFFSET, -1);
        byte[] block = reply.block();
        if (offset < 0 || block == null) {
            return reply;
        }
        action.accept(
                offset == block.length
                        ? List.of()
                        : decode(Arrays.copyOfRange(block, offset, block.length)));
        return reply.withBlock(Arrays.copyOf(block, offset));
    }

    public static byte[] encode(Collection<Read> reads) {
        return WireFields.encode(out -> reads.forEach(read -> {
            WireFields.writeBytes(read.key, out);
            WireFields.writeVersion(read.position, out);
        }));
    }

    /** Throws IllegalArgumentException or IndexOutOfBoundsException if the bytes are malformed. */
    public static List<Read> decode(byte[] encoded) {
        List<Read> reads = new ArrayList<>();
        for (ByteBuf in = Unpooled.wrappedBuffer(encoded); in.isReadable(); ) {
            reads.add(new Read(
                    ByteBufUtil.getBytes(in.readSlice(in.readInt())),
                    new Version(in.readLong(), in.readLong())));
        }
        return reads;
    }
}
