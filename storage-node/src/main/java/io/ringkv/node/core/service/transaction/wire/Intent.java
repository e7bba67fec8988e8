package io.ringkv.node.core.service.transaction.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.execution.append.SlotChanges;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.Version;

import java.util.List;

/**
 * The changes that a batch will make in a slot if it commits. The slot stores them in one internal row, so replication,
 * transfers and failovers carry them like any data.
 *
 * <pre>
 *   batch 16 | rows: key, row | results: key, request id 24, reply | messages: kind 1, channel, payload | [flags 1] | [number 2]
 * </pre>
 *
 * Each list starts with its size, and each field without a width with its length, in four bytes.
 *
 * @param isPublishedByManager if so, the slot needs the messages only to report a gap if the manager fails
 * @param number the batch's place in a commit group of version 0.4.0, counted from 1; otherwise 0
 */
public record Intent(Version batch, SlotChanges changes, boolean isPublishedByManager, int number) {
    private static final int PUBLISHED = 1;
    private static final int FLUSHES = 2;

    /**
     * One slot of a {@link Step#PREPARE}, {@link Step#VALIDATE} or {@link Step#SYNC}.
     *
     * @param position the end of the slot's log when the batch read it; for a sync, the start of the slot's term
     * @param intent encoded; empty for a validation or a sync
     */
    public record Prepared(int slot, Version position, byte[] intent) {
        public static final byte[] NO_INTENT = {};

        public static byte[] encode(List<Prepared> slots) {
            return WireFields.encode(out -> WireFields.writeList(out, slots, prepared -> {
                out.writeShort(prepared.slot);
                WireFields.writeVersion(prepared.position, out);
                WireFields.writeBytes(prepared.intent, out);
            }));
        }

        public static List<Prepared> decode(byte[] block) {
            ByteBuf in = Unpooled.wrappedBuffer(block);
            return WireFields.readList(
                    in,
                    () -> new Prepared(
                            TransactionFields.readSlot(in),
                            WireFields.readVersion(in),
                            WireFields.readBytes(in)));
        }
    }

    public Intent(Version batch, SlotChanges changes, boolean isPublishedByManager) {
        this(batch, changes, isPublishedByManager, 0);
    }

    public byte[] encode() {
        return WireFields.encode(out -> {
            WireFields.writeVersion(batch, out);
            WireFields.writeList(out, changes.rows().entrySet(), entry -> {
                WireFields.writeBytes(entry.getKey().bytes(), out);
                WireFields.writeBytes(entry.getValue().bytes(), out);
            });
            WireFields.writeList(out, changes.results(), result -> {
                WireFields.writeBytes(result.key().bytes(), out);
                TransactionFields.writeId(out, result.id());
                WireFields.writeBytes(result.reply(), out);
            });
            WireFields.writeList(out, changes.messages(), message -> {
                out.writeByte(message.kind().ordinal());
                WireFields.writeBytes(message.channel(), out);
                WireFields.writeBytes(message.payload(), out);
            });
            int flags = (isPublishedByManager ? PUBLISHED : 0) | (changes.flushes() ? FLUSHES : 0);
            if (flags != 0) {
                out.writeByte(flags);
            }
        });
    }

    public static Intent decode(int slot, byte[] content) {
        ByteBuf in = Unpooled.wrappedBuffer(content);
        Version batch = WireFields.readVersion(in);
        SlotChanges changes = new SlotChanges();
        for (int left = in.readInt(); left > 0; left--) {
            changes.rows()
                    .put(new Key(slot, WireFields.readBytes(in)), Row.of(WireFields.readBytes(in)));
        }
        List<SlotChanges.StoredResult> results = WireFields.readList(
                in,
                () -> new SlotChanges.StoredResult(
                        new Key(slot, WireFields.readBytes(in)),
                        TransactionFields.readId(in),
                        WireFields.readBytes(in)));
        List<Message> messages = WireFields.readList(
                in,
                () -> new Message(
                        Message.Kind.values()[in.readByte()],
                        WireFields.readBytes(in),
                        WireFields.readBytes(in)));
        changes.results().addAll(results);
        changes.messages().addAll(messages);
        int flags = in.isReadable() ? in.readByte() : 0;
        if ((flags & FLUSHES) != 0) {
            changes.addFlush();
        }
        return new Intent(
                batch, changes, (flags & PUBLISHED) != 0, in.isReadable() ? in.readShort() : 0);
    }
}
