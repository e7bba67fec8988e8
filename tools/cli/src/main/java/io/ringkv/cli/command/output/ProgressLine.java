package io.ringkv.cli.command.output;

import java.io.PrintStream;

/** Shows progress. On a terminal one line is rewritten; any other output gets a line for each change. */
public final class ProgressLine {
    private final PrintStream err;
    private final boolean toTerminal;
    private String shown = "";

    /** @param toTerminal whether a terminal shows the progress */
    public ProgressLine(PrintStream err, boolean toTerminal) {
        this.err = err;
        this.toTerminal = toTerminal;
    }

    public synchronized void show(String text) {
        if (!text.equals(shown)) {
            String padding = " ".repeat(Math.max(0, shown.length() - text.length()));
            err.print(toTerminal ? "\r" + text + padding : text + "\n");
            err.flush();
            shown = text;
        }
    }

    /** Ends the progress, so that later output begins on a new line. */
    public synchronized void end() {
        if (toTerminal && !shown.isEmpty()) {
            err.print("\n");
            err.flush();
        }
        shown = "";
    }
}
