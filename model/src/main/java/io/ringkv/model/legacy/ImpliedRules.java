package io.ringkv.model.legacy;

import io.ringkv.hashing.Slots;
import io.ringkv.model.access.AclCommand;
import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.PermissionSet;
import io.ringkv.model.access.User;
import io.ringkv.model.access.UserRules;
import io.ringkv.model.settings.Setting;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * In format 5, a user had some commands that its rules did not grant. This adds the rules for them, which mean the same in both
 * formats. A catalog without {@link Setting#EXPLICIT_RULES} is taken for one of format 5.
 */
public final class ImpliedRules {
    private static final AclCommand SELECT =
            new AclCommand("select", List.of("connection", "fast"), true);

    private record Change(AclCommand before, AclCommand now) {
        Change(String name, boolean wasUnrestricted, String before, String now) {
            this(
                    new AclCommand(name, List.of(before.split(" ", -1)), wasUnrestricted),
                    new AclCommand(name, List.of(now.split(" ", -1)), false));
        }
    }

    private static final List<Change> CHANGES = List.of(
            new Change("info", true, "dangerous slow", "dangerous slow"),
            new Change("role", true, "fast", "admin dangerous fast"),
            new Change("lastsave", false, "dangerous fast", "admin dangerous fast"),
            new Change("cluster|nodes", true, "slow", "slow"),
            new Change("cluster|countkeysinslot", true, "slow", "slow"));

    private ImpliedRules() {}

    /** Returns the users as this program must enforce them, with the same version. */
    public static Catalog addTo(Catalog catalog) {
        return !catalog.isKnown() || catalog.settings().number(Setting.EXPLICIT_RULES) == 1
                ? catalog
                : catalog.map(ImpliedRules::addTo);
    }

    /** Returns users of format 6, to which no rules will be added. The mark is left out while it makes no difference. */
    public static Catalog markedExplicit(Catalog catalog) {
        return addTo(catalog).equals(catalog)
                ? catalog
                : catalog.with(catalog.settings().with(Setting.EXPLICIT_RULES, "1"));
    }

    /** Returns the version that a raise to format 6 stores; the same users if they need no rules. */
    public static Catalog raised(Catalog catalog) {
        Catalog added = addTo(catalog);
        return added.equals(catalog)
                ? catalog
                : added.with(added.settings().with(Setting.EXPLICIT_RULES, "1"));
    }

    /** A user whose rules would become too long stays as it is, and so loses the commands. */
    public static User addTo(User user) {
        List<String> rules = missing(user.root(), user.root(), false);
        boolean isChanged = !rules.isEmpty();
        rules.add("clearselectors");
        for (PermissionSet selector : user.selectors()) {
            // These commands have no keys, so only further databases can make a selector matter.
            boolean rootSuffices = user.root().denialOf(selector.databases()) == null;
            List<String> added = missing(selector, user.root(), rootSuffices);
            isChanged |= !added.isEmpty();
            rules.add("(" + selector.rules(false) + " " + String.join(" ", added) + ")");
        }
        try {
            return isChanged ? UserRules.apply(user, rules) : user;
        } catch (BadRuleException tooLong) {
            return user;
        }
    }

    private static List<String> missing(
            PermissionSet permissions, PermissionSet root, boolean rootSuffices) {
        List<String> rules = new ArrayList<>();
        for (Change change : CHANGES) {
            if (permissions.may(change.before)
                    && !permissions.may(change.now)
                    && !(rootSuffices && root.may(change.before))) {
                rules.add("+" + change.now.name());
            }
        }
        List<Integer> selectable = IntStream.range(0, Slots.DATABASES)
                .filter(database -> couldSelect(permissions, root, database))
                .boxed()
                .toList();
        if (selectable.stream()
                .anyMatch(database -> !permissions.maySelect(SELECT, database)
                        && !(rootSuffices && couldSelect(root, root, database)))) {
            rules.addAll(
                    selectable.size() == Slots.DATABASES
                            ? List.of("+select")
                            : selectable.stream()
                                    .map(number -> "+select|" + number)
                                    .toList());
        }
        return rules;
    }

    private static boolean couldSelect(
            PermissionSet permissions, PermissionSet root, int database) {
        boolean wasImplied = !permissions.commandRules().contains("+select|")
                && permissions.may(SELECT)
                && (permissions.equals(root) || couldSelect(root, root, database));
        return wasImplied || permissions.maySelect(SELECT, database);
    }
}
