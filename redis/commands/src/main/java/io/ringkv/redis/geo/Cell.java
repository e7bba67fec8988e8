package io.ringkv.redis.geo;

/** A rectangle of a grid that halves the map this many times in each direction. */
record Cell(long column, long row, int steps) {
    static final int STEPS_MAX = 26;

    static Cell of(Position position, int steps, double latitudeMax) {
        return new Cell(
                index(position.longitude(), Position.LONGITUDE_MAX, steps),
                index(position.latitude(), latitudeMax, steps),
                steps);
    }

    private static long index(double degrees, double max, int steps) {
        return (long) ((degrees + max) / (2 * max) * (1L << steps));
    }

    static Cell ofHash(long hash) {
        return new Cell(evenBits(hash >>> 1), evenBits(hash), STEPS_MAX);
    }

    /** Packs every second bit. Each step joins neighbouring runs of bits. */
    private static long evenBits(long number) {
        long bits = number & 0x5555555555555555L;
        bits = (bits | bits >>> 1) & 0x3333333333333333L;
        bits = (bits | bits >>> 2) & 0x0f0f0f0f0f0f0f0fL;
        bits = (bits | bits >>> 4) & 0x00ff00ff00ff00ffL;
        bits = (bits | bits >>> 8) & 0x0000ffff0000ffffL;
        return (bits | bits >>> 16) & 0xffffffffL;
    }

    /** Interleaves the bits of column and row, so that all finer cells within this one have consecutive hashes. */
    long hash() {
        long hash = 0;
        for (int bit = 0; bit <= steps; bit++) {
            hash |= (row >>> bit & 1) << 2 * bit | (column >>> bit & 1) << 2 * bit + 1;
        }
        return hash;
    }

    /** Returns the lowest score within the cell, or that of a later cell in the order of hashes. */
    double firstScore(int cellsLater) {
        return (double) (hash() + cellsLater << 2 * (STEPS_MAX - steps));
    }

    /** The grid wraps around at its edges. */
    Cell neighbour(int east, int north) {
        long mask = (1L << steps) - 1;
        return east == 0 && north == 0
                ? this
                : new Cell(column + east & mask, row + north & mask, steps);
    }

    /** @param edge 0 for the western one, 1 for the eastern one */
    double longitude(int edge) {
        return degrees(column + edge, Position.LONGITUDE_MAX);
    }

    /** @param edge 0 for the southern one, 1 for the northern one */
    double latitude(int edge) {
        return degrees(row + edge, Position.LATITUDE_MAX);
    }

    private double degrees(long index, double max) {
        return -max + (double) index / (1L << steps) * (2 * max);
    }

    Position center() {
        return new Position(
                Math.min(Position.LONGITUDE_MAX, (longitude(0) + longitude(1)) / 2),
                Math.min(Position.LATITUDE_MAX, (latitude(0) + latitude(1)) / 2));
    }
}
