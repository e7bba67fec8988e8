package io.ringkv.protocol.access;



import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A user: how to log in, and what is allowed afterwards. Immutable; {@link UserRules} makes others from it.
 *
 * @param on whether anybody can log in as this user
 * @param nopass whether any password is right
 * @param channels as given by {@code &} rules; there are no channels here, so they have no effect
 */
public record User(
        String name,
        boolean on,
        boolean nopass,
        List<StoredPassword> passwords,
        List<KeyPattern> keys,
        List<String> channels,
        CommandRules commands) {
    /** The user that each connection begins as. */
    public static final String DEFAULT = "default";

    /** What {@link #DEFAULT} may do until it is changed: everything. */
    static final User ANYBODY = new User(
            DEFAULT,
            true,
            true,
            List.of(),
            List.of(KeyPattern.ALL),
            List.of("*"),
            CommandRules.ALL);

    /** Returns a new user, who may do nothing. */
    static User named(String name) {
        return new User(name, false, false, List.of(), List.of(), List.of(), CommandRules.NONE);
    }

    /** Whether nothing needs to be checked for this user. */
    boolean mayDoAll() {
        return commands.allowAll() && mayUseAllKeys();
    }

    /** Returns the format that a member must know in order to read the rules. */
    public int format() {
        return commands.needFormat3() ? 3 : 2;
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
        return keys.stream().anyMatch(pattern -> pattern.coversAllWith(prefix, reads, writes));
    }

    /** Returns "on" or "off", and "nopass" if any password is right. */
    public List<String> flags() {
        return nopass ? List.of(on ? "on" : "off", "nopass") : List.of(on ? "on" : "off");
    }

    /** Returns the patterns of keys, as rules with spaces between them. */
    public String keyRules() {
        return String.join(" ", keys.stream().map(KeyPattern::rule).toList());
    }

    /** Returns the patterns of channels, as rules with spaces between them. */
    public String channelRules() {
        return String.join(" ", channels.stream().map(one -> "&" + one).toList());
    }

    public String commandRules() {
        return commands.text();
    }

    /** Returns the rules about keys and commands. */
    String rights() {
        return keyRules() + (keys.isEmpty() ? "" : " ") + commandRules();
    }

    /** Returns somebody with the rights that a script has brought along. */
    public static User ofScript(String rights) throws BadRuleException {
        return UserRules.apply(named("script"), List.of(rights.split(" ", -1)));
    }

    /** Returns the rules that lead to this user, for clients: passwords have only their labels. */
    public String rules() {
        return rules(StoredPassword::label);
    }

    /** Returns the rules that lead to this user, for servers alone. */
    String secretRules() {
        return rules(StoredPassword::text);
    }

    private String rules(Function<StoredPassword, String> password) {
        List<String> words = new ArrayList<>(flags());
        passwords.forEach(one -> words.add("#" + password.apply(one)));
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
