package io.ringkv.protocol.access;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The commands that a user may run, with the rules that led to them. Immutable. */
final class CommandRules {
    static final CommandRules NONE = new CommandRules(false, List.of(), new BitSet());
    static final CommandRules ALL = new CommandRules(true, List.of(), all());

    private static final String EVERYTHING = "@all";

    /** Whether the rules begin with everything, and so hold for commands of later versions. */
    private final boolean fromAll;

    private final List<String> rules;
    private final BitSet allowed;

    private CommandRules(boolean fromAll, List<String> rules, BitSet allowed) {
        this.fromAll = fromAll;
        this.rules = rules;
        this.allowed = allowed;
    }

    private static BitSet all() {
        BitSet all = new BitSet();
        all.set(0, AclTable.all().size());
        return all;
    }

    boolean allow(AclCommand command) {
        return allowed.get(command.number());
    }

    boolean allowAll() {
        return fromAll && rules.isEmpty();
    }

    boolean namesMissingCommand() {
        return rules.stream().anyMatch(rule -> MissingCommands.has(rule.substring(1)));
    }

    /** @param rule begins with a plus or a minus */
    CommandRules with(String rule) throws BadRuleException {
        boolean adds = rule.charAt(0) == '+';
        String what = rule.substring(1).toLowerCase(java.util.Locale.ROOT);
        if (what.equals(EVERYTHING)) {
            return adds ? ALL : NONE;
        }
        List<AclCommand> meant = what.startsWith("@")
                ? AclTable.ofCategory(what.substring(1))
                : AclTable.all().stream().filter(one -> one.belongsTo(what)).toList();
        boolean known = what.startsWith("@")
                ? AclTable.categories().contains(what.substring(1))
                : !meant.isEmpty() || MissingCommands.has(what);
        if (!known) {
            throw new BadRuleException(rule, "Unknown command or category name in ACL");
        }
        BitSet next = (BitSet) allowed.clone();
        meant.forEach(command -> next.set(command.number(), adds));
        List<String> kept = new ArrayList<>(rules);
        // Of several rules about the same command, only the last one has an effect.
        kept.removeIf(
                earlier -> earlier.substring(1).equals(what) || earlier.startsWith(what + "|", 1));
        kept.add(rule.charAt(0) + what);
        return new CommandRules(fromAll, List.copyOf(kept), next);
    }

    /** Returns rules that lead to the same commands. */
    String text() {
        String first = (fromAll ? "+" : "-") + EVERYTHING;
        return rules.isEmpty() ? first : first + " " + String.join(" ", rules);
    }
}
