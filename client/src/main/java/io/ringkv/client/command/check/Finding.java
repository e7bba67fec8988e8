package io.ringkv.client.command.check;

/**
 * One result of {@code kv doctor}.
 *
 * @param about the server or topic that was checked
 * @param fix the suggested fix; empty if there is no problem
 */
record Finding(Level level, String about, String text, String fix) {
    enum Level {
        FINE,
        /** Informational; nothing to fix. */
        NOTE,
        WRONG
    }

    static Finding fine(String about, String text) {
        return new Finding(Level.FINE, about, text, "");
    }

    static Finding note(String about, String text) {
        return new Finding(Level.NOTE, about, text, "");
    }

    static Finding wrong(String about, String text, String fix) {
        return new Finding(Level.WRONG, about, text, fix);
    }
}
