package io.ringkv.model.access;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An ACL user: credentials and permissions. Immutable; {@link UserRules} derives changed copies. A command is allowed if
 * the root permissions or one selector allow all of it, so ask with {@link #denial} or {@link #allows}.
 *
 * @param on whether the user is enabled, and so can log in
 * @param nopass whether any password is accepted
 */
public record User(
        String name,
        boolean on,
        boolean nopass,
        List<StoredPassword> passwords,
        PermissionSet root,
        List<PermissionSet> selectors) {
    /** The name of the user that each connection starts as. */
    public static final String DEFAULT = "default";

    /** The initial {@link #DEFAULT} user, who needs no password and may do everything. */
    static final User UNRESTRICTED_DEFAULT =
            new User(DEFAULT, true, true, List.of(), PermissionSet.ALL, List.of());

    /** Returns a new user, who is disabled and has no permissions. */
    static User named(String name) {
        return new User(name, false, false, List.of(), PermissionSet.NONE, List.of());
    }

    /** Whether the root permissions allow all commands on all keys. */
    boolean isUnrestricted() {
        return root.isUnrestricted();
    }

    /** Whether the root permissions allow all channels. */
    boolean mayUseAllChannels() {
        return root.mayUseAllChannels();
    }

    boolean canLogIn() {
        return on && (nopass || !passwords.isEmpty());
    }

    /** Returns null if the root permissions or a selector pass the check; otherwise the denial of the one that came closest. */
    public @Nullable Denial denial(Function<PermissionSet, @Nullable Denial> check) {
        Denial closest = check.apply(root);
        for (int i = 0; closest != null && i < selectors.size(); i++) {
            Denial next = check.apply(selectors.get(i));
            closest = next == null || next.isCloserThan(closest) ? next : closest;
        }
        return closest;
    }

    /** Whether the root permissions or a selector pass the check. */
    public boolean allows(Predicate<PermissionSet> check) {
        return check.test(root) || selectors.stream().anyMatch(check);
    }

    /** Whether the user may run a command that has no keys, channels or databases. */
    public boolean may(AclCommand command) {
        return allows(permissions -> permissions.may(command));
    }

    /** Returns the rules about keys, channels, databases and commands. */
    String permissions() {
        return permissions(false);
    }

    private String permissions(boolean isListing) {
        StringBuilder text = new StringBuilder(root.rules(isListing));
        selectors.forEach(
                selector -> text.append(" (").append(selector.rules(isListing)).append(')'));
        return text.toString();
    }

    /** Returns "on" or "off", and "nopass" if any password is accepted. */
    public List<String> flags() {
        return nopass ? List.of(on ? "on" : "off", "nopass") : List.of(on ? "on" : "off");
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
        words.add(permissions(true));
        return String.join(" ", words);
    }

    @Override
    public String toString() {
        return name + " " + rules();
    }
}
