package io.ringkv.redis.geo;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ScoredMember;
import io.ringkv.redis.collection.SortedSetBuilder;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** One {@code GEOSEARCH} or {@code GEORADIUS}, in any of their variants. */
final class GeoSearch {
    private static final int BYTES_PER_MATCH = 100;
    private static final int STEPS_PER_CANDIDATE = 2;
    private static final int VERTICES_PER_STEP = 16;
    private static final Position ORIGIN = new Position(0, 0);

    /** @param distance in the unit of the command */
    private record Match(ScoredMember element, double distance) {}

    private final Args args;
    private final SortedSetValue set;
    private final boolean isSearch;
    private byte @Nullable [] destination;
    private boolean storesDistance;
    private boolean withDistance;
    private boolean withHash;
    private boolean withPosition;
    private boolean takesAny;
    private int order;
    private long count;

    /** The option that gave the center, in lower case. */
    private String from = "";

    private Position center = ORIGIN;
    private @Nullable Shape extent;
    private @Nullable Polygon polygon;
    private double unit = 1;

    /** Nothing farther from the center can be in the result. */
    private double metersMax;

    private GeoSearch(Args args, Keyspace keys) throws RespException {
        this.args = args;
        isSearch = args.name().startsWith("geosearch");
        destination = isSearch && args.writes() ? args.bytes(1) : null;
        int at = destination == null ? 2 : 3;
        set = keys.openSortedSet(args.bytes(at - 1));
        if (!isSearch) {
            at = parseCenter(at, args.name().contains("bymember"));
            // Redis does not check the radius around a member of a missing key.
            at = set.size() == 0 && at == 3 ? at + 2 : parseExtent(at, false);
        }
        while (at < args.count()) {
            at = parseOption(at);
        }
        validate();
    }

    static void run(Args args, Keyspace keys, RespWriter out) throws RespException {
        GeoSearch search = new GeoSearch(args, keys);
        List<Match> matches = search.find(keys);
        if (search.destination == null) {
            out.array(matches.size());
            matches.forEach(match -> search.write(match, out));
            return;
        }
        SortedSetBuilder stored =
                new SortedSetBuilder(keys.replace(search.destination, ValueType.ZSET));
        for (Match match : matches) {
            stored.add(
                    match.element.member(),
                    search.storesDistance ? match.distance : match.element.score());
        }
        out.integer(stored.build().size());
    }

    private int parseCenter(int at, boolean isMember) throws RespException {
        Position position =
                isMember ? GeoCommands.positionOf(set, args.bytes(at)) : Position.parse(args, at);
        if (position == null && set.size() > 0) {
            throw new RespException("ERR could not decode requested zset member");
        }
        center = position == null ? ORIGIN : position;
        return isMember ? at + 1 : at + 2;
    }

    private int parseExtent(int at, boolean isBox) throws RespException {
        double width = length(at, isBox ? "width" : "radius");
        double height = isBox ? length(at + 1, "height") : width;
        if (width < 0 || height < 0) {
            throw new RespException(
                    isBox
                            ? "ERR height or width cannot be negative"
                            : "ERR radius cannot be negative");
        }
        int unitIndex = isBox ? at + 2 : at + 1;
        unit = GeoCommands.metersPerUnit(args, unitIndex);
        extent = new Shape(
                ORIGIN, isBox, width * unit / (isBox ? 2 : 1), height * unit / (isBox ? 2 : 1));
        return unitIndex + 1;
    }

    private double length(int i, String what) throws RespException {
        double length = Doubles.parse(args.bytes(i));
        if (Double.isNaN(length)) {
            throw new RespException("ERR need numeric " + what);
        }
        return length;
    }

    /** Returns the index after the option. */
    private int parseOption(int at) throws RespException {
        String option = args.option(at);
        switch (option) {
            case "withdist" -> withDistance = true;
            case "withhash" -> withHash = true;
            case "withcoord" -> withPosition = true;
            case "any" -> takesAny = true;
            case "asc" -> order = 1;
            case "desc" -> order = -1;
            default -> {
                return isSearch && !option.equals("count")
                        ? parseSearchOption(at, option)
                        : parseValueOption(at);
            }
        }
        return at + 1;
    }

    private int parseValueOption(int at) throws RespException {
        if (args.is(at, "count", 1)) {
            args.integer(at + 1);
            count = args.integer(at + 1, 1, Long.MAX_VALUE, "COUNT must be > 0");
        } else if (args.writes() && (args.is(at, "store", 1) || args.is(at, "storedist", 1))) {
            destination = args.bytes(at + 1);
            storesDistance = args.is(at, "storedist", 1);
        } else {
            throw RespException.syntax();
        }
        return at + 2;
    }

    private int parseSearchOption(int at, String option) throws RespException {
        if (args.writes() && option.equals("storedist")) {
            storesDistance = true;
            return at + 1;
        }
        if (args.is(at, "bypolygon", 1) && from.isEmpty() && extent == null) {
            from = option;
            polygon = Polygon.parse(args, at + 1);
            extent = polygon.boundingCircle();
            center = extent.center();
            return at + 2 + 2 * polygon.vertices().size();
        }
        if ((args.is(at, "frommember", 1) || args.is(at, "fromlonlat", 2))
                && (from.isEmpty() || from.equals(option))) {
            from = option;
            return parseCenter(at + 1, option.equals("frommember"));
        }
        boolean isBox = args.is(at, "bybox", 3);
        if ((isBox || args.is(at, "byradius", 2))
                && polygon == null
                && (extent == null || extent.isBox() == isBox)) {
            return parseExtent(at + 1, isBox);
        }
        throw RespException.syntax();
    }

    private void validate() throws RespException {
        if (destination != null && (withDistance || withHash || withPosition)) {
            throw new RespException(
                    "ERR " + (isSearch ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS")
                            + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
        if (isSearch && (from.isEmpty() || extent == null)) {
            throw new RespException("ERR exactly one of "
                    + (from.isEmpty() ? "FROMMEMBER or FROMLONLAT" : "BYRADIUS and BYBOX")
                    + " can be specified for " + args.text(0));
        }
        if (takesAny && count == 0) {
            throw new RespException("ERR the ANY argument requires COUNT argument");
        }
    }

    private List<Match> find(Keyspace keys) {
        List<Match> matches = new ArrayList<>();
        if (extent != null) {
            Shape shape =
                    new Shape(center, extent.isBox(), extent.halfWidth(), extent.halfHeight());
            metersMax = shape.halfWidth() + (shape.isBox() ? shape.halfHeight() : 0);
            shape.cells().forEach(cell -> collect(shape, cell, matches, keys));
        }
        sortAndLimit(matches);
        return matches;
    }

    private void sortAndLimit(List<Match> matches) {
        if (order != 0 || count > 0 && !takesAny) {
            Comparator<Match> nearestFirst = Comparator.comparingDouble(Match::distance);
            matches.sort(order < 0 ? nearestFirst.reversed() : nearestFirst);
        }
        if (count > 0 && matches.size() > count) {
            matches.subList((int) count, matches.size()).clear();
            metersMax = order < 0 ? metersMax : matches.get(matches.size() - 1).distance * unit;
        }
    }

    private void collect(Shape shape, Cell cell, List<Match> matches, Keyspace keys) {
        long first = set.countBelow(cell.firstScore(0), false);
        for (ScoredMember element :
                set.range(first, set.countBelow(cell.firstScore(1), false), false)) {
            if (takesAny && matches.size() >= count) {
                return;
            }
            keys.spend(STEPS_PER_CANDIDATE
                    + (polygon == null ? 0 : polygon.vertices().size() / VERTICES_PER_STEP));
            Position position = Position.ofScore(element.score());
            Double meters = center.distanceAtLeast(position) > metersMax
                    ? null
                    : shape.distanceTo(position);
            if (meters != null && (polygon == null || polygon.contains(position))) {
                keys.reserve(BYTES_PER_MATCH + element.member().length);
                matches.add(new Match(element, meters / unit));
            }
            if (count > 0 && matches.size() - count > count / 2) {
                sortAndLimit(matches);
            }
        }
    }

    private void write(Match match, RespWriter out) {
        int details = (withDistance ? 1 : 0) + (withHash ? 1 : 0) + (withPosition ? 1 : 0);
        if (details > 0) {
            out.array(1 + details);
        }
        out.bulk(match.element.member());
        if (withDistance) {
            GeoCommands.writeDistance(match.distance, out);
        }
        if (withHash) {
            out.integer((long) match.element.score());
        }
        if (withPosition) {
            Position.ofScore(match.element.score()).write(out);
        }
    }
}
