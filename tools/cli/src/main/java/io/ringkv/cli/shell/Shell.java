package io.ringkv.cli.shell;

import io.ringkv.runtime.process.OwnerOnlyFiles;

import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.Signals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;

/**
 * An interactive shell with line editing, completion, hints, and an owner-only history file. The handler executes the
 * lines. Ctrl-C cancels the line or command, and Ctrl-D exits.
 */
public final class Shell {
    /** The shell's state after a line. */
    public enum State {
        READY,
        /** The line announced a block, and the next input belongs to it. */
        NEEDS_BLOCK,
        ENDED
    }

    /** Runs lines, and provides the prompts. */
    public interface Handler {
        /** Runs one line, given without its line ending, until it is done or the thread is interrupted. */
        State run(String line, Screen screen);

        /** Cancels the block that a line announced, because it will not come. */
        void cancelBlock();

        String prompt(Screen screen);

        /** Returns the prompt for the lines of a block. */
        String blockPrompt();
    }

    private final Screen screen;
    private final LineReader reader;
    private final Handler handler;

    private Shell(Screen screen, LineReader reader, Handler handler) {
        this.screen = screen;
        this.reader = reader;
        this.handler = handler;
    }

    /** Reads lines until the handler or the user ends the shell. */
    public static void run(Path history, Vocabulary vocabulary, Handler handler) {
        // To support grapheme clusters, JLine would query the terminal. Input typed before the
        // response would be lost.
        try (Terminal terminal = TerminalBuilder.builder()
                .system(true)
                .dumb(true)
                .graphemeCluster(false)
                .build()) {
            Screen screen = new Screen(terminal, System.getenv());
            LineReader reader = reader(terminal, screen, history, vocabulary);
            Thread self = Thread.currentThread();
            // While the reader reads a line, it handles the signal itself.
            terminal.handle(Terminal.Signal.INT, signal -> self.interrupt());
            if (screen.dumb()) {
                // Such a terminal does not receive the signal, which would then end the JVM.
                Signals.register("INT", () -> terminal.raise(Terminal.Signal.INT));
            } else {
                keepTypeAhead(terminal);
            }
            screen.setReader(reader);
            new Shell(screen, reader, handler).run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Keeps the terminal driver from interpreting keys typed between two lines. The reader would otherwise miss some of
     * them, such as Ctrl-D (exit) and Ctrl-R (search).
     */
    private static void keepTypeAhead(Terminal terminal) {
        Attributes attributes = terminal.getAttributes();
        attributes.setLocalFlags(EnumSet.of(LocalFlag.ICANON, LocalFlag.IEXTEN), false);
        attributes.setControlChar(ControlChar.VMIN, 1);
        attributes.setControlChar(ControlChar.VTIME, 0);
        terminal.setAttributes(attributes);
    }

    private void run() {
        State state = State.READY;
        while (state != State.ENDED) {
            state = next(state);
        }
    }

    private State next(State state) {
        // A Ctrl-C that arrived after the command finished must not cancel the next line.
        boolean lateInterrupt = Thread.interrupted();
        try {
            boolean block = state == State.NEEDS_BLOCK;
            // A block is data, so the history does not offer it as a command.
            reader.setVariable(LineReader.DISABLE_HISTORY, block);
            String prompt = block ? handler.blockPrompt() : handler.prompt(screen);
            String line = reader.readLine(lateInterrupt ? "\n" + prompt : prompt);
            freshLineAfter(line);
            return handler.run(line, screen);
        } catch (UserInterruptException e) {
            if (screen.dumb()) {
                reader.getTerminal().writer().print("\n");
            }
            handler.cancelBlock();
            return State.READY;
        } catch (EndOfFileException e) {
            return State.ENDED;
        }
    }

    /**
     * Makes the next prompt begin on a new line after a piped command. A program may end its output within a line, as
     * after a bare value, and the prompt would overwrite it.
     */
    private void freshLineAfter(String line) {
        if (PipedLine.of(line).program() == null) {
            reader.unsetOpt(LineReader.Option.AUTO_FRESH_LINE);
        } else {
            reader.setOpt(LineReader.Option.AUTO_FRESH_LINE);
        }
    }

    private static LineReader reader(
            Terminal terminal, Screen screen, Path history, Vocabulary vocabulary) {
        LineReaderBuilder builder = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("kv")
                .parser(new DefaultParser().quoteChars(new char[0]).escapeChars(new char[0]))
                .completer(completer(vocabulary))
                .history(new SecretFilteringHistory())
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
        if (prepare(history)) {
            builder.variable(LineReader.HISTORY_FILE, history);
        }
        LineReader reader = builder.build();
        if (!screen.dumb()) {
            Hints.show(reader, vocabulary);
        }
        return reader;
    }

    private static Completer completer(Vocabulary vocabulary) {
        return (reader, line, candidates) -> {
            for (String word : vocabulary.complete(line.words().subList(0, line.wordIndex() + 1))) {
                // After an equals sign the value follows, so no space is appended.
                boolean isComplete = !word.endsWith("=");
                candidates.add(new Candidate(word, word, null, null, null, null, isComplete));
            }
        };
    }

    /** Prepares a history file that only its owner can read. Returns false if there can be no history. */
    static boolean prepare(Path history) {
        try {
            if (Files.exists(history)) {
                HistoryLines.repair(history);
            } else {
                Files.createFile(history);
            }
            if (OwnerOnlyFiles.isPosix(history)) {
                Files.setPosixFilePermissions(
                        history, PosixFilePermissions.fromString("rw-------"));
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
