package io.ringkv.redis.geo;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;

/** A point on the earth, in degrees. */
public record Position(double longitude, double latitude) {
    static final double LONGITUDE_MAX = 180;

    /** The limit of the Web Mercator projection. */
    static final double LATITUDE_MAX = 85.05112878;

    public static final double EARTH_RADIUS_METERS = 6372797.560856;

    private static final double ROUNDING_MARGIN = 1e-9;
    private static final String BASE_32 = "0123456789bcdefghjkmnpqrstuvwxyz";

    static Position parse(Args args, int i) throws RespException {
        Position position = new Position(args.decimal(i), args.decimal(i + 1));
        if (!position.isValid()) {
            throw new RespException("ERR invalid longitude,latitude pair "
                    + text(position.longitude) + "," + text(position.latitude));
        }
        return position;
    }

    public boolean isValid() {
        return Math.abs(longitude) <= LONGITUDE_MAX && Math.abs(latitude) <= LATITUDE_MAX;
    }

    /** @param unit in lower case */
    public static double metersPer(String unit) throws RespException {
        return switch (unit) {
            case "m" -> 1;
            case "km" -> 1_000;
            case "ft" -> 0.3048;
            case "mi" -> 1_609.34;
            default ->
                throw new RespException("ERR unsupported unit provided. please use M, KM, FT, MI");
        };
    }

    /** Java's {@code %f} differs from C's for large numbers. */
    private static String text(double degrees) {
        return Double.isInfinite(degrees)
                ? degrees > 0 ? "inf" : "-inf"
                : new BigDecimal(degrees).setScale(6, RoundingMode.HALF_EVEN).toPlainString();
    }

    static Position ofScore(double score) {
        return Cell.ofHash((long) score).center();
    }

    double score() {
        return (double) Cell.of(this, Cell.STEPS_MAX, LATITUDE_MAX).hash();
    }

    /** Returns the standard geohash, which covers all latitudes. A score has no bits for its last character. */
    String geohash() {
        long hash = Cell.of(this, Cell.STEPS_MAX, 90).hash();
        StringBuilder text = new StringBuilder();
        for (int shift = 2 * Cell.STEPS_MAX - 5; shift >= 0; shift -= 5) {
            text.append(BASE_32.charAt((int) (hash >> shift) & 0x1f));
        }
        return text.append('0').toString();
    }

    /** Returns the great-circle distance in meters, by the haversine formula. */
    public double distanceTo(Position other) {
        double east = StrictMath.sin((radians(other.longitude) - radians(longitude)) / 2);
        if (east == 0) {
            return EARTH_RADIUS_METERS * Math.abs(radians(other.latitude) - radians(latitude));
        }
        double north = StrictMath.sin((radians(other.latitude) - radians(latitude)) / 2);
        double chord = north * north
                + StrictMath.cos(radians(latitude))
                        * StrictMath.cos(radians(other.latitude))
                        * east
                        * east;
        return 2 * EARTH_RADIUS_METERS * StrictMath.asin(Math.sqrt(chord));
    }

    /** Returns at most {@link #distanceTo}, and nearly that for nearby points. It is several times as fast. */
    public double distanceAtLeast(Position other) {
        double east = sineAtLeast(Math.abs(radians(other.longitude) - radians(longitude)) / 2);
        double north = sineAtLeast(Math.abs(radians(other.latitude) - radians(latitude)) / 2);
        double chord = north * north
                + cosineAtLeast(latitude) * cosineAtLeast(other.latitude) * east * east;
        return 2 * EARTH_RADIUS_METERS * Math.sqrt(chord) * (1 - ROUNDING_MARGIN);
    }

    /** Returns the first two terms of the series, for an angle from 0 to 180 degrees in radians. */
    private static double sineAtLeast(double angle) {
        double sum = angle - angle * angle * angle * (1.0 / 6);
        return sum > 0 ? sum : 0;
    }

    private static double cosineAtLeast(double latitude) {
        return sineAtLeast(radians(90 - Math.abs(latitude)));
    }

    static double radians(double degrees) {
        return degrees * (Math.PI / 180);
    }

    void write(RespWriter out) {
        out.array(2);
        for (double degrees : new double[] {longitude, latitude}) {
            BigDecimal digits = new BigDecimal(degrees)
                    .setScale(17, RoundingMode.HALF_EVEN)
                    .stripTrailingZeros();
            out.decimal(digits.toPlainString().getBytes(StandardCharsets.US_ASCII));
        }
    }
}
