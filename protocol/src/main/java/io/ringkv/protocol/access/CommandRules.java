package io.ringkv.protocol.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A user's {@code +command} and {@code -command} rules. The last rule that matches a command decides. Immutable. */
final class CommandRules {
    static final CommandRules NONE = new CommandRules(false, List.of());
    static final CommandRules ALL = new CommandRules(true, List.of());

    private static final String EVERYTHING = "@all";

    /** @param target a command, a subcommand or a category with its {@code @}, in lower case */
    private record Rule(boolean allows, String target) {
        @Override
        public String toString() {
            return (allows ? "+" : "-") + target;
        }
    }

    /** Whether a command that no rule matches is allowed. */
    private final boolean allowedByDefault;

    private final List<Rule> rules;

    private CommandRules(boolean allowedByDefault, List<Rule> rules) {
        this.allowedByDefault = allowedByDefault;
        this.rules = rules;
    }

    boolean allow(AclCommand command) {
        for (int i = rules.size() - 1; i >= 0; i--) {
            if (command.matches(rules.get(i).target)) {
                return rules.get(i).allows;
            }
        }
        return allowedByDefault;
    }

    boolean allowAll() {
        return allowedByDefault && rules.isEmpty();
    }

    boolean needsFormat3() {
        return rules.stream()
                .anyMatch(
                        rule -> !rule.target.startsWith("@") && AclNames.format(rule.target) == 3);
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
        if (!known) {
            throw new BadRuleException(rule, "Unknown command or category name in ACL");
        }
        List<Rule> next = new ArrayList<>(rules);
        // The new rule overrides these. Dropping them bounds the list by the number of names.
        next.removeIf(earlier ->
                earlier.target.equals(target) || earlier.target.startsWith(target + "|"));
        next.add(new Rule(allows, target));
        return new CommandRules(allowedByDefault, List.copyOf(next));
    }

    /** Returns the rules as {@code ACL SETUSER} takes them. */
    String text() {
        StringBuilder text = new StringBuilder(new Rule(allowedByDefault, EVERYTHING).toString());
        rules.forEach(rule -> text.append(' ').append(rule));
        return text.toString();
    }
}
