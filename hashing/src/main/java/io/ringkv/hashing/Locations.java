package io.ringkv.hashing;

/**
 * The location of a node: {@code zone}, {@code region/zone} or {@code region/}. It is stored and sent as the zone, so a
 * process that knows no regions sees each location as a zone.
 */
public final class Locations {
    /** The {@link #distance} between locations that have no region in common. */
    public static final int FAR = 2;

    private Locations() {}

    /** Either part may be empty. */
    public static String of(String region, String zone) {
        return region.isEmpty() ? zone : region + "/" + zone;
    }

    /** Returns an empty string for a location without a region. */
    public static String regionOf(String location) {
        return location.substring(0, Math.max(0, location.indexOf('/')));
    }

    static boolean hasZone(String location) {
        return !location.isEmpty() && !location.endsWith("/");
    }

    /** Returns 0 within a zone of a region, 1 within a region, and otherwise {@link #FAR}. */
    public static int distance(String one, String other) {
        int slash = one.indexOf('/');
        if (slash < 0 || !other.regionMatches(0, one, 0, slash + 1)) {
            return FAR;
        }
        return one.equals(other) && hasZone(one) ? 0 : 1;
    }
}
