package io.ringkv.search.aggregate;

import io.ringkv.redis.geo.Position;
import io.ringkv.search.document.Analyzer;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.IntStream;

/** The function {@code geodistance}. Each point is a string, or a longitude and a latitude. */
final class GeoDistance {
    private static final double CENTIMETERS_PER_METER = 100;

    private GeoDistance() {}

    /** Returns meters, or NaN for an invalid point. */
    static Value of(Call call) {
        List<Value> values = IntStream.range(0, call.size()).mapToObj(call::get).toList();
        boolean startsWithString = values.size() == 2
                || (values.size() == 3 && Double.isNaN(values.get(0).asNumber()));
        int second = startsWithString ? 1 : 2;
        Position from = point(values.subList(0, second));
        Position to = point(values.subList(second, values.size()));
        return Value.of(
                from == null || to == null
                        ? Double.NaN
                        : Math.rint(from.distanceTo(to) * CENTIMETERS_PER_METER)
                                / CENTIMETERS_PER_METER);
    }

    private static @Nullable Position point(List<Value> values) {
        if (values.size() == 1) {
            return values.get(0).kind() == Value.Kind.STRING
                    ? Analyzer.parsePoint(values.get(0).string())
                    : null;
        }
        Position point = new Position(values.get(0).asNumber(), values.get(1).asNumber());
        return point.isValid() ? point : null;
    }
}
