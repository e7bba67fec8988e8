package io.ringkv.cli.command.invocation;

import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import org.jspecify.annotations.Nullable;

/** Asks the user before a command destroys data. A script confirms with an option instead. */
public final class Confirmation {
    private final Prompter prompter;

    public Confirmation(Prompter prompter) {
        this.prompter = prompter;
    }

    /**
     * Returns normally if the action is confirmed, and throws otherwise. No answer means no.
     *
     * @param yes whether an option has confirmed the action
     * @param effect describes the effect of the action
     * @param declinedMessage the message if the user declines
     */
    public void require(boolean yes, String effect, String declinedMessage) {
        if (!yes && !prompter.isInteractive()) {
            throw CommandException.usage(
                    effect + "; there is no terminal to ask on, so confirm with --yes");
        }
        if (!yes) {
            ask(effect, declinedMessage);
        }
    }

    /** Prompts only in an interactive session. Unlike with {@link #require}, a script needs no option. */
    public void promptIfInteractive(String effect, String declinedMessage) {
        if (prompter.isInteractive()) {
            ask(effect, declinedMessage);
        }
    }

    /**
     * Makes the user type the size of the loss, because answering yes can be a habit.
     *
     * @param optionValue the value of the confirming option, or null
     * @param option the name of that option
     */
    public void requireTyped(
            @Nullable String optionValue,
            String option,
            String expected,
            String effect,
            String declinedMessage) {
        String typed = optionValue;
        if (typed == null && !prompter.isInteractive()) {
            throw CommandException.usage(
                    effect + "; there is no terminal to ask on, so confirm with " + option + " "
                            + expected);
        }
        if (typed == null) {
            typed = prompter.prompt(effect + ". Type " + expected + " to continue: ");
        }
        if (typed == null || !typed.strip().equals(expected)) {
            throw new CommandException(
                    optionValue == null ? ExitCode.NOT_FOUND : ExitCode.USAGE,
                    optionValue == null
                            ? declinedMessage
                            : option + " is " + optionValue + ", and " + expected
                                    + " slots may lose writes; " + declinedMessage);
        }
    }

    private void ask(String effect, String declinedMessage) {
        if (!prompter.confirms(effect + ". Continue?")) {
            throw new CommandException(ExitCode.NOT_FOUND, declinedMessage);
        }
    }
}
