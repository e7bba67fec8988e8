package io.ringkv.search.command;

import io.ringkv.redis.wire.RespWriter;

import java.util.List;
import java.util.function.Consumer;

/** The map in which RESP3 returns the results of a search or an aggregation. */
final class Results {
    private Results() {}

    static <T> void write(long total, List<T> results, RespWriter out, Consumer<T> writer) {
        out.map(5);
        out.simple("attributes");
        out.array(0);
        out.simple("format");
        out.simple("STRING");
        out.simple("results");
        out.array(results.size());
        results.forEach(writer);
        out.simple("total_results");
        out.integer(total);
        out.simple("warning");
        out.array(0);
    }

    /** Writes the last entry of each result, which Redis always leaves empty. */
    static void writeNoValues(RespWriter out) {
        out.simple("values");
        out.array(0);
    }
}
