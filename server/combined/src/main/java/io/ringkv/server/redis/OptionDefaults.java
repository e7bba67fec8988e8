package io.ringkv.server.redis;

import io.ringkv.runtime.process.LayeredDefaults;
import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.Objects;
import java.util.function.Consumer;

/** Gives the options of a parsed command values, unless the command line, a variable or {@code --config} has set them. */
final class OptionDefaults {
    private final CommandSpec command;
    private final Problems problems;
    private final Consumer<String> notes;

    OptionDefaults(CommandSpec command, Problems problems, Consumer<String> notes) {
        this.command = command;
        this.problems = problems;
        this.notes = notes;
    }

    /** Returns the value that the option was given; null if there is none. */
    @Nullable
    String given(String name) {
        OptionSpec option = command.findOption(name);
        boolean isGiven = command.commandLine().getParseResult().hasMatchedOption(option)
                || command.defaultValueProvider() instanceof LayeredDefaults layers
                        && layers.defaultValue(option) != null;
        return isGiven ? String.valueOf(option.<Object>getValue()) : null;
    }

    /** Returns the option's value from any source; empty if it has none. */
    String value(String name) {
        return Objects.toString(command.findOption(name).getValue(), "");
    }

    /** @param from the directive that asks for the value; null if it is Redis' default */
    void set(String name, Object value, @Nullable Directive from) {
        String given = given(name);
        if (given == null) {
            command.findOption(name).setValue(value);
            if (from != null) {
                problems.recordSource(name, from.toString());
            }
        } else if (from != null && !given.equals(value.toString())) {
            notes.accept(
                    from.describe("has no effect here, because " + name + " takes precedence"));
        }
    }

    void refuse(String problem) {
        problems.add(problem);
    }

    /** Sets the option to the directive's value, if it has one. */
    void set(String name, @Nullable Directive from) {
        if (from != null && !from.value().isEmpty()) {
            set(name, from.value(), from);
        }
    }
}
