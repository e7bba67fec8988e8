package io.ringkv.protocol.access;

import io.ringkv.protocol.keys.Glob;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * An ACL user: credentials and permissions. Immutable; {@link UserRules} derives changed copies.
 *
 * @param on whether the user is enabled, and so can log in
 * @param nopass whether any password is accepted
 * @param channels the patterns from {@code &} rules
 */
public record User(
        String name,
        boolean on,
        boolean nopass,
        List<StoredPassword> passwords,
        List<KeyPattern> keys,
        List<String> channels,
        CommandRules commands) {
    /** The name of the user that each connection starts as. */
    public static final String DEFAULT = "default";

    /** The initial {@link #DEFAULT} user, who needs no password and may do everything. */
    static final User UNRESTRICTED_DEFAULT = new User(
            DEFAULT,
            true,
            true,
            List.of(),
            List.of(KeyPattern.ALL),
            List.of("*"),
            CommandRules.ALL);

    /** Returns a new user, who is disabled and has no permissions. */
    static User named(String name) {
        return new User(name, false, false, List.of(), List.of(), List.of(), CommandRules.NONE);
    }

    /** Whether the user may run all commands on all keys. */
    boolean isUnrestricted() {
        return commands.allowAll() && mayUseAllKeys();
    }

    /** Returns the cluster format that a member must support in order to read this user's rules. */
    public int format() {
        return commands.needsFormat3() ? 3 : 2;
    }

    boolean canLogIn() {
        return on && (nopass || !passwords.isEmpty());
    }

    public boolean may(AclCommand command) {
        return command.unrestricted() || commands.allow(command);
    }

    public boolean mayUseAllKeys() {
        return keys.contains(KeyPattern.ALL);
    }

    /** Whether one of the user's key patterns grants this access to the key. */
    public boolean mayUse(byte[] key, boolean reads, boolean writes) {
        for (KeyPattern pattern : keys) {
            if (pattern.covers(key, reads, writes)) {
                return true;
            }
        }
        return false;
    }

    /** Whether one of the user's key patterns grants this access to every key with the prefix. */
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

    /** Returns "on" or "off", and "nopass" if any password is accepted. */
    public List<String> flags() {
        return nopass ? List.of(on ? "on" : "off", "nopass") : List.of(on ? "on" : "off");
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

    /** Returns the rules about keys, channels and commands. */
    String permissions() {
        return keyRules()
                + (keys.isEmpty() ? "" : " ")
                + channelRules()
                + (channels.isEmpty() ? "" : " ")
                + commandRules();
    }

    /** Returns a temporary user with the permissions that are attached to a script request. */
    public static User forScript(String permissions) throws BadRuleException {
        return UserRules.apply(named("script"), List.of(permissions.split(" ", -1)));
    }

    /** Returns the ACL rules that define this user, for clients: passwords appear only as labels. */
    public String rules() {
        return rules(StoredPassword::label);
    }

    /** Returns the ACL rules that define this user, with the password hashes. Only for servers. */
    String secretRules() {
        return rules(StoredPassword::text);
    }

    private String rules(Function<StoredPassword, String> password) {
        List<String> words = new ArrayList<>(flags());
        passwords.forEach(entry -> words.add("#" + password.apply(entry)));
        if (!keys.isEmpty()) {
            words.add(keyRules());
        }
        words.add(channels.isEmpty() ? "resetchannels" : channelRules());
        words.add(commandRules());
        return String.join(" ", words);
    }

    @Override
    public String toString() {
        return name + " " + rules();
    }
}
