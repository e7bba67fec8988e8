package io.ringkv.model.access;

import io.ringkv.hashing.Digests;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;

/**
 * An ACL rule that contains a password or its SHA-256: {@code >pw}, {@code <pw}, {@code #hash}, {@code !hash}. The
 * process that receives it from a client replaces it with a rule that contains the {@link StoredPassword}, and forwards
 * only that rule.
 *
 * @param adds whether the rule adds the password or removes it
 * @param digest the password's SHA-256
 */
public record PasswordRule(boolean adds, byte[] digest) {
    private static final int HASH_DIGITS = 64;

    private static boolean isPasswordRule(String rule) {
        return !rule.isEmpty() && "><#!".indexOf(rule.charAt(0)) >= 0;
    }

    /** Returns the rule with its secret masked, for errors and logs. */
    static String redact(String rule) {
        if (rule.startsWith("(")) {
            return rule.replaceFirst("(?s)([(\\s][><#!]).*", "$1***");
        }
        return isPasswordRule(rule) ? rule.charAt(0) + "***" : rule;
    }

    /** Parses a password rule. Returns null for any other rule, and for one that already has a stored password. */
    public static @Nullable PasswordRule of(String rule) throws BadRuleException {
        if (!isPasswordRule(rule)) {
            return null;
        }
        char kind = rule.charAt(0);
        String rest = rule.substring(1);
        if (kind == '>' || kind == '<') {
            return new PasswordRule(
                    kind == '>', Digests.sha256().digest(rest.getBytes(StandardCharsets.UTF_8)));
        }
        if (StoredPassword.isEncoded(rest) || StoredPassword.isLabel(rest)) {
            return null;
        }
        if (rest.length() != HASH_DIGITS || !rest.matches("[0-9a-f]*")) {
            throw new BadRuleException(
                    rule,
                    "The password hash must be exactly 64 characters and contain only lowercase"
                            + " hexadecimal characters");
        }
        return new PasswordRule(kind == '#', HexFormat.of().parseHex(rest));
    }

    /** Returns the rules of the default user that Redis' {@code requirepass} stands for. */
    public static List<String> ofRequirepass(String password) {
        return password.isEmpty() ? List.of("nopass") : List.of("resetpass", ">" + password);
    }

    /** Returns the SHA-256 of a password, which all later steps use instead of the password. */
    public static byte[] digestOf(byte[] password) {
        return Digests.sha256().digest(password);
    }

    /** Returns the form of this rule that servers forward to each other. */
    public String with(StoredPassword password) {
        return (adds ? "#" : "!") + password.text();
    }

    /** Returns the rules with their passwords in the form that servers store, which the function computes from a {@link #digest}. */
    public static List<String> hashed(List<String> rules, Function<byte[], StoredPassword> hash)
            throws BadRuleException {
        List<String> hashed = new ArrayList<>();
        for (String rule : rules) {
            PasswordRule password = of(rule);
            hashed.add(password == null ? rule : password.with(hash.apply(password.digest())));
        }
        return hashed;
    }

    /** Returns the rules other than password rules; they can be validated before any password is hashed. */
    public static List<String> withoutPasswordRules(List<String> rules) throws BadRuleException {
        for (String rule : rules) {
            PasswordRule unused = of(rule);
        }
        return rules.stream().filter(rule -> !isPasswordRule(rule)).toList();
    }
}
