package io.ringkv.model.access;

import io.ringkv.model.keys.Glob;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The root permissions of a {@link User}, or one of its selectors: commands, and the keys, channels and databases that
 * they may use. Immutable.
 *
 * @param channels the patterns from {@code &} rules
 */
public record PermissionSet(
        List<KeyPattern> keys, List<String> channels, Databases databases, CommandRules commands) {
    /** What a new user and a new selector start with. */
    static final PermissionSet NONE =
            new PermissionSet(List.of(), List.of(), Databases.ALL, CommandRules.NONE);

    static final PermissionSet ALL = new PermissionSet(
            List.of(KeyPattern.ALL), List.of("*"), Databases.ALL, CommandRules.ALL);

    PermissionSet asSelectorOf(PermissionSet root) {
        return new PermissionSet(keys, channels, databases, commands.asSelectorOf(root.commands));
    }

    /** Whether all commands are allowed on all keys. */
    boolean isUnrestricted() {
        return commands.allowAll() && mayUseAllKeys() && mayUseAllDatabases();
    }

    public boolean may(AclCommand command) {
        return commands.allow(command);
    }

    /** Whether a rule denies the command by its name or its category, rather than just not allowing it. */
    public boolean isDenied(AclCommand command) {
        return commands.deny(command);
    }

    public boolean maySelect(AclCommand select, int database) {
        return commands.allowSelect(select, database);
    }

    public boolean mayUseAllDatabases() {
        return databases.equals(Databases.ALL);
    }

    /** Returns null if all of these databases are allowed. */
    public @Nullable Denial denialOf(Databases accessed) {
        int denied = accessed.firstNotIn(databases);
        return denied < 0 ? null : new Denial(Denial.Kind.DATABASE, Integer.toString(denied));
    }

    public boolean mayUseAllKeys() {
        return keys.contains(KeyPattern.ALL);
    }

    /** Whether one of the key patterns grants this access to the key. */
    public boolean mayUse(byte[] key, boolean reads, boolean writes) {
        for (KeyPattern pattern : keys) {
            if (merged(pattern).covers(key, reads, writes)) {
                return true;
            }
        }
        return false;
    }

    /** As in Redis, {@code %R~a* %W~a*} is the same as {@code ~a*}. */
    private KeyPattern merged(KeyPattern one) {
        return one.reads() != one.writes()
                        && keys.contains(new KeyPattern(one.pattern(), !one.reads(), !one.writes()))
                ? new KeyPattern(one.pattern(), true, true)
                : one;
    }

    /** Whether one of the key patterns grants this access to every key with the prefix. */
    public boolean mayUsePrefix(byte[] prefix, boolean reads, boolean writes) {
        return keys.stream().anyMatch(pattern -> pattern.coversPrefix(prefix, reads, writes));
    }

    boolean mayUseAllChannels() {
        return channels.contains("*");
    }

    /** As in Redis, a pattern is allowed only by a rule with the same text, or by the rule for all channels. */
    public boolean mayUseChannel(byte[] name, boolean isPattern) {
        return mayUseAllChannels()
                || channels.stream()
                        .map(rule -> rule.getBytes(StandardCharsets.UTF_8))
                        .anyMatch(rule -> isPattern
                                ? Arrays.equals(rule, name)
                                : new Glob(rule).matches(name));
    }

    /** Returns the key patterns as space-separated rules. */
    public String keyRules() {
        return String.join(" ", keys.stream().map(KeyPattern::rule).toList());
    }

    /** Returns the channel patterns as space-separated rules. */
    public String channelRules() {
        return String.join(" ", channels.stream().map(entry -> "&" + entry).toList());
    }

    public String commandRules() {
        return commands.text();
    }

    /**
     * Returns the rules that make these permissions out of {@link #NONE}.
     *
     * @param isListing whether to say so if there are no channels, as {@code ACL LIST} does
     */
    public String rules(boolean isListing) {
        List<String> words = new ArrayList<>();
        if (!keys.isEmpty()) {
            words.add(keyRules());
        }
        if (!channels.isEmpty() || isListing) {
            words.add(channels.isEmpty() ? "resetchannels" : channelRules());
        }
        if (!mayUseAllDatabases()) {
            words.add(databases.rule());
        }
        words.add(commandRules());
        return String.join(" ", words);
    }
}
