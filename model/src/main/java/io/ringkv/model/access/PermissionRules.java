package io.ringkv.model.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Applies the rules about keys, channels, databases and commands to a {@link PermissionSet}. */
final class PermissionRules {
    private List<KeyPattern> keys;
    private List<String> channels;
    private Databases databases;
    private CommandRules commands;

    PermissionRules(PermissionSet before) {
        keys = new ArrayList<>(before.keys());
        channels = new ArrayList<>(before.channels());
        databases = before.databases();
        commands = before.commands();
    }

    PermissionSet result() {
        return new PermissionSet(List.copyOf(keys), List.copyOf(channels), databases, commands);
    }

    void apply(String rule) throws BadRuleException {
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "allkeys" -> keys = new ArrayList<>(List.of(KeyPattern.ALL));
            case "resetkeys" -> keys.clear();
            case "allchannels" -> channels = new ArrayList<>(List.of("*"));
            case "resetchannels" -> channels.clear();
            case "alldbs" -> databases = Databases.ALL;
            case "resetdbs" -> databases = Databases.NONE;
            case "allcommands" -> commands = CommandRules.ALL;
            case "nocommands" -> commands = CommandRules.NONE;
            default -> applyPrefixedRule(rule);
        }
    }

    private void applyPrefixedRule(String rule) throws BadRuleException {
        if (rule.chars().anyMatch(c -> c <= ' ' || c == 0x7f)) {
            throw new BadRuleException(rule, BadRuleException.SYNTAX);
        }
        if (rule.toLowerCase(Locale.ROOT).startsWith(Databases.RULE_PREFIX)) {
            databases = Databases.parse(rule);
            return;
        }
        switch (rule.isEmpty() ? ' ' : rule.charAt(0)) {
            case '+', '-' -> commands = commands.with(rule);
            case '~' -> addKeys(rule, new KeyPattern(rule.substring(1), true, true));
            case '%' -> addKeys(rule, parseReadWritePattern(rule));
            case '&' -> addChannel(rule);
            default -> throw new BadRuleException(rule, BadRuleException.SYNTAX);
        }
    }

    private static KeyPattern parseReadWritePattern(String rule) throws BadRuleException {
        int tilde = rule.indexOf('~');
        String access = tilde < 0 ? "" : rule.substring(1, tilde).toUpperCase(Locale.ROOT);
        if (!access.matches("R|W|RW|WR")) {
            throw new BadRuleException(rule, BadRuleException.SYNTAX);
        }
        return new KeyPattern(
                rule.substring(tilde + 1), access.contains("R"), access.contains("W"));
    }

    private void addKeys(String rule, KeyPattern pattern) throws BadRuleException {
        if (pattern.isAll()) {
            keys = new ArrayList<>(List.of(pattern));
        } else if (keys.contains(KeyPattern.ALL)) {
            throw patternAfterWildcardError(rule, "keys", "patterns");
        } else if (!keys.contains(pattern)) {
            keys.add(pattern);
        }
    }

    private void addChannel(String rule) throws BadRuleException {
        String pattern = rule.substring(1);
        if (pattern.equals("*")) {
            channels = new ArrayList<>(List.of(pattern));
        } else if (channels.contains("*")) {
            throw patternAfterWildcardError(rule, "channels", "channels");
        } else if (!channels.contains(pattern)) {
            channels.add(pattern);
        }
    }

    private static BadRuleException patternAfterWildcardError(
            String rule, String subject, String entries) {
        return new BadRuleException(
                rule,
                "Adding a pattern after the * pattern (or the 'all" + subject
                        + "' flag) is not valid and"
                        + " does not have any effect. Try 'reset" + subject
                        + "' to start with an empty list of " + entries);
    }
}
