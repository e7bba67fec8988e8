package io.ringkv.client.command.line;

import io.ringkv.client.command.invocation.Prompter;
import io.ringkv.client.shell.Screen;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/** Prompts the user of the shell through the line editor, because no other code may read the terminal's input. */
final class AtPrompt implements Prompter {
    private final Supplier<@Nullable Screen> screen;

    AtPrompt(Supplier<@Nullable Screen> screen) {
        this.screen = screen;
    }

    @Override
    public boolean isInteractive() {
        return screen.get() != null;
    }

    @Override
    public @Nullable String prompt(String question) {
        Screen at = screen.get();
        return at == null ? null : at.ask(question);
    }
}
