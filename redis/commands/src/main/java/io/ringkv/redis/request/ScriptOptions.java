package io.ringkv.redis.request;

/**
 * The options of a {@link ScriptAction}.
 *
 * @param reportsReadKeys whether the reply lists the keys that were read, for a tracking client
 * @param checksOom whether a full store refuses the script as Redis does, and not when it has run
 */
public record ScriptOptions(
        boolean resp3,
        boolean readOnly,
        boolean reportsReadKeys,
        boolean checksOom,
        Report report) {
    /** What the reply lists for the client's session. */
    public enum Report {
        NONE,
        REFUSALS,
        /** Also the commands, for {@code MONITOR}. */
        ALL
    }

    ScriptOptions asReadOnly() {
        return new ScriptOptions(resp3, true, reportsReadKeys, checksOom, report);
    }
}
