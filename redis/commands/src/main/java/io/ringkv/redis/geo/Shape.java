package io.ringkv.redis.geo;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A circle or a box around a center.
 *
 * @param halfWidth in meters; the radius of a circle
 */
record Shape(Position center, boolean isBox, double halfWidth, double halfHeight) {
    private static final double HALF_EQUATOR_METERS = 20037726.37;

    /** The directions of the neighbours, as east and north, in the order in which Redis returns unsorted results. */
    private static final int[][] DIRECTIONS = {
        {0, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}
    };

    /** Returns the distance from the center in meters; null if the position is outside. */
    @Nullable
    Double distanceTo(Position position) {
        double distance = center.distanceTo(position);
        if (!isBox) {
            return distance <= halfWidth ? distance : null;
        }
        Position level = new Position(center.longitude(), position.latitude());
        return level.distanceTo(center) <= halfHeight && position.distanceTo(level) <= halfWidth
                ? distance
                : null;
    }

    /** Returns up to nine cells that together cover the shape. */
    Set<Cell> cells() {
        double height = Math.toDegrees(halfHeight / Position.EARTH_RADIUS_METERS);
        double polewards = center.latitude() + (center.latitude() < 0 ? -height : height);
        double width = Math.toDegrees(halfWidth
                / Position.EARTH_RADIUS_METERS
                / StrictMath.cos(Position.radians(polewards)));
        Cell middle = Cell.of(center, steps(), Position.LATITUDE_MAX);
        boolean isTooFine = middle.neighbour(0, 1).latitude(1) < center.latitude() + height
                || middle.neighbour(0, -1).latitude(0) > center.latitude() - height
                || middle.neighbour(1, 0).longitude(1) < center.longitude() + width
                || middle.neighbour(-1, 0).longitude(0) > center.longitude() - width;
        if (isTooFine && middle.steps() > 1) {
            middle = Cell.of(center, middle.steps() - 1, Position.LATITUDE_MAX);
        }
        Set<Cell> cells = new LinkedHashSet<>();
        for (int[] direction : DIRECTIONS) {
            boolean isBeyond = direction[1] < 0 && middle.latitude(0) < center.latitude() - height
                    || direction[1] > 0 && middle.latitude(1) > center.latitude() + height
                    || direction[0] < 0 && middle.longitude(0) < center.longitude() - width
                    || direction[0] > 0 && middle.longitude(1) > center.longitude() + width;
            if (!isBeyond || middle.steps() < 2) {
                cells.add(middle.neighbour(direction[0], direction[1]));
            }
        }
        return cells;
    }

    /** Estimates the finest grid whose cells are larger than the shape. Cells get narrower towards the poles. */
    private int steps() {
        int steps = -1;
        double radius = isBox ? Math.hypot(halfWidth, halfHeight) : halfWidth;
        for (; radius < HALF_EQUATOR_METERS && steps < 2 * Cell.STEPS_MAX; radius *= 2) {
            steps++;
        }
        double latitude = Math.abs(center.latitude());
        return Math.max(
                1, Math.min(Cell.STEPS_MAX, steps - (latitude > 80 ? 2 : latitude > 66 ? 1 : 0)));
    }
}
