package io.ringkv.cli.command.line;

import io.ringkv.cli.command.invocation.Prompter;
import io.ringkv.cli.shell.Screen;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/** Prompts the user of the shell through the line editor, because no other code may read the terminal's input. */
final class ShellPrompter implements Prompter {
    private final Supplier<@Nullable Screen> screen;

    ShellPrompter(Supplier<@Nullable Screen> screen) {
        this.screen = screen;
    }

    @Override
    public boolean isInteractive() {
        return screen.get() != null;
    }

    @Override
    public @Nullable String prompt(String question) {
        Screen terminal = screen.get();
        return terminal == null ? null : terminal.prompt(question);
    }
}
