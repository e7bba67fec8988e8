package io.ringkv.protocol.access;

/** An ACL rule that cannot be applied, with the reason worded as in Redis. Never contains a password. */
public final class BadRuleException extends Exception {
    private static final long serialVersionUID = 1L;

    static final String SYNTAX = "Syntax error";

    private final String rule;
    private final String why;

    BadRuleException(String rule, String why) {
        super(PasswordRule.discreet(rule) + ": " + why, null, false, false);
        this.rule = PasswordRule.discreet(rule);
        this.why = why;
    }

    /** Returns the rule, with any password replaced by asterisks. */
    public String rule() {
        return rule;
    }

    public String why() {
        return why;
    }
}
