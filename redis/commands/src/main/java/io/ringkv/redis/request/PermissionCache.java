package io.ringkv.redis.request;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.User;
import io.ringkv.model.legacy.ImpliedRules;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Parses the ACL rules of a user once, and not for each of its scripts. */
public final class PermissionCache {
    /** Parsed rules take about twenty times this much memory. */
    private static final int CHARS_MAX = 32 << 10;

    private static final int ENTRY_CHARS = 16;

    /** The least recently used is first. */
    private final Map<String, Permissions> byRules = new LinkedHashMap<>(16, 0.75f, true);

    private final BooleanSupplier hasFormat5;
    private boolean isOfFormat5;
    private long chars;

    public PermissionCache() {
        this(() -> false);
    }

    /** @param hasFormat5 whether the rules may come from a node of version 0.5.0 */
    public PermissionCache(BooleanSupplier hasFormat5) {
        this.hasFormat5 = hasFormat5;
    }

    /** @throws IllegalArgumentException if a rule is invalid */
    public Permissions of(String rules) {
        if (isOfFormat5 != hasFormat5.getAsBoolean()) {
            isOfFormat5 = !isOfFormat5;
            byRules.clear();
            chars = 0;
        }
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

    private Permissions parse(String rules) {
        try {
            User user = User.forScript(rules);
            return new Permissions(rules, isOfFormat5 ? ImpliedRules.addTo(user) : user);
        } catch (BadRuleException e) {
            throw new IllegalArgumentException(
                    "the permissions of the script cannot be parsed: " + e.getMessage(), e);
        }
    }
}
