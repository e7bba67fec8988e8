package io.ringkv.redis.command;

import io.ringkv.model.access.AclCommand;
import io.ringkv.model.access.Databases;
import io.ringkv.protocol.DefaultTimeout;
import io.ringkv.redis.call.KeyPositions;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A command or subcommand of the table, built from its {@link Declaration}. Immutable. */
public final class Command {
    private final Declaration declared;
    private final CommandGroup group;
    private final String name;
    private final String arguments;
    /** A bit for each {@link Flag}, which a request tests many times. */
    private final long flags;

    private final List<KeySpec> keySpecs;
    private final AclCommand acl;
    private final String event;
    private final boolean copiesValues;
    private final List<Command> subcommands;

    Command(Declaration declared, CommandGroup group, @Nullable Command parent) {
        String[] syntax = declared.syntax.split(" ", 2);
        this.declared = declared;
        this.group = group;
        this.name = (parent == null ? "" : parent.name + "|") + syntax[0].toLowerCase(Locale.ROOT);
        this.arguments = syntax.length == 1 ? "" : syntax[1];
        this.flags = declared.flags.stream().mapToLong(Command::bitOf).sum()
                | (parent == null ? 0 : parent.flags);
        this.keySpecs = List.copyOf(declared.keySpecs);
        this.acl = new AclCommand(name, categories(), has(Flag.UNRESTRICTED));

        this.event = declared.event == null ? name.replace('|', '-') : declared.event;
        this.copiesValues = DefaultTimeout.copiesValues(name);
        List<Declaration> children = new ArrayList<>(declared.subcommands);
        if (!children.isEmpty()) {
            children.add(help());
        }
        this.subcommands =
                children.stream().map(child -> new Command(child, group, this)).toList();
    }

    private List<String> categories() {
        List<String> categories = new ArrayList<>();
        String groupCategory = group.category();
        if (groupCategory != null && declared.categories.isEmpty()) {
            categories.add(groupCategory);
        }
        categories.addAll(declared.categories);
        // What a read-only script reads is authorized command by command.
        if (has(Flag.READONLY) && group != CommandGroup.SCRIPTING) {
            categories.add("read");
        }
        if (has(Flag.WRITE)) {
            categories.add("write");
        }
        if (has(Flag.ADMIN)) {
            categories.add("admin");
        }
        if (has(Flag.ADMIN) || has(Flag.DANGEROUS)) {
            categories.add("dangerous");
        }
        categories.add(has(Flag.FAST) ? "fast" : "slow");
        if (has(Flag.BLOCKING)) {
            categories.add("blocking");
        }
        return List.copyOf(categories);
    }

    private Declaration help() {
        Declaration help = Declaration.local("HELP", 2, (args, nowMs, out) -> writeHelp(out))
                .summary("Lists the subcommands.");
        boolean unrestricted = declared.subcommands.stream()
                .anyMatch(child -> child.flags.contains(Flag.UNRESTRICTED));
        return unrestricted ? help.flags(Flag.UNRESTRICTED) : help;
    }

    private void writeHelp(RespWriter out) {
        out.array(1 + 2 * subcommands.size());
        out.simple(title() + " <subcommand> [<argument> ...]. Subcommands are:");
        for (Command subcommand : subcommands) {
            out.simple(subcommand.declared.syntax);
            out.simple("    " + subcommand.summary());
        }
    }

    /** Returns the name in lower case; a subcommand is written {@code config|get}. */
    public String name() {
        return name;
    }

    /** Returns the name as people type it, such as {@code CONFIG GET}. */
    public String title() {
        return name.toUpperCase(Locale.ROOT).replace('|', ' ');
    }

    /** Returns the syntax of what follows the {@link #title}; empty for a command without arguments. */
    public String arguments() {
        return arguments;
    }

    /** Returns the title and the arguments. */
    public String syntax() {
        return (title() + " " + (handler() == null ? "subcommand ..." : arguments)).strip();
    }

    public String summary() {
        return declared.summary;
    }

    public CommandGroup group() {
        return group;
    }

    public int arity() {
        return declared.arity;
    }

    /** Whether the command takes this number of arguments, its name included. */
    public boolean accepts(int count) {
        return declared.arity < 0 ? count >= -declared.arity : count == declared.arity;
    }

    public boolean has(Flag flag) {
        return (flags & bitOf(flag)) != 0;
    }

    private static long bitOf(Flag flag) {
        return 1L << flag.ordinal();
    }

    public List<KeySpec> keySpecs() {
        return keySpecs;
    }

    List<byte[]> keysIn(List<byte[]> words) {
        if (keySpecs.size() == 1) {
            KeyPositions only = keySpecs.get(0).positions();
            if (only.last() == only.first() && !only.isMovable()) {
                return List.of(words.get(only.first()));
            }
        }
        List<byte[]> keys = new ArrayList<>();
        keySpecs.forEach(spec -> spec.positions().addKeys(words, keys));
        return keys;
    }

    /** Returns the last argument that may be a key, or 0 for none. It is negative if the command may use keys that it does not name. */
    public int lastKeyArgument() {
        if (keySpecs.isEmpty()) {
            return has(Flag.PUBSUB) || name.equals("time") ? 0 : -1;
        }
        return declared.usesOtherSlots != null
                ? -1
                : keySpecs.stream()
                        .map(KeySpec::positions)
                        .mapToInt(keys -> keys.isMovable() || keys.last() < 0
                                ? Integer.MAX_VALUE
                                : keys.last())
                        .max()
                        .orElseThrow();
    }

    /** Returns the databases that a call accesses. Function libraries belong to none. */
    Databases databases(Args args, int selected) {
        boolean usesSelected = declared.usesDatabase
                || !keySpecs.isEmpty()
                || group != CommandGroup.SCRIPTING && (has(Flag.READONLY) || has(Flag.WRITE));
        return declared.otherDatabases
                .apply(args)
                .and(usesSelected ? Databases.of(selected) : Databases.NONE);
    }

    /** Returns null if the command is never split by slot. */
    public Declaration.@Nullable Merge merge() {
        return declared.merge;
    }

    public Declaration.Parser parser() {
        return declared.parser;
    }

    /** Returns null if the command never waits. */
    public @Nullable Blocking blocking() {
        return declared.blocking;
    }

    /** Returns the name of the keyspace notification; empty for none. */
    String event() {
        return event;
    }

    Declaration.Channels channels() {
        return declared.channels;
    }

    boolean usesOtherSlots(Args args, int database) {
        return declared.usesOtherSlots != null && declared.usesOtherSlots.test(args, database);
    }

    /** See {@link DefaultTimeout#copiesValues(String)}. */
    public boolean copiesValues() {
        return copiesValues;
    }

    public boolean readsPatterns() {
        return declared.readsPatterns;
    }

    public List<String> readOptions() {
        return declared.readOptions;
    }

    /** Returns null for a command that only has subcommands. */
    public @Nullable Handler handler() {
        return declared.handler;
    }

    /** Whether the command runs on the primary of its keys. */
    public boolean isData() {
        return declared.handler instanceof Handler.Data;
    }

    public AclCommand acl() {
        return acl;
    }

    public List<Command> subcommands() {
        return subcommands;
    }

    @Override
    public String toString() {
        return title();
    }
}
