package io.ringkv.cli.shell;

import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Objects;

/** The shell's terminal. It prompts the user, and decides where output goes. */
public final class Screen {
    private final Terminal terminal;
    private final Map<String, String> env;
    private @Nullable LineReader reader;

    Screen(Terminal terminal, Map<String, String> env) {
        this.terminal = terminal;
        this.env = env;
    }

    /** Whether this is a dumb terminal, without cursor control, colours or a pager. */
    boolean dumb() {
        return terminal.getType().startsWith("dumb");
    }

    public boolean coloured() {
        return !dumb() && env.getOrDefault("NO_COLOR", "").isEmpty();
    }

    void setReader(LineReader lineReader) {
        reader = lineReader;
    }

    /**
     * Returns the user's answer; null after Ctrl-C or at the end of the input. The history does not keep the answer.
     */
    public @Nullable String prompt(String question) {
        LineReader lineInput = Objects.requireNonNull(reader);
        lineInput.setVariable(LineReader.DISABLE_HISTORY, true);
        lineInput.setVariable(LineReader.DISABLE_COMPLETION, true);
        try {
            return lineInput.readLine(question);
        } catch (UserInterruptException | EndOfFileException e) {
            return null;
        } finally {
            lineInput.setVariable(LineReader.DISABLE_COMPLETION, false);
        }
    }

    /**
     * Returns the destination of a command's output that is not piped to a program.
     *
     * @param live whether the command redraws the screen continually, so that its output has no end
     */
    public LineOutput output(boolean live) {
        int rows = terminal.getSize().getRows();
        String pager = live || dumb() || rows <= 1 ? "" : Pager.command(env);
        return pager.isEmpty()
                ? LineOutput.plain(System.out)
                : LineOutput.paged(
                        new Pager(System.out, rows - 1, terminal.getSize().getColumns(), pager));
    }
}
