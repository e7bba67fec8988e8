package io.ringkv.model.access;

import io.ringkv.model.cluster.DataKind;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.model.library.Libraries;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The users, function libraries, search indexes and settings of a cluster, which servers store and exchange together. Immutable.
 * Each change increments the version, by which a server notices that its copy is out of date. {@link User#DEFAULT}
 * always exists.
 */
public final class Catalog {
    /** The warning for operators while any client may do everything. */
    public static final String NO_USERS_WARNING =
            "there are no users, so every program on a server's machine, and with --anonymous anybody on any machine, can read,"
                    + " change and delete everything; kv users --help shows how to create users";

    public static final AclCommand CHANGE_USERS =
            new AclCommand("acl|setuser", List.of("admin", "slow", "dangerous"), false);

    private static final String HEADER = "users ";
    /** No user's name starts with a space. Any other line that does is a setting. */
    private static final String LIBRARIES_LINE = " libraries ";

    private static final String INDEX_LINE = " index ";

    private static final int NAME_CHARACTERS_MAX = 128;
    private static final int COUNT_MAX = 1_000;

    /** The initial catalog: only the default user, who may do everything. */
    public static final Catalog NONE = new Catalog(
            0, new TreeMap<>(Collections.singletonMap(User.DEFAULT, User.UNRESTRICTED_DEFAULT)));

    /** What a server enforces until it has received its cluster's catalog: all access is denied. */
    public static final Catalog UNKNOWN = new Catalog(
            -1, new TreeMap<>(Collections.singletonMap(User.DEFAULT, User.named(User.DEFAULT))));

    private final long version;
    private final Map<String, User> byName;

    private final Libraries libraries;
    private final Indexes indexes;
    private final Settings settings;

    private Catalog(long version, Map<String, User> byName) {
        this(version, byName, Libraries.NONE, Indexes.NONE, Settings.NONE);
    }

    private Catalog(
            long version,
            Map<String, User> byName,
            Libraries libraries,
            Indexes indexes,
            Settings settings) {
        this.indexes = indexes;
        this.settings = settings;
        this.libraries = libraries;
        this.version = version;
        this.byName = byName;
    }

    public long version() {
        return version;
    }

    public Libraries libraries() {
        return libraries;
    }

    public Catalog with(Libraries next) {
        return new Catalog(version + 1, byName, next, indexes, settings);
    }

    public Indexes indexes() {
        return indexes;
    }

    public Catalog with(Indexes next) {
        return new Catalog(version + 1, byName, libraries, next, settings);
    }

    public Settings settings() {
        return settings;
    }

    public Catalog with(Settings next) {
        return next.equals(settings)
                ? this
                : new Catalog(version + 1, byName, libraries, indexes, next);
    }

    /** Returns what a backup holds beside the keys. */
    public Catalog forBackup() {
        Catalog saved = new Catalog(version, NONE.byName);
        for (DataKind kind : DataKind.values()) {
            saved = switch (kind) {
                case LIBRARIES -> saved.with(libraries);
                case INDEXES -> saved.with(indexes);
                case KEYS -> saved;
                case SETTINGS -> saved.with(settings.forBackup());
                case USERS ->
                    new Catalog(version, byName, saved.libraries, saved.indexes, saved.settings);
            };
        }
        return saved;
    }

    /** @param begun the reply that has started a backup */
    public static Catalog ofBackup(Reply begun) {
        byte[] block = begun.block();
        return block == null ? NONE : decode(block);
    }

    public boolean isKnown() {
        return version >= 0;
    }

    /** Whether any client may do everything without a password. */
    public boolean isUnprotected() {
        return defaultUser().isUnrestricted() && admitsAnonymous();
    }

    /** Whether a connection is authenticated without a password. */
    public boolean admitsAnonymous() {
        return defaultUser().nopass() && defaultUser().on();
    }

    /** Returns the user that each connection starts as. */
    public User defaultUser() {
        return Objects.requireNonNull(byName.get(User.DEFAULT));
    }

    public @Nullable User find(String name) {
        return byName.get(name);
    }

    /** Whether at least one user can log in and run ACL SETUSER. */
    public boolean hasUserAdmin() {
        return byName.values().stream().anyMatch(user -> user.canLogIn() && user.may(CHANGE_USERS));
    }

    /** Returns the users, sorted by name. */
    public Collection<User> all() {
        return byName.values();
    }

    /**
     * Returns a copy in which the rules are applied to the named user.
     *
     * @param rules as for {@link UserRules#apply}; a new user starts without permissions
     */
    public Catalog with(String name, List<String> rules) throws BadRuleException {
        User before = find(name);
        if (before == null) {
            requireName(name);
        }
        Map<String, User> next = new TreeMap<>(byName);
        next.put(name, UserRules.apply(before == null ? User.named(name) : before, rules));
        if (next.size() > COUNT_MAX) {
            throw new BadRuleException(name, "A cluster has at most " + COUNT_MAX + " users");
        }
        return new Catalog(version + 1, next, libraries, indexes, settings);
    }

    /** Returns the same version, in which each user is replaced by one of the same name. */
    public Catalog map(UnaryOperator<User> change) {
        Map<String, User> next = new TreeMap<>(byName);
        next.replaceAll((name, user) -> change.apply(user));
        return new Catalog(version, next, libraries, indexes, settings);
    }

    private static void requireName(String name) throws BadRuleException {
        if (name.isEmpty()
                || name.length() > NAME_CHARACTERS_MAX
                || name.chars().anyMatch(c -> c <= ' ' || c == 0x7f)) {
            throw new BadRuleException(
                    "a user's name",
                    "It must have 1 to " + NAME_CHARACTERS_MAX
                            + " characters, without spaces and control characters");
        }
    }

    /** Returns a copy without the named users. {@link User#DEFAULT} is never removed. */
    public Catalog without(List<String> names) {
        Map<String, User> next = new TreeMap<>(byName);
        names.stream().filter(name -> !name.equals(User.DEFAULT)).forEach(next::remove);
        return next.size() == byName.size()
                ? this
                : new Catalog(version + 1, next, libraries, indexes, settings);
    }

    /** Returns the text that servers store and exchange. It includes the password hashes. */
    public byte[] encode() {
        StringBuilder text = new StringBuilder(HEADER).append(version).append('\n');
        byName.values()
                .forEach(user -> text.append(user.name())
                        .append(' ')
                        .append(user.secretRules())
                        .append('\n'));
        if (!libraries.isEmpty()) {
            text.append(LIBRARIES_LINE)
                    .append(new String(libraries.encode(), StandardCharsets.US_ASCII))
                    .append('\n');
        }
        indexes.all()
                .forEach(index -> text.append(INDEX_LINE).append(index.encode()).append('\n'));
        settings.values()
                .forEach((setting, value) -> text.append(" " + setting + " " + value + "\n"));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Throws IllegalArgumentException if the bytes are not an encoded user list. */
    public static Catalog decode(byte[] bytes) {
        String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n", -1);
        if (!lines[0].startsWith(HEADER) || !lines[lines.length - 1].isEmpty()) {
            throw new IllegalArgumentException("this is not a list of users");
        }
        Map<String, User> byName = new TreeMap<>();
        Libraries libraries = Libraries.NONE;
        Settings settings = Settings.NONE;
        List<IndexDefinition> indexes = new ArrayList<>();
        for (int i = 1; i < lines.length - 1; i++) {
            if (lines[i].startsWith(INDEX_LINE)) {
                indexes.add(IndexDefinition.decode(lines[i].substring(INDEX_LINE.length())));
                continue;
            }
            if (lines[i].startsWith(LIBRARIES_LINE)) {
                libraries = Libraries.decode(lines[i].substring(LIBRARIES_LINE.length())
                        .getBytes(StandardCharsets.US_ASCII));
                continue;
            }
            List<String> words = List.of(lines[i].split(" ", -1));
            String name = words.get(0);
            if (name.isEmpty()) {
                Setting setting = words.size() == 3 ? Setting.named(words.get(1)) : null;
                if (setting == null) {
                    throw new IllegalArgumentException("a setting cannot be read:" + lines[i]);
                }
                settings = settings.with(setting, words.get(2));
                continue;
            }
            try {
                byName.put(name, UserRules.apply(User.named(name), words.subList(1, words.size())));
            } catch (BadRuleException e) {
                throw new IllegalArgumentException(
                        "the rules of user " + name + " cannot be read: " + e.getMessage(), e);
            }
        }
        if (!byName.containsKey(User.DEFAULT)) {
            throw new IllegalArgumentException("a list of users lacks " + User.DEFAULT);
        }
        return new Catalog(
                Long.parseLong(lines[0].substring(HEADER.length())),
                byName,
                libraries,
                new Indexes(indexes),
                settings);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Catalog that && encodedText().equals(that.encodedText());
    }

    @Override
    public int hashCode() {
        return Long.hashCode(version);
    }

    private String encodedText() {
        return new String(encode(), StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return "version " + version + " of " + byName.size() + " users";
    }
}
