package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.content.LoadRequests;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.hashing.Slots;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.redis.CallRequests;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.json.ForeignDocument;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Turns what Redis writes to its append-only file, or sends to a replica, into commands that RingKV takes. It keeps track
 * of the database, and names each command that cannot be applied.
 */
public final class LoggedCommands {
    private static final Set<String> WITHOUT_DATA =
            Set.of("SELECT", "PING", "REPLCONF", "MULTI", "EXEC", "PUBLISH", "SPUBLISH");

    /** Whether all keys, and all function libraries, in RingKV come from this log. Only then may it flush them. */
    public record Ownership(boolean keys, boolean libraries) {
        public static final Ownership NONE = new Ownership(false, false);

        /** Looks at the cluster before a load. Libraries that the user may not list count as present. */
        public static Ownership of(RingKvClient client, Duration timeout) {
            Reply libraries = Window.await(ProtocolAccess.send(
                    client, ClientCall.request(KeyCalls.words("FUNCTION", "LIST")), timeout));
            return new Ownership(
                    LoadRequests.databasesWithKeys(client).isEmpty(),
                    Arrays.equals(libraries.block(), RespArray.encode(List.of())));
        }
    }

    private final Limits limits;
    private final LeftOut leftOut;
    private final Ownership ownership;
    private long database;
    private boolean mayKeepDigits = true;

    public LoggedCommands(int valueBytesMax, LeftOut leftOut, Ownership ownership) {
        this.limits = Limits.DEFAULT.withValueBytesMax(valueBytesMax);
        this.leftOut = leftOut;
        this.ownership = ownership;
    }

    /** Is called for a Redis, which rounds the numbers of JSON as RingKV does. Valkey keeps their text. */
    public void expectRounding() {
        mayKeepDigits = false;
    }

    /** Sets the database of the commands before the next SELECT. */
    public void select(long number) {
        database = number;
    }

    /** Returns the database of the command that {@link #parse} has just returned. */
    public int database() {
        // Beyond the last database, only commands that do not depend on it are returned.
        return database < Slots.DATABASES ? (int) database : 0;
    }

    static boolean changesData(List<byte[]> words) {
        return !WITHOUT_DATA.contains(word(words, 0));
    }

    /** Returns null for a command that changes no data, or is left out. */
    public @Nullable Args parse(List<byte[]> words) {
        String name = word(words, 0);
        if (name.equals("SELECT")) {
            if (!word(words, 1).matches("[0-9]{1,18}")) {
                throw refused(words, "names no database");
            }
            select(Long.parseLong(word(words, 1)));
        }
        if (WITHOUT_DATA.contains(name)) {
            return null;
        }
        try {
            return parse(name, words);
        } catch (RespException e) {
            if (name.startsWith("BF.") && database < Slots.DATABASES) {
                leftOut.noteFilter();
            }
            String error = e.error()
                    .replaceFirst("^ERR ", "")
                    .replaceFirst(", with args beginning.*(?s:.*)", "");
            leftOut.addKey(
                    describe(database, words),
                    error + "; RingKV keeps what it had before this command");
            return null;
        }
    }

    private Args parse(String name, List<byte[]> words) throws RespException {
        boolean isGlobal =
                name.equals("FLUSHALL") || name.equals("FUNCTION") || name.equals("SWAPDB");
        if (database >= Slots.DATABASES && !isGlobal) {
            throw new RespException("RingKV has the databases 0 to " + (Slots.DATABASES - 1));
        }
        requireCopyableFilter(name, words);
        requireApplicable(name, words);
        Args command = RedisCommands.TABLE.parse(translate(name, words));
        if (command.blocks() || command.command().has(Flag.STATEFUL)) {
            throw new RespException("it waits or subscribes");
        }
        if (!name.equals("FUNCTION")) {
            CallRequests.requireValueLengths(words, limits);
        }
        command.validateKeys(limits);
        if (name.startsWith("JSON.") && mayKeepDigits) {
            addRoundings(name, words);
        }
        return command;
    }

    private void requireCopyableFilter(String name, List<byte[]> words) throws RespException {
        String problem = LoggedFilters.problem(name, words, limits);
        if (!problem.isEmpty()) {
            leftOut.noteFilter();
            throw new RespException(problem);
        }
        if (name.startsWith("BF.") && leftOut.hasFilter()) {
            // An add would create a filter without the earlier items, which it would then deny.
            throw new RespException("it may belong to a Bloom filter that is left out");
        }
    }

    private void addRoundings(String name, List<byte[]> words) {
        // Each value follows a key and a path, but only JSON.MSET has several of those.
        int step = name.equals("JSON.MSET") ? 3 : 1;
        for (int i = 3; i < words.size(); i += step) {
            String rounding = new ForeignDocument(words.get(i)).rounding();
            if (!rounding.isEmpty()) {
                byte[] key = words.get(step == 1 ? 1 : i - 2);
                leftOut.addRounding(KeyText.forMessage(database, key), rounding);
            }
        }
    }

    /** Refuses the commands that even --partial cannot skip, because they affect keys that they do not name. */
    private void requireApplicable(String name, List<byte[]> words) {
        boolean flushesLibraries = name.equals("FUNCTION") && word(words, 1).equals("FLUSH");
        if (name.startsWith("FLUSH") && !ownership.keys
                || flushesLibraries && !ownership.libraries) {
            throw refused(words, "here would delete data from elsewhere too");
        }
        switch (name) {
            case "SWAPDB" -> throw refused(words, "RingKV lacks");
            case "CLUSTER", "TRIMSLOTS" ->
                throw refused(
                        words,
                        "is part of a slot migration; wait until the resharding has finished");
            case "WATCH", "DISCARD" ->
                throw refused(
                        words,
                        "only a file of a client's commands has; load that with --format=resp");
            default -> {}
        }
    }

    private static CommandException refused(List<byte[]> words, String why) {
        return new CommandException(
                ExitCode.REJECTED, "Redis has run " + describe(0, words) + ", which " + why);
    }

    /** Replaces the commands and options that only a log has. */
    private static List<byte[]> translate(String name, List<byte[]> words) {
        if (name.equals("RESTORE-ASKING")) {
            return withRest(KeyCalls.words("RESTORE"), words, 1);
        }
        // Every shard of a cluster sends the library.
        if (name.equals("FUNCTION") && word(words, 1).equals("LOAD")) {
            return KeyCalls.words("FUNCTION", "LOAD", "REPLACE", words.get(words.size() - 1));
        }
        return name.equals("XADD") || name.equals("XTRIM")
                ? withoutLimit(words)
                : LoggedIndexes.translate(name, words);
    }

    /** Redis logs an approximate trim as an exact one, but keeps its LIMIT, which only an approximate one may have. */
    private static List<byte[]> withoutLimit(List<byte[]> words) {
        int at = 2;
        while (true) {
            switch (word(words, at)) {
                case "NOMKSTREAM", "KEEPREF", "DELREF", "ACKED" -> at++;
                case "MAXLEN", "MINID" -> at += word(words, at + 1).equals("=") ? 3 : 2;
                case "LIMIT" -> {
                    return withRest(new ArrayList<>(words.subList(0, at)), words, at + 2);
                }
                default -> {
                    return words;
                }
            }
        }
    }

    private static List<byte[]> withRest(List<byte[]> start, List<byte[]> words, int from) {
        words.stream().skip(from).forEach(start::add);
        return start;
    }

    /** Returns a word in upper case; empty beyond the last one. */
    public static String word(List<byte[]> words, int index) {
        return index < words.size()
                ? new String(words.get(index), StandardCharsets.US_ASCII).toUpperCase(Locale.ROOT)
                : "";
    }

    /** Returns a command's name and first key, for a message. */
    public static String describe(long database, List<byte[]> words) {
        int key = word(words, 0).equals("MSETEX") ? 2 : 1;
        return KeyText.forMessage(0, words.get(0))
                + (words.size() <= key ? "" : " " + KeyText.forMessage(database, words.get(key)));
    }
}
