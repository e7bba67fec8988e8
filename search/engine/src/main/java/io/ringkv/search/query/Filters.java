package io.ringkv.search.query;

import io.ringkv.redis.geo.Position;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.document.NumberColumn;
import io.ringkv.search.index.Cursor;
import io.ringkv.search.index.Segment;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.Words;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntToDoubleFunction;

/** The conditions that read the columns of documents. */
public final class Filters {
    private Filters() {}

    /** Parses a bound of a range. An exclusive one becomes the next number within the range. */
    public static double bound(String text, boolean isExclusive, boolean isLower)
            throws RespException {
        double bound = 0.0 + Doubles.parse(text.getBytes(StandardCharsets.UTF_8));
        if (Double.isNaN(bound)) {
            throw new RespException("Syntax error: bad " + (isLower ? "lower" : "upper") + " range "
                    + Words.quoted(text));
        }
        if (!isExclusive) {
            return bound;
        }
        return isLower ? Math.nextUp(bound) : Math.nextDown(bound);
    }

    /** Both bounds are inclusive. */
    public static Query range(Field field, double min, double max) {
        return evaluation -> {
            Segment.Column column = evaluation.segment().column(field);
            return Matches.where(
                    evaluation, evaluation.segment().range(field, min, max), document -> {
                        ByteBuffer numbers = column.get(document);
                        for (int i = 0; numbers != null && i < NumberColumn.size(numbers); i++) {
                            double number = NumberColumn.get(numbers, i);
                            if (number >= min && number <= max) {
                                return true;
                            }
                        }
                        return false;
                    });
        };
    }

    /** @param unit m, km, mi or ft */
    public static Query near(Field field, Position center, double radius, String unit)
            throws RespException {
        if (!center.isValid() || !(radius >= 0)) {
            throw new RespException("Syntax error: invalid GeoFilter coordinates or radius");
        }
        double meters = radius * Position.metersPer(unit.toLowerCase(Locale.ROOT));
        double degrees = Math.toDegrees(meters / Position.EARTH_RADIUS_METERS) + 1e-9;
        return evaluation -> {
            Segment.Column column = evaluation.segment().column(field);
            Cursor band = evaluation
                    .segment()
                    .range(field, center.latitude() - degrees, center.latitude() + degrees);
            return Matches.where(evaluation, band, document -> {
                ByteBuffer pairs = column.get(document);
                for (int i = 0; pairs != null && i < NumberColumn.size(pairs); i += 2) {
                    Position point = new Position(
                            NumberColumn.get(pairs, i), NumberColumn.get(pairs, i + 1));
                    if (center.distanceAtLeast(point) <= meters
                            && center.distanceTo(point) <= meters) {
                        return true;
                    }
                }
                return false;
            });
        };
    }

    static Query missing(Field field) {
        return evaluation -> {
            Segment.Column column = evaluation.segment().column(field);
            return Matches.where(evaluation, document -> column.get(document) == null);
        };
    }

    static Query within(VectorClause clause, double radius) {
        return evaluation -> {
            IntToDoubleFunction distances =
                    clause.distances(evaluation.segment(), evaluation.budget());
            return Matches.where(
                    evaluation, document -> distances.applyAsDouble(document) <= (float) radius);
        };
    }

    public static Query keys(List<byte[]> keys) {
        Set<ByteBuffer> wanted = new LinkedHashSet<>();
        keys.forEach(key -> wanted.add(ByteBuffer.wrap(key)));
        return evaluation -> Matches.where(
                evaluation, document -> wanted.contains(evaluation.segment().key(document)));
    }
}
