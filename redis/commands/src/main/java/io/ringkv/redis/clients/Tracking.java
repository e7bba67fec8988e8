package io.ringkv.redis.clients;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The options of {@code CLIENT TRACKING ON}, which decide for which keys a connection gets invalidations. */
public final class Tracking {
    private static final int PREFIXES_MAX = 1_000;

    private final List<byte[]> prefixes = new ArrayList<>();
    private long redirect;
    private boolean broadcast;
    private boolean optIn;
    private boolean optOut;
    private boolean noLoop;

    /** Whether {@code CLIENT CACHING} applies to the next command. */
    private boolean hasCachingChoice;

    private Tracking() {}

    /** Returns null for {@code OFF}. */
    public static @Nullable Tracking parse(Args args) throws RespException {
        Tracking tracking = new Tracking();
        for (int i = 3; i < args.count(); i++) {
            i = tracking.parseOption(args, i);
        }
        if (args.is(2, "off", 0)) {
            return null;
        }
        if (!args.is(2, "on", 0)) {
            throw RespException.syntax();
        }
        tracking.validate();
        if (tracking.broadcast && tracking.prefixes.isEmpty()) {
            tracking.prefixes.add(new byte[0]);
        }
        return tracking;
    }

    /** Returns the index of the option's last word. */
    private int parseOption(Args args, int i) throws RespException {
        if (args.is(i, "redirect", 1)) {
            redirect = args.integer(i + 1);
            return i + 1;
        }
        if (args.is(i, "prefix", 1)) {
            prefixes.add(args.bytes(i + 1));
            return i + 1;
        }
        switch (args.option(i)) {
            case "bcast" -> broadcast = true;
            case "optin" -> optIn = true;
            case "optout" -> optOut = true;
            case "noloop" -> noLoop = true;
            default -> throw RespException.syntax();
        }
        return i;
    }

    private void validate() throws RespException {
        if (!broadcast && !prefixes.isEmpty()) {
            throw new RespException("ERR PREFIX option requires BCAST mode to be enabled");
        }
        if (broadcast && (optIn || optOut)) {
            throw new RespException("ERR OPTIN and OPTOUT are not compatible with BCAST");
        }
        if (optIn && optOut) {
            throw new RespException("ERR You can't specify both OPTIN mode and OPTOUT mode");
        }
        if (prefixes.size() > PREFIXES_MAX) {
            throw new RespException("ERR a client may track at most " + PREFIXES_MAX + " prefixes");
        }
        requireNoOverlap();
    }

    /** A key with two of the prefixes would be invalidated twice. In sorted order, a prefix precedes its extensions. */
    private void requireNoOverlap() throws RespException {
        List<byte[]> sorted = prefixes.stream().sorted(Arrays::compareUnsigned).toList();
        for (int i = 1; i < sorted.size(); i++) {
            byte[] shorter = sorted.get(i - 1);
            if (Arrays.mismatch(shorter, sorted.get(i)) == shorter.length) {
                throw new RespException("ERR Prefix '" + new String(shorter, StandardCharsets.UTF_8)
                        + "' overlaps with another provided prefix '"
                        + new String(sorted.get(i), StandardCharsets.UTF_8)
                        + "'. Prefixes for a single client must not overlap.");
            }
        }
    }

    /** Takes over the prefixes of the connection's earlier options, which must have the same mode. */
    public void succeed(Tracking earlier) throws RespException {
        if (broadcast != earlier.broadcast) {
            throw new RespException(
                    "ERR You can't switch BCAST mode on/off before disabling tracking for this client, and then re-enabling it with a different mode.");
        }
        if (optIn && earlier.optOut || optOut && earlier.optIn) {
            throw new RespException(
                    "ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this client, and then re-enabling it with a different mode.");
        }
        earlier.prefixes.stream()
                .filter(prefix -> prefixes.stream().noneMatch(own -> Arrays.equals(own, prefix)))
                .toList()
                .forEach(prefixes::add);
        validate();
    }

    /** Returns the prefixes of broadcast mode; empty in the default mode. */
    public List<byte[]> prefixes() {
        return prefixes;
    }

    /** Returns the id of the client that receives the invalidations; 0 for this one. */
    public long redirect() {
        return redirect;
    }

    /** Whether the client gets no invalidations for its own writes. */
    public boolean noLoop() {
        return noLoop;
    }

    /** Returns the flags of {@code CLIENT TRACKINGINFO}. */
    public List<String> flags() {
        return Stream.of(
                        "on",
                        broadcast ? "bcast" : "",
                        optIn ? "optin" : optOut ? "optout" : "",
                        !hasCachingChoice ? "" : optIn ? "caching-yes" : "caching-no",
                        noLoop ? "noloop" : "")
                .filter(flag -> !flag.isEmpty())
                .toList();
    }

    /** Serves {@code CLIENT CACHING}. */
    public void caching(boolean yes) throws RespException {
        if (yes ? !optIn : !optOut) {
            throw new RespException("ERR CLIENT CACHING " + (yes ? "YES" : "NO")
                    + " is only valid when tracking is enabled in " + (yes ? "OPTIN" : "OPTOUT")
                    + " mode.");
        }
        hasCachingChoice = true;
    }

    /** Ends a command, or a whole transaction. */
    public void endCommand() {
        hasCachingChoice = false;
    }

    /** Whether the keys that the current command reads are tracked. */
    public boolean coversCommand() {
        return optIn ? hasCachingChoice : !broadcast && !hasCachingChoice;
    }

    public static boolean reads(Args args) {
        return args.command().has(Flag.READONLY)
                || args.command().group() == CommandGroup.SCRIPTING;
    }

    public boolean covers(Args args) {
        return reads(args) && coversCommand();
    }

    /** Returns the request that tracks the keys of a read or a script; null if there are none to track. */
    public @Nullable Request requestFor(Args args) {
        return covers(args) && !args.keys().isEmpty()
                ? Request.builder(Verb.TRACK)
                        .value(RespArray.encode(args.keys()))
                        .build()
                : null;
    }
}
