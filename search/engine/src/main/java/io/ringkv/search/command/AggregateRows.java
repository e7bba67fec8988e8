package io.ringkv.search.command;

import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.aggregate.Pipeline;
import io.ringkv.search.aggregate.ResultRow;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** The rows of an aggregation that the client has not read yet. For one thread at a time. */
public final class AggregateRows {
    private final long total;
    private final Queue<ResultRow> rows;
    private long bytes;

    AggregateRows(Pipeline.Result result) {
        this.total = result.total();
        this.rows = new ArrayDeque<>(result.rows());
        this.bytes = rows.stream().mapToLong(ResultRow::bytes).sum();
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns an estimate of their memory. */
    public long bytes() {
        return bytes;
    }

    /**
     * Removes up to this many rows, and writes them as the reply of an {@code FT.AGGREGATE} without a cursor. If the writer
     * throws, no row is removed.
     */
    public void writeNext(int count, RespWriter out) {
        List<ResultRow> page = rows.stream().limit(count).toList();
        if (out.isResp3()) {
            Results.write(total, page, out, row -> {
                out.map(2);
                out.simple("extra_attributes");
                row.write(out);
                Results.writeNoValues(out);
            });
        } else {
            out.array(1L + page.size());
            out.integer(total);
            page.forEach(row -> row.write(out));
        }
        for (int i = 0; i < page.size(); i++) {
            bytes -= rows.remove().bytes();
        }
    }

    /** Returns the number of rows. */
    public int size() {
        return rows.size();
    }
}
