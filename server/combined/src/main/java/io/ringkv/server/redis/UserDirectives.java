package io.ringkv.server.redis;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.PasswordRule;
import io.ringkv.model.access.User;
import io.ringkv.runtime.auth.PasswordHash;
import io.ringkv.runtime.process.Problems;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Collects the users of {@code user}, {@code aclfile} and {@code requirepass}. */
final class UserDirectives {
    private final Directives directives;
    private final Problems problems;
    private final Consumer<String> notes;
    private final Map<String, List<String>> rulesByName = new TreeMap<>();

    /** The users of a new cluster after the directives so far, with a stand-in for each password. */
    private Catalog checked = Catalog.NONE;

    UserDirectives(Directives directives, Problems problems, Consumer<String> notes) {
        this.directives = directives;
        this.problems = problems;
        this.notes = notes;
    }

    /** Returns the rules that give each user its declared state, whatever it had before. */
    Map<String, List<String>> read() {
        boolean allChannels = directives
                .takeChoice("acl-pubsub-default", "resetchannels", "allchannels")
                .equals("allchannels");
        if (allChannels) {
            notes.accept(
                    "acl-pubsub-default has no effect on users that are created later; give those the rule allchannels");
        }
        List<Directive> lines =
                new ArrayList<>(directives.takeAll(directive -> directive.name().equals("user")));
        Directive file = directives.take("aclfile");
        if (file != null && !file.value().isEmpty()) {
            lines.addAll(DirectiveReader.linesOfAclFile(file, problems));
        }
        lines.forEach(line -> user(line, allChannels));
        Directive password = directives.take("requirepass");
        if (password != null) {
            requirePassword(password);
        }
        if (!checked.hasUserAdmin()) {
            problems.add(
                    "none of the users of Redis' configuration could change users; add one, such as: user admin on >PASSWORD ~* &* +@all");
        }
        return rulesByName;
    }

    private void user(Directive line, boolean allChannels) {
        if (!line.name().equals("user") || line.arguments().isEmpty()) {
            problems.add(line.source() + ": a user is declared as: user NAME RULE ...");
            return;
        }
        String name = line.arguments().get(0);
        if (rulesByName.containsKey(name)) {
            directives.refuse(line, name + " is declared twice; remove one of the lines");
            return;
        }
        List<String> given = line.arguments().subList(1, line.arguments().size());
        List<String> rules = new ArrayList<>(List.of("reset"));
        // In Redis, a channel pattern replaces the default.
        if (allChannels && given.stream().noneMatch(rule -> rule.startsWith("&"))) {
            rules.add("allchannels");
        }
        rules.addAll(given);
        declare(line, name, rules);
    }

    /** CONFIG REWRITE leaves both directives in a file, and Redis then goes by the user. */
    private void requirePassword(Directive directive) {
        List<String> rules = new ArrayList<>(rulesByName.getOrDefault(User.DEFAULT, List.of()));
        if (!checked.admitsAnonymous()) {
            notes.accept(directive.describe(
                    "has no effect here, because the line of the user default takes precedence"));
            return;
        }
        rules.addAll(PasswordRule.ofRequirepass(directive.value()));
        declare(directive, User.DEFAULT, rules);
    }

    private void declare(Directive source, String name, List<String> rules) {
        try {
            checked = checked.with(
                    name,
                    PasswordRule.hashed(
                            rules, digest -> PasswordHash.quick(digest, "0".repeat(32))));
            rulesByName.put(name, rules);
        } catch (BadRuleException e) {
            directives.refuse(source, name + " cannot be created: " + e.getMessage());
        }
    }

    boolean admitsAnonymous() {
        return checked.admitsAnonymous();
    }
}
