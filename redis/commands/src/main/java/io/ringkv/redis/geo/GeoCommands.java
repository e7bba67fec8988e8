package io.ringkv.redis.geo;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.redis.collection.ScoredMember;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;
import io.ringkv.redis.zset.ScoreUpdate;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Declares the geospatial commands, and implements those on single members. */
public final class GeoCommands {
    private static final String UNIT = " (M|KM|FT|MI)";
    private static final String ORDER = " [ASC|DESC] [COUNT count [ANY]]";
    private static final String WITH = " [WITHCOORD] [WITHDIST] [WITHHASH]";
    private static final String RADIUS = " radius" + UNIT + WITH + ORDER;
    private static final String STORE = " [STORE key|STOREDIST key]";
    private static final String SEARCH =
            " [FROMMEMBER member|FROMLONLAT longitude latitude] (BYRADIUS radius" + UNIT
                    + "|BYBOX width height" + UNIT + "|BYPOLYGON count (longitude latitude)...)"
                    + ORDER;

    public static final List<Command> ALL = CommandGroup.GEO.of(
            write("GEOADD key [NX|XX] [CH] (longitude latitude member)...", -5, GeoCommands::geoadd)
                    .key(1, WRITE)
                    .flags(DENYOOM)
                    .event("zadd")
                    .summary("Adds members with their positions."),
            read("GEOPOS key [member...]", -2, GeoCommands::geopos)
                    .key(1, READ)
                    .summary("Returns the positions of members."),
            read("GEOHASH key [member...]", -2, GeoCommands::geohash)
                    .key(1, READ)
                    .summary("Returns the geohashes of members."),
            read("GEODIST key member1 member2 [M|KM|FT|MI]", -4, GeoCommands::geodist)
                    .key(1, READ)
                    .summary("Returns the distance between two members."),
            read("GEOSEARCH key" + SEARCH + WITH, -7, GeoSearch::run)
                    .key(1, READ)
                    .summary("Returns the members within a circle or a box."),
            write("GEOSEARCHSTORE destination source" + SEARCH + " [STOREDIST]", -8, GeoSearch::run)
                    .key(1, WRITE)
                    .key(2, READ)
                    .flags(DENYOOM)
                    .summary("Stores the members within a circle or a box."),
            write("GEORADIUS key longitude latitude" + RADIUS + STORE, -6, GeoSearch::run)
                    .key(1, READ)
                    .keyAfter("store", 6, WRITE)
                    .keyAfter("storedist", 6, WRITE)
                    .flags(DENYOOM)
                    .event("georadiusstore")
                    .summary("Returns or stores the members within a circle."),
            write("GEORADIUSBYMEMBER key member" + RADIUS + STORE, -5, GeoSearch::run)
                    .key(1, READ)
                    .keyAfter("store", 5, WRITE)
                    .keyAfter("storedist", 5, WRITE)
                    .flags(DENYOOM)
                    .event("georadiusstore")
                    .summary("Returns or stores the members near another."),
            read("GEORADIUS_RO key longitude latitude" + RADIUS, -6, GeoSearch::run)
                    .key(1, READ)
                    .summary("Returns the members within a circle."),
            read("GEORADIUSBYMEMBER_RO key member" + RADIUS, -5, GeoSearch::run)
                    .key(1, READ)
                    .summary("Returns the members near another."));

    private GeoCommands() {}

    private static void geoadd(Args args, Keyspace keys, RespWriter out) throws RespException {
        ScoreUpdate update = new ScoreUpdate(false);
        int first = 2;
        while (args.is(first, "nx", 0) || args.is(first, "xx", 0) || args.is(first, "ch", 0)) {
            update.parseOption(args, first++);
        }
        if (first == args.count() || (args.count() - first) % 3 != 0 || update.hasNxAndXx()) {
            throw RespException.syntax();
        }
        List<ScoredMember> elements = new ArrayList<>();
        for (int i = first; i < args.count(); i += 3) {
            elements.add(
                    new ScoredMember(args.bytes(i + 2), Position.parse(args, i).score()));
        }
        update.apply(keys.openSortedSet(args.bytes(1)), elements, out);
    }

    static @Nullable Position positionOf(SortedSetValue set, byte[] member) {
        Double score = set.score(member);
        return score == null ? null : Position.ofScore(score);
    }

    private static void geopos(Args args, Keyspace keys, RespWriter out) throws RespException {
        SortedSetValue set = keys.openSortedSet(args.bytes(1));
        out.array(args.count() - 2);
        for (byte[] member : args.from(2)) {
            Position position = positionOf(set, member);
            if (position == null) {
                out.nilArray();
            } else {
                position.write(out);
            }
        }
    }

    private static void geohash(Args args, Keyspace keys, RespWriter out) throws RespException {
        SortedSetValue set = keys.openSortedSet(args.bytes(1));
        out.array(args.count() - 2);
        for (byte[] member : args.from(2)) {
            Position position = positionOf(set, member);
            out.bulkOrNil(
                    position == null
                            ? null
                            : position.geohash().getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static void geodist(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (args.count() > 5) {
            throw RespException.syntax();
        }
        double unit = args.count() == 5 ? metersPerUnit(args, 4) : 1;
        SortedSetValue set = keys.openSortedSet(args.bytes(1));
        Position one = positionOf(set, args.bytes(2));
        Position other = positionOf(set, args.bytes(3));
        if (one == null || other == null) {
            out.nil();
        } else {
            writeDistance(one.distanceTo(other) / unit, out);
        }
    }

    static double metersPerUnit(Args args, int i) throws RespException {
        return Position.metersPer(args.option(i));
    }

    static void writeDistance(double distance, RespWriter out) {
        out.bulk(BigDecimal.valueOf((long) Math.rint(distance * 10_000), 4).toPlainString());
    }
}
