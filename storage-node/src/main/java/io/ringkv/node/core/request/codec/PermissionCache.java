package io.ringkv.node.core.request.codec;

import io.ringkv.node.core.request.model.Permissions;
import io.ringkv.protocol.access.BadRuleException;
import io.ringkv.protocol.access.User;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Parses the ACL rules of a user once, and not for each of its scripts. */
public final class PermissionCache {
    /** Parsed rules take about twenty times this much memory. */
    private static final int CHARS_MAX = 32 << 10;

    private static final int ENTRY_CHARS = 16;

    /** The least recently used is first. */
    private final Map<String, Permissions> byRules = new LinkedHashMap<>(16, 0.75f, true);

    private long chars;

    /** @throws IllegalArgumentException if a rule is invalid */
    Permissions of(String rules) {
        Permissions known = byRules.get(rules);
        if (known != null) {
            return known;
        }
        Permissions parsed = parse(rules);
        chars += ENTRY_CHARS + rules.length();
        for (Iterator<String> oldest = byRules.keySet().iterator();
                chars > CHARS_MAX && oldest.hasNext();
                oldest.remove()) {
            chars -= ENTRY_CHARS + oldest.next().length();
        }
        byRules.put(rules, parsed);
        return parsed;
    }

    private static Permissions parse(String rules) {
        try {
            return new Permissions(rules, User.forScript(rules));
        } catch (BadRuleException e) {
            throw new IllegalArgumentException(
                    "the permissions of the script cannot be parsed: " + e.getMessage(), e);
        }
    }
}
