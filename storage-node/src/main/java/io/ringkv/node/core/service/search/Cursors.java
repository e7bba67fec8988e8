package io.ringkv.node.core.service.search;

import io.netty.buffer.ByteBuf;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.value.Murmur64;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.service.index.LocalIndex;
import io.ringkv.node.core.service.index.Outcome;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.command.AggregateCommand;
import io.ringkv.search.command.AggregateRows;
import io.ringkv.search.schema.Words;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The aggregations that this shard keeps for {@code FT.CURSOR}. A pool of connections may read one through any node, so the
 * high bits of its id name the shard.
 */
final class Cursors {
    static final String NAME = "CURSOR";

    /** With the shard's bits, an id fits into a JavaScript number. */
    private static final int RANDOM_BITS = 29;

    private static final int SHARD_MASK = (1 << 24) - 1;
    private static final int COUNT_MAX = 4_096;

    /** @param count 0 for that of the aggregation; negative to delete the cursor */
    record Read(long cursor, long index, int count, boolean isResp3) {
        static Read of(ByteBuf in) {
            return new Read(in.readLong(), in.readLong(), in.readInt(), in.readBoolean());
        }

        Request toRequest() {
            byte[] block = WireFields.encode(out ->
                    out.writeLong(cursor).writeLong(index).writeInt(count).writeBoolean(isResp3));
            return Request.builder(Verb.SEARCH).argument(NAME).value(block).build();
        }
    }

    private static final class OpenCursor {
        final LocalIndex index;
        final AggregateRows rows;
        final AggregateCommand.CursorOptions options;
        final SearchWork work;
        long usedAt;

        OpenCursor(
                LocalIndex index,
                AggregateRows rows,
                AggregateCommand.CursorOptions options,
                SearchWork work) {
            this.index = index;
            this.rows = rows;
            this.options = options;
            this.work = work;
        }
    }

    private final SearchContext context;
    private final Map<Long, OpenCursor> byId = new LinkedHashMap<>();

    Cursors(SearchContext context) {
        this.context = context;
    }

    int count() {
        return byId.size();
    }

    private static long shardBits(String shard) {
        return Murmur64.hash(shard.getBytes(StandardCharsets.UTF_8), 0) & SHARD_MASK;
    }

    void open(
            long now,
            ClientCommand command,
            AggregateRows rows,
            AggregateCommand.CursorOptions options) {
        if (byId.size() >= COUNT_MAX) {
            command.end(SearchContext.error(
                    "ERR too many cursors are open; read them to their end, or use FT.CURSOR DEL"));
            return;
        }
        long id;
        do {
            id = shardBits(context.config().id()) << RANDOM_BITS
                    | context.ports().random().nextLong(1, 1L << RANDOM_BITS);
        } while (byId.containsKey(id));
        long index = command.index().definition().id();
        command.releaseMemory();
        byId.put(id, new OpenCursor(command.index(), rows, options, context.newWork()));
        read(now, new Read(id, index, 0, isResp3(command.call())), command::end);
    }

    private static boolean isResp3(Request call) {
        return call.longOption(Option.RESP, 2) == 3;
    }

    /** Sends a client's {@code FT.CURSOR} to the shard that has the cursor. */
    void forward(
            long now, Request call, IndexDefinition index, Primaries nodes, Consumer<Reply> respond)
            throws RespException {
        Words words = new Words(Args.of(call).from(3));
        long cursor = words.nextNumber("the cursor", Long.MIN_VALUE, Long.MAX_VALUE);
        int count = words.take("COUNT") ? (int) words.nextNumber("COUNT", 0, Integer.MAX_VALUE) : 0;
        if (words.hasNext()) {
            throw RespException.syntax();
        }
        Read read = new Read(
                cursor,
                index.id(),
                Args.of(call).name().equals("ft.cursor|del") ? -1 : count,
                isResp3(call));
        String shard = context.views().view().members().stream()
                .map(Member::id)
                .filter(id -> shardBits(id) == cursor >>> RANDOM_BITS)
                .findFirst()
                .orElse(context.config().id());
        // A retry could skip the rows of a reply that was lost.
        nodes.send(
                now,
                shard,
                read.toRequest(),
                reply -> respond.accept(
                        reply.errorClass() == ErrorClass.RETRY
                                ? SearchContext.error(
                                        "Cursor not found: its node cannot be reached")
                                : reply));
    }

    void read(long now, Read read, Consumer<Reply> respond) {
        OpenCursor cursor = byId.get(read.cursor);
        if (cursor == null
                || cursor.index.definition().id() != read.index
                || cursor.work.isRunning()) {
            respond.accept(SearchContext.error(
                    read.count < 0
                            ? "Cursor does not exist"
                            : "Cursor not found, id: " + read.cursor));
            return;
        }
        if (read.count < 0) {
            close(read.cursor, cursor);
            respond.accept(encode(read, RespWriter::ok));
            return;
        }
        int count =
                Math.min(cursor.rows.size(), read.count > 0 ? read.count : cursor.options.count());
        long bytes = cursor.rows.bytes() / Math.max(1, cursor.rows.size()) * count;
        cursor.usedAt = now;
        cursor.work.run(
                now,
                bytes,
                () -> nextRows(read, cursor, count),
                new Outcome<>(
                        (reply, at) -> {
                            if (cursor.rows.isEmpty()) {
                                close(read.cursor, cursor);
                            }
                            respond.accept(reply);
                        },
                        (failure, at) -> {
                            close(read.cursor, cursor);
                            respond.accept(context.errorFor(failure));
                        }));
    }

    private static Reply nextRows(Read read, OpenCursor cursor, int count) {
        Reply reply = encode(read, out -> {
            out.array(2);
            cursor.rows.writeNext(count, out);
            out.integer(cursor.rows.isEmpty() ? 0 : read.cursor);
        });
        cursor.work.resize(cursor.rows.bytes());
        return reply;
    }

    private static Reply encode(Read read, Consumer<RespWriter> writer) {
        return Reply.ok()
                .withBlock(WireFields.encode(
                        out -> writer.accept(new RespWriter().to(out, read.isResp3))));
    }

    private void close(long id, OpenCursor cursor) {
        cursor.work.close();
        byId.remove(id);
    }

    void tick(long now) {
        byId.values().removeIf(cursor -> {
            boolean isDropped = cursor.index.isDropped()
                    && !context.indexes().has(cursor.index.definition().id());
            boolean ends = !cursor.work.isRunning()
                    && (isDropped || now - cursor.usedAt > cursor.options.idleNanos());
            if (ends) {
                cursor.work.close();
            }
            return ends;
        });
    }
}
