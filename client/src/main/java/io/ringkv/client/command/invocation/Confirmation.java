package io.ringkv.client.command.invocation;

import org.jspecify.annotations.Nullable;

/** Asks the user before a command destroys data. A script confirms with an option instead. */
public final class Confirmation {
    private final Person person;

    public Confirmation(Person person) {
        this.person = person;
    }

    /**
     * Returns normally if the action is confirmed, and throws otherwise. No answer means no.
     *
     * @param yes whether an option has confirmed the action
     * @param what describes the effect of the action
     * @param otherwise the message if the user declines
     */
    public void demand(boolean yes, String what, String otherwise) {
        if (!yes && !person.there()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    what + "; there is no terminal to ask on, so confirm with --yes");
        }
        if (!yes) {
            ask(what, otherwise);
        }
    }

    /** Prompts only in an interactive session. Unlike with {@link #demand}, a script needs no option. */
    public void askIfPresent(String what, String otherwise) {
        if (person.there()) {
            ask(what, otherwise);
        }
    }

    /**
     * Makes the user type the size of the loss, because answering yes can be a habit.
     *
     * @param said the value of the confirming option, or null
     * @param option the name of that option
     */
    public void demandTyped(
            @Nullable String said, String option, String expected, String what, String otherwise) {
        String typed = said;
        if (typed == null && !person.there()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    what + "; there is no terminal to ask on, so confirm with " + option + " "
                            + expected);
        }
        if (typed == null) {
            typed = person.answer(what + ". Type " + expected + " to go on: ");
        }
        if (typed == null || !typed.strip().equals(expected)) {
            throw new CommandException(
                    said == null ? ExitCode.NOT_FOUND : ExitCode.USAGE,
                    said == null
                            ? otherwise
                            : option + " is " + said + ", and " + expected
                                    + " slots may lose writes; " + otherwise);
        }
    }

    private void ask(String what, String otherwise) {
        String answer = person.answer(what + ". Go on? [y/N] ");
        if (answer == null || !(answer.startsWith("y") || answer.startsWith("Y"))) {
            throw new CommandException(ExitCode.NOT_FOUND, otherwise);
        }
    }
}
