package io.ringkv.model.access;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** A user's {@code +command} and {@code -command} rules. The last rule that matches a command decides. Immutable. */
final class CommandRules {
    static final CommandRules NONE = new CommandRules(false, List.of(), null);
    static final CommandRules ALL = new CommandRules(true, List.of(), null);

    private static final String EVERYTHING = "@all";
    private static final String SELECT_ONE = "select|";

    /** @param target a command, a subcommand or a category with its {@code @}, in lower case */
    private record Rule(boolean allows, String target) {
        boolean isCategory() {
            return target.startsWith("@");
        }

        @Override
        public String toString() {
            return (allows ? "+" : "-") + target;
        }
    }

    /** Whether a command that no rule matches is allowed. */
    private final boolean allowedByDefault;

    private final List<Rule> rules;

    /**
     * The root rules, if these belong to a selector. What a user may do unless a rule denies it, a selector must not
     * bring back by its silence once the root rules have denied it.
     */
    private final @Nullable CommandRules root;

    private CommandRules(boolean allowedByDefault, List<Rule> rules, @Nullable CommandRules root) {
        this.allowedByDefault = allowedByDefault;
        this.rules = rules;
        this.root = root;
    }

    CommandRules asSelectorOf(CommandRules rootRules) {
        return new CommandRules(allowedByDefault, rules, rootRules);
    }

    boolean allow(AclCommand command) {
        return allow(command, command.unrestricted() && (root == null || root.allow(command)));
    }

    private boolean allow(AclCommand command, boolean needsNoPermission) {
        return needsNoPermission
                ? decide(command, rule -> rule.allows || !rule.isCategory(), true)
                : decide(command, rule -> true, allowedByDefault);
    }

    /** Whether a rule other than {@code -@all} denies the command. */
    boolean deny(AclCommand command) {
        return !decide(
                command, rule -> true, allowedByDefault || root == null || !root.deny(command));
    }

    /** Database 0, which clients select when they connect, needs no permission unless a rule such as {@code +select|1} lists the allowed ones. */
    boolean allowSelect(AclCommand select, int database) {
        return allow(
                new AclCommand(SELECT_ONE + database, select.categories(), false),
                database == 0
                        && !namesDatabases()
                        && (root == null || root.allowSelect(select, database)));
    }

    private boolean namesDatabases() {
        return rules.stream().anyMatch(rule -> rule.target.startsWith(SELECT_ONE));
    }

    private boolean decide(AclCommand command, Predicate<Rule> counts, boolean otherwise) {
        for (int i = rules.size() - 1; i >= 0; i--) {
            Rule rule = rules.get(i);
            if (command.matches(rule.target) && counts.test(rule)) {
                return rule.allows;
            }
        }
        return otherwise;
    }

    boolean allowAll() {
        return allowedByDefault && rules.isEmpty();
    }

    /** @param rule starts with a plus or a minus */
    CommandRules with(String rule) throws BadRuleException {
        boolean allows = rule.charAt(0) == '+';
        String target = rule.substring(1).toLowerCase(Locale.ROOT);
        if (target.equals(EVERYTHING)) {
            return allows ? ALL : NONE;
        }
        boolean known = target.startsWith("@")
                ? AclNames.CATEGORIES.contains(target.substring(1))
                : AclNames.isCommand(target);
        if (allows && target.startsWith(SELECT_ONE)) {
            return with(
                    true,
                    SELECT_ONE
                            + Databases.parseNumber(target.substring(SELECT_ONE.length()), rule));
        }
        if (!known) {
            throw new BadRuleException(rule, "Unknown command or category name in ACL");
        }
        return with(allows, target);
    }

    private CommandRules with(boolean allows, String target) {
        List<Rule> next = new ArrayList<>(rules);
        // The new rule overrides these. Dropping them bounds the list by the number of names.
        next.removeIf(earlier ->
                earlier.target.equals(target) || earlier.target.startsWith(target + "|"));
        next.add(new Rule(allows, target));
        return new CommandRules(allowedByDefault, List.copyOf(next), root);
    }

    /** Returns the rules as {@code ACL SETUSER} takes them. */
    String text() {
        StringBuilder text = new StringBuilder(new Rule(allowedByDefault, EVERYTHING).toString());
        rules.forEach(rule -> text.append(' ').append(rule));
        return text.toString();
    }
}
