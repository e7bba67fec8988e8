package io.ringkv.node.core;

import static io.ringkv.node.core.ScriptedNode.KEY;
import static io.ringkv.node.core.ScriptedNode.SLOT;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The messages that a client and a primary send in the tests of a node, all about one key. */
public final class Messages {
    private Messages() {}

    public static Request.Builder put(String value) {
        return Request.builder(Verb.PUT)
                .argument(KEY)
                .value(value.getBytes(StandardCharsets.UTF_8));
    }

    public static Request.Builder get() {
        return Request.builder(Verb.GET).argument(KEY);
    }

    static Request.Builder delete() {
        return Request.builder(Verb.DELETE).argument(KEY);
    }

    // ---- requests of other nodes to n1

    /** The handshake of a node with n1. */
    static Request hello(String node, long incarnation) {
        return Request.builder(Verb.HELLO)
                .option(Option.ROLE, "node")
                .option(Option.CLIENT, "ringkv/" + Formats.CURRENT)
                .option(Option.NODE, node)
                .option(Option.TO, "n1")
                .option(Option.INCARNATION, incarnation)
                .argument("1")
                .build();
    }

    public static Request confirm(long epoch, long round) {
        return Request.builder(Verb.CONFIRM)
                .option(Option.EPOCH, epoch)
                .option(Option.ROUND, round)
                .build();
    }

    // ---- the stream from a primary

    public static ReplicatedRecord record(long term, long sequence, String value) {
        byte[] key = KEY.getBytes(StandardCharsets.UTF_8);
        Version before = sequence == 1 ? Version.NONE : new Version(term, sequence - 1);
        Row row = Row.put(
                SLOT,
                key,
                new Version(term, sequence),
                null,
                value.getBytes(StandardCharsets.UTF_8));
        return new ReplicatedRecord(
                SLOT, term, before, sequence > 1, key, row, null, ReplicatedRecord.UNKNOWN_LENGTH);
    }

    static ReplicatedRecord deletion(long term, long sequence) {
        byte[] key = KEY.getBytes(StandardCharsets.UTF_8);
        Row row = Row.tombstone(SLOT, key, new Version(term, sequence), null);
        Version before = new Version(term, sequence - 1);
        return new ReplicatedRecord(
                SLOT, term, before, true, key, row, null, ReplicatedRecord.UNKNOWN_LENGTH);
    }

    public static Request replicate(long position, ReplicatedRecord... records) {
        int length =
                Arrays.stream(records).mapToInt(ReplicatedRecord::wireBytes).sum();
        byte[] block = new byte[length];
        int at = 0;
        for (ReplicatedRecord record : records) {
            at = record.encode(block, at);
        }
        return Request.builder(Verb.REPLICATE)
                .tag("s")
                .option(Option.POS, position)
                .option(Option.COUNT, records.length)
                .value(block)
                .build();
    }

    public static Request termBump(long position, long term, long slotPosition, long digest) {
        SlotReport report = new SlotReport(SLOT, term, slotPosition, false, false, digest);
        return Request.builder(Verb.SYNC_SLOT)
                .tag("s")
                .option(Option.POS, position)
                .value(SlotReport.encode(List.of(report)))
                .build();
    }

    /** Makes it the request of a client that knows the placement and retries by itself, so that the node does not. */
    public static Request.Builder direct(Request.Builder request) {
        return request.option(Option.EPOCH, 5);
    }
}
