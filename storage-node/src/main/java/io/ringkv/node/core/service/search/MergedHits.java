package io.ringkv.node.core.service.search;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.search.document.Budget;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.ranking.Ranking;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/** Merges the sorted hits of several primaries. It decodes each hit only when it is needed. */
final class MergedHits implements Iterator<Hit> {
    private record Head(Hit hit, ByteBuf rest) {}

    private final Queue<Head> heads;
    private long total;
    private int left;

    MergedHits(List<byte[]> parts, Ranking ranking, int limit) {
        heads = new PriorityQueue<>(Comparator.comparing(Head::hit, ranking.order()));
        left = limit;
        for (byte[] part : parts) {
            ByteBuf in = Unpooled.wrappedBuffer(part);
            total += in.readLong();
            advance(in);
        }
        total = ranking.query().nearest() == null ? total : Math.min(total, ranking.depth(limit));
    }

    static byte[] encodePart(long total, List<Hit> hits) {
        return WireFields.encode(out -> {
            out.writeLong(total);
            hits.forEach(hit -> SearchFields.writeHit(hit, out));
        });
    }

    private void advance(ByteBuf in) {
        if (in.isReadable()) {
            heads.add(new Head(SearchFields.readHit(in), in));
        }
    }

    /** Returns the number of matching documents. */
    long total() {
        return total;
    }

    @Override
    public boolean hasNext() {
        return left > 0 && !heads.isEmpty();
    }

    @Override
    public Hit next() {
        Head first = heads.remove();
        advance(first.rest);
        left--;
        return first.hit;
    }

    List<Hit> toList(Budget budget) {
        List<Hit> hits = new ArrayList<>();
        forEachRemaining(hit -> {
            budget.reserve(Hit.BYTES + (long) NamedValue.BYTES * hit.values().size());
            hits.add(hit);
        });
        return hits;
    }
}
