package io.ringkv.search.lucene;

import io.ringkv.search.index.Cursor;

import org.apache.lucene.document.LongPoint;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.PointValues;
import org.apache.lucene.util.DocIdSetBuilder;
import org.apache.lucene.util.NumericUtils;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Objects;

/**
 * The documents with a point in a closed range. They are collected at the first advance, which
 * never comes if another condition of the query is more selective.
 */
final class PointRange implements Cursor {
    private final PointValues points;
    private final int size;
    private final long min;
    private final long max;
    private long cost = -1;
    private @Nullable Cursor collected;

    private PointRange(PointValues points, int size, long min, long max) {
        this.points = points;
        this.size = size;
        this.min = min;
        this.max = max;
    }

    static Cursor of(LeafReader reader, String name, long min, long max) {
        return Io.get(() -> {
            PointValues points = reader.getPointValues(name);
            return points == null
                    ? IteratorCursor.empty()
                    : new PointRange(points, reader.maxDoc(), min, max);
        });
    }

    /** Keeps the order of numbers. Adding zero makes the two zeros equal. */
    static long pointOf(double number) {
        return NumericUtils.doubleToSortableLong(number + 0.0);
    }

    @Override
    public long cost() {
        if (cost < 0) {
            cost = points.estimateDocCount(new Visitor());
        }
        return cost;
    }

    @Override
    public int advance(int target) {
        if (collected == null) {
            collected = Io.get(this::collect);
        }
        return collected.advance(target);
    }

    private Cursor collect() throws IOException {
        Visitor visitor = new Visitor();
        points.intersect(visitor);
        return new IteratorCursor(visitor.found.build().iterator());
    }

    private final class Visitor implements PointValues.IntersectVisitor {
        private final DocIdSetBuilder found = new DocIdSetBuilder(size);
        private DocIdSetBuilder.@Nullable BulkAdder adder;

        @Override
        public void grow(int count) {
            adder = found.grow(count);
        }

        @Override
        public void visit(int document) {
            Objects.requireNonNull(adder).add(document);
        }

        @Override
        public void visit(int document, byte[] packed) {
            long point = LongPoint.decodeDimension(packed, 0);
            if (point >= min && point <= max) {
                visit(document);
            }
        }

        @Override
        public PointValues.Relation compare(byte[] packedLow, byte[] packedHigh) {
            long low = LongPoint.decodeDimension(packedLow, 0);
            long high = LongPoint.decodeDimension(packedHigh, 0);
            if (high < min || low > max) {
                return PointValues.Relation.CELL_OUTSIDE_QUERY;
            }
            return low >= min && high <= max
                    ? PointValues.Relation.CELL_INSIDE_QUERY
                    : PointValues.Relation.CELL_CROSSES_QUERY;
        }
    }
}
