package io.ringkv.model.access;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.StringTokenizer;

/** Applies rules to a user, from left to right, as {@code ACL SETUSER} of Redis does. */
public final class UserRules {
    private static final int PASSWORDS_MAX = 16;
    /** The permissions are sent with each of the user's scripts, and must fit on one line. */
    private static final int PERMISSIONS_CHARS_MAX = 4_096;

    private final String name;
    private boolean on;
    private boolean nopass;
    private final List<StoredPassword> passwords;
    private PermissionRules root;
    private final List<PermissionSet> selectors;

    private UserRules(User user) {
        name = user.name();
        on = user.on();
        nopass = user.nopass();
        passwords = new ArrayList<>(user.passwords());
        root = new PermissionRules(user.root());
        selectors = new ArrayList<>(user.selectors());
    }

    /**
     * Returns the user with these rules applied. Passwords must be in stored form, see {@link PasswordRule}. A selector
     * may be one element, or be spread over several.
     */
    public static User apply(User user, List<String> rules) throws BadRuleException {
        UserRules next = new UserRules(user);
        for (Iterator<String> rest = rules.iterator(); rest.hasNext(); ) {
            String rule = rest.next();
            if (rule.startsWith("(")) {
                next.selectors.add(parseSelector(joinSelector(rule, rest)));
            } else {
                next.apply(rule);
            }
        }
        User changed = next.user();
        // The space after the channels does not count, because stored users were measured without
        // it.
        if (changed.permissions().length()
                        - Math.min(1, changed.root().channels().size())
                > PERMISSIONS_CHARS_MAX) {
            throw new BadRuleException(
                    user.name(),
                    "The rules of a user may have at most " + PERMISSIONS_CHARS_MAX
                            + " characters");
        }
        return changed;
    }

    private User user() {
        PermissionSet changed = root.result();
        return new User(
                name,
                on,
                nopass,
                List.copyOf(passwords),
                changed,
                selectors.stream()
                        .map(selector -> selector.asSelectorOf(changed))
                        .toList());
    }

    private static String joinSelector(String first, Iterator<String> rest)
            throws BadRuleException {
        StringBuilder selector = new StringBuilder(first);
        while (selector.charAt(selector.length() - 1) != ')') {
            if (!rest.hasNext()) {
                throw new BadRuleException(first, BadRuleException.UNMATCHED);
            }
            selector.append(' ').append(rest.next());
        }
        return selector.toString();
    }

    private static PermissionSet parseSelector(String selector) throws BadRuleException {
        PermissionRules rules = new PermissionRules(PermissionSet.NONE);
        StringTokenizer words = new StringTokenizer(selector.substring(1, selector.length() - 1));
        try {
            while (words.hasMoreTokens()) {
                String rule = words.nextToken();
                rules.apply(rule);
                // The stored form is split at spaces, where this pattern would end the selector.
                if (rule.endsWith(")")) {
                    throw new BadRuleException(
                            rule, "A pattern in a selector cannot end with ')', so write '[)]'");
                }
            }
        } catch (BadRuleException e) {
            throw new BadRuleException(selector, e.reason());
        }
        return rules.result();
    }

    private void apply(String rule) throws BadRuleException {
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "on" -> on = true;
            case "off" -> on = false;
            case "nopass" -> {
                nopass = true;
                passwords.clear();
            }
            case "resetpass" -> {
                nopass = false;
                passwords.clear();
            }
            case "reset" -> reset();
            case "clearselectors" -> selectors.clear();
            // RingKV always validates the payload of a RESTORE.
            case "sanitize-payload", "skip-sanitize-payload" -> {}
            default -> {
                if (rule.startsWith("#")) {
                    addPassword(rule);
                } else if (rule.startsWith("!")) {
                    removePassword(rule);
                } else {
                    root.apply(rule);
                }
            }
        }
    }

    private void reset() {
        on = false;
        nopass = false;
        passwords.clear();
        root = new PermissionRules(PermissionSet.NONE);
        selectors.clear();
    }

    private void addPassword(String rule) throws BadRuleException {
        String text = rule.substring(1);
        boolean exists = passwords.stream().anyMatch(password -> matchesText(password, text));
        if (!exists) {
            if (passwords.size() >= PASSWORDS_MAX) {
                throw new BadRuleException(
                        rule, "A user has at most " + PASSWORDS_MAX + " passwords");
            }
            passwords.add(parse(rule));
        }
        nopass = false;
    }

    private static StoredPassword parse(String rule) throws BadRuleException {
        if (StoredPassword.isLabel(rule.substring(1))) {
            throw new BadRuleException(
                    rule,
                    "This is the label of a stored password that the user does not have; give the password itself");
        }
        try {
            return StoredPassword.parse(rule.substring(1));
        } catch (IllegalArgumentException e) {
            throw new BadRuleException(rule, "This is not a valid stored password hash");
        }
    }

    private void removePassword(String rule) throws BadRuleException {
        if (!passwords.removeIf(password -> matchesText(password, rule.substring(1)))) {
            throw new BadRuleException(
                    rule, "The password you are trying to remove from the user does not exist");
        }
    }

    private static boolean matchesText(StoredPassword password, String text) {
        return text.equals(password.text()) || text.equals(password.label());
    }
}
