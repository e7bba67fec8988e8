package io.ringkv.redis.geo;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/** The area of {@code BYPOLYGON}. Its edges are straight lines in longitude and latitude. */
record Polygon(List<Position> vertices) {
    /** Parses the number of vertices, and these. */
    static Polygon parse(Args args, int at) throws RespException {
        long count = args.integer(at, Long.MIN_VALUE, Long.MAX_VALUE, "invalid number of vertices");
        if (count < 3 || count > (args.count() - at - 1) / 2) {
            throw new RespException("ERR GEOSEARCH BYPOLYGON must have at least 3 vertices");
        }
        List<Position> vertices = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            vertices.add(Position.parse(args, at + 1 + 2 * i));
        }
        return new Polygon(vertices);
    }

    /** Returns a circle that covers the polygon, around the mean direction of its vertices from the center of the earth. */
    Shape boundingCircle() {
        double x = 0;
        double y = 0;
        double z = 0;
        DoubleSummaryStatistics longitudes = new DoubleSummaryStatistics();
        DoubleSummaryStatistics latitudes = new DoubleSummaryStatistics();
        for (Position vertex : vertices) {
            double longitude = Position.radians(vertex.longitude());
            double latitude = Position.radians(vertex.latitude());
            x += StrictMath.cos(latitude) * StrictMath.cos(longitude);
            y += StrictMath.cos(latitude) * StrictMath.sin(longitude);
            z += StrictMath.sin(latitude);
            longitudes.accept(vertex.longitude());
            latitudes.accept(vertex.latitude());
        }
        double latitude = Math.toDegrees(StrictMath.atan2(z, StrictMath.hypot(x, y)));
        Position center = new Position(
                Math.toDegrees(StrictMath.atan2(y, x)),
                Math.max(-Position.LATITUDE_MAX, Math.min(Position.LATITUDE_MAX, latitude)));
        // No point is farther away than a walk along a meridian and then along a parallel.
        double degrees =
                farthest(longitudes, center.longitude()) + farthest(latitudes, center.latitude());
        double radius = Position.radians(degrees) * Position.EARTH_RADIUS_METERS;
        return new Shape(center, false, radius, radius);
    }

    private static double farthest(DoubleSummaryStatistics range, double from) {
        return Math.max(Math.abs(range.getMax() - from), Math.abs(range.getMin() - from));
    }

    /** Counts the edges that a line from the position to the east crosses. */
    boolean contains(Position position) {
        boolean isInside = false;
        Position from = vertices.get(vertices.size() - 1);
        for (Position to : vertices) {
            if ((from.latitude() > position.latitude()) != (to.latitude() > position.latitude())) {
                double share =
                        (position.latitude() - to.latitude()) / (from.latitude() - to.latitude());
                isInside ^= position.longitude()
                        < to.longitude() + share * (from.longitude() - to.longitude());
            }
            from = to;
        }
        return isInside;
    }
}
