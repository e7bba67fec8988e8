package io.ringkv.cli.command.check;

/**
 * One result of {@code kv doctor}.
 *
 * @param subject the server or topic that was checked
 * @param fix the suggested fix; empty if there is no problem
 */
record Finding(Level level, String subject, String text, String fix) {
    enum Level {
        FINE,
        /** Informational, or advice. */
        NOTE,
        WRONG
    }

    static Finding fine(String subject, String text) {
        return new Finding(Level.FINE, subject, text, "");
    }

    static Finding note(String subject, String text) {
        return new Finding(Level.NOTE, subject, text, "");
    }

    static Finding wrong(String subject, String text, String fix) {
        return new Finding(Level.WRONG, subject, text, fix);
    }
}
