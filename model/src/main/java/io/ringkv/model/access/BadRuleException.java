package io.ringkv.model.access;

/** An ACL rule that cannot be applied, with the reason worded as in Redis. Never contains a password. */
public final class BadRuleException extends Exception {
    private static final long serialVersionUID = 1L;

    public static final String UNMATCHED = "Unmatched parenthesis in acl selector";

    static final String SYNTAX = "Syntax error";

    private final String rule;
    private final String reason;

    BadRuleException(String rule, String reason) {
        super(PasswordRule.redact(rule) + ": " + reason, null, false, false);
        this.rule = PasswordRule.redact(rule);
        this.reason = reason;
    }

    /** Returns the rule, with any password replaced by asterisks. */
    public String rule() {
        return rule;
    }

    public String reason() {
        return reason;
    }
}
