package io.ringkv.redis.command;

import io.ringkv.model.access.Databases;
import io.ringkv.redis.call.KeyPositions;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Declares a command. Routing, permissions, {@code COMMAND}, help, completion and metrics are derived from the declaration.
 *
 * <p>The syntax is written as in the Redis documentation and starts with the name. The arity counts the name, and for a
 * subcommand both names; a negative arity is a minimum.
 */
public final class Declaration {
    /** How the replies are merged when a command's keys are in several slots, and it runs once for each slot. */
    public enum Merge {
        /** An array with one element for each key, in the order of the keys. */
        ARRAY,

        /** The sum of the integers. */
        SUM,

        /** {@code OK} if every part replied so. */
        ALL_OK
    }

    /** Which arguments are channels, for which a user needs permission. */
    public enum Channels {
        NONE,
        FIRST,
        ALL,
        ALL_AS_PATTERNS
    }

    /** Throws the error for invalid arguments. */
    @FunctionalInterface
    public interface Parser {
        void parse(Args args) throws RespException;
    }

    final String syntax;
    final int arity;
    final @Nullable Handler handler;
    final Set<Flag> flags = EnumSet.noneOf(Flag.class);
    final List<KeySpec> keySpecs = new ArrayList<>();
    final List<Declaration> subcommands = new ArrayList<>();
    final List<String> categories = new ArrayList<>();
    String summary = "";
    Parser parser = args -> {};
    boolean readsPatterns;

    @Nullable
    BiPredicate<Args, Integer> usesOtherSlots;

    @Nullable
    Merge merge;

    final List<String> readOptions = new ArrayList<>();
    Function<Args, Databases> otherDatabases = args -> Databases.NONE;
    boolean usesDatabase;

    @Nullable
    Blocking blocking;

    @Nullable
    String event;

    Channels channels = Channels.NONE;

    /** @param handler null for a command that only has subcommands */
    public Declaration(String syntax, int arity, @Nullable Handler handler) {
        this.syntax = syntax;
        this.arity = arity;
        this.handler = handler;
    }

    public static Declaration read(String syntax, int arity, Handler.Data function) {
        return new Declaration(syntax, arity, function).flags(Flag.READONLY);
    }

    public static Declaration write(String syntax, int arity, Handler.Data function) {
        return new Declaration(syntax, arity, function).flags(Flag.WRITE);
    }

    public static Declaration local(String syntax, int arity, Handler.Local function) {
        return new Declaration(syntax, arity, function);
    }

    /** Declares a command such as {@code CONFIG} that only has subcommands. */
    public static Declaration container(String name, Declaration... subcommands) {
        return new Declaration(name, -2, null).subcommands(subcommands);
    }

    /** Adds subcommands, which inherit this command's flags. {@code HELP} is added automatically. */
    public Declaration subcommands(Declaration... more) {
        subcommands.addAll(List.of(more));
        return this;
    }

    public Declaration flags(Flag... more) {
        flags.addAll(List.of(more));
        return this;
    }

    /** Declares that one argument is a key. */
    public Declaration key(int index, KeySpec.Access access) {
        keySpecs.add(new KeySpec(new KeyPositions(index, index, 1, null), access));
        return this;
    }

    /** Declares that every argument, or every second one with a step of 2, is a key. */
    public Declaration keys(int step, KeySpec.Access access) {
        keySpecs.add(new KeySpec(new KeyPositions(1, KeyPositions.TO_END, step, null), access));
        return this;
    }

    /** Declares that all arguments from this one on are keys. */
    public Declaration keysFrom(int index, KeySpec.Access access) {
        keySpecs.add(new KeySpec(new KeyPositions(index, KeyPositions.TO_END, 1, null), access));
        return this;
    }

    /** Declares that a key follows an option, in lower case, which comes at this index or later. */
    public Declaration keyAfter(String option, int index, KeySpec.Access access) {
        keySpecs.add(new KeySpec(new KeyPositions(index, index, 1, option), access));
        return this;
    }

    /** Declares that {@code STREAMS} comes at this index or later, followed by keys and as many ids. */
    public Declaration streamKeys(int index, KeySpec.Access access) {
        keySpecs.add(new KeySpec(
                new KeyPositions(index, KeyPositions.FIRST_HALF, 1, "streams"), access));
        return this;
    }

    /** Sets the parser that explains why the arguments have no key. Such a command cannot be sent to a primary. */
    public Declaration parsedBy(Parser function) {
        parser = function;
        return this;
    }

    /** Declares that an argument with a {@code *} makes the command read keys that it does not name. */
    public Declaration readsPatterns() {
        readsPatterns = true;
        return this;
    }

    /** Declares when, in a given database, the command uses slots besides those of the keys that it names. */
    public Declaration usesOtherSlots(BiPredicate<Args, Integer> condition) {
        usesOtherSlots = condition;
        return this;
    }

    /** Declares the databases that the command accesses besides the selected one. */
    public Declaration otherDatabases(Function<Args, Databases> accessed) {
        otherDatabases = accessed;
        return this;
    }

    /** Declares that the command accesses the selected database, although it has no keys and neither reads nor writes. */
    public Declaration usesDatabase() {
        usesDatabase = true;
        return this;
    }

    /** Sets the ACL categories that the command has instead of its group's. */
    public Declaration categories(String... more) {
        categories.addAll(List.of(more));
        return this;
    }

    /** Declares that an argument is the number of keys that follow it. */
    public Declaration countedKeys(int countIndex, KeySpec.Access access) {
        return countedKeys(countIndex, 1, access);
    }

    /** Like the other {@code countedKeys}; with a step of 2, a value follows each key. */
    public Declaration countedKeys(int countIndex, int step, KeySpec.Access access) {
        keySpecs.add(new KeySpec(
                new KeyPositions(countIndex + 1, KeyPositions.COUNTED, step, null), access));
        return this;
    }

    /** Lets the {@link #keys} be in several slots. The command is then atomic for each slot. */
    public Declaration acrossSlots(Merge how) {
        merge = how;
        return this;
    }

    /** Declares the options, in lower case, with which the command also needs read permission on its keys. */
    public Declaration readsWith(String... options) {
        return readsWith(List.of(options));
    }

    public Declaration readsWith(List<String> options) {
        readOptions.addAll(options);
        return this;
    }

    /** Lets the command wait for data, unless it is part of a transaction or a script. */
    public Declaration blocking(Blocking how) {
        blocking = how;
        return flags(Flag.BLOCKING);
    }

    /** Sets the keyspace notification for the changed keys, if it is not the command's name; empty for none. */
    public Declaration event(String name) {
        event = name;
        return this;
    }

    public Declaration channels(Channels arguments) {
        channels = arguments;
        return this;
    }

    /** Declares that all arguments but the last are keys. */
    public Declaration keysBeforeLast(KeySpec.Access access) {
        keySpecs.add(new KeySpec(new KeyPositions(1, KeyPositions.BEFORE_LAST, 1, null), access));
        return this;
    }

    /** Sets the sentence that help shows. */
    public Declaration summary(String sentence) {
        summary = sentence;
        return this;
    }
}
