package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Declaration.local;
import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Flag.NO_TOUCH;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.state.NodeReport;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code MEMORY}. What Redis counts as memory is the size of the stored data here. */
public final class MemoryCommands {
    public static final List<Command> ALL = CommandGroup.SERVER.of(container(
                    "MEMORY",
                    read("USAGE key [SAMPLES count]", -3, MemoryCommands::usage)
                            .key(2, METADATA)
                            .flags(NO_TOUCH)
                            .summary("Estimates the bytes that a key takes."),
                    session("STATS", 2, MemoryCommands::stats)
                            .summary("Returns the size of this node's data and of its heap."),
                    local(
                                    "MALLOC-STATS",
                                    2,
                                    (args, nowMs, out) -> out.verbatim(
                                            "Stats not supported for the current allocator"))
                            .summary("Replies that the JVM has no such statistics."),
                    local("PURGE", 2, (args, nowMs, out) -> out.ok()).summary("Has no effect."))
            .summary("Inspects memory usage."));

    /** The approximate size of a row without its key and value. */
    private static final int ROW_OVERHEAD_BYTES = 128;

    private MemoryCommands() {}

    private static void usage(Args args, Keyspace keys, RespWriter out) throws RespException {
        boolean hasSamples = args.count() == 5 && args.option(3).equals("samples");
        if (args.count() > 3 && (!hasSamples || args.integer(4) < 0)) {
            throw RespException.syntax();
        }
        byte[] key = args.bytes(2);
        if (keys.exists(key)) {
            out.integer(ROW_OVERHEAD_BYTES + key.length + keys.estimateBytes(key));
        } else {
            out.nil();
        }
    }

    private static void stats(Call call) throws RespException {
        List<Request> requests = NodeReport.REQUESTS;
        call.send(requests, call.gather(requests, (replies, out) -> {
            NodeReport node = new NodeReport(replies);
            long used = node.number("store-bytes");
            long keys = node.number("keys");
            Map<String, Long> fields = new LinkedHashMap<>();
            fields.put("peak.allocated", node.peakBytes());
            fields.put("total.allocated", used);
            fields.put("keys.count", keys);
            fields.put("keys.bytes-per-key", keys == 0 ? 0 : used / keys);
            fields.put("dataset.bytes", used);
            fields.put("disk.bytes", node.number("bytes-on-disk"));
            fields.put("heap.used", node.number("heap-used"));
            fields.put("heap.max", node.number("heap-max"));
            out.map(fields.size());
            fields.forEach((name, value) -> {
                out.bulk(name);
                out.integer(value);
            });
        }));
    }
}
