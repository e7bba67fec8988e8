package io.ringkv.cli.command.invocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;

class ConfirmationTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private void require(boolean terminal, boolean yes, String typed) {
        PrintStream stderr = new PrintStream(err, false, UTF_8);
        ByteArrayInputStream in = new ByteArrayInputStream(typed.getBytes(UTF_8));
        new Confirmation(Prompter.at(new Streams(in, stderr, stderr, terminal, Map.of())))
                .require(yes, "it is removed", "nothing was removed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"y\n", "Yes\n"})
    void aTerminalUserIsPromptedAndYesContinues(String typed) {
        assertThatCode(() -> require(true, false, typed)).doesNotThrowAnyException();
        assertThat(err.toString(UTF_8)).startsWith("it is removed. Continue? [y/N] ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n\n", "\n", ""})
    void everyOtherAnswerIsANo(String typed) {
        assertThatThrownBy(() -> require(true, false, typed)).hasMessage("nothing was removed");
    }

    @Test
    void aScriptMustConfirmWithYes() {
        assertThatThrownBy(() -> require(false, false, "y\n"))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith("it is removed; there is no terminal to ask on")
                .hasMessageContaining("--yes")
                .extracting(e -> ((CommandException) e).exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThatCode(() -> require(false, true, "")).doesNotThrowAnyException();
        assertThat(err.toString(UTF_8)).isEmpty();
    }

    private void requireTyped(boolean terminal, @Nullable String optionValue, String typed) {
        PrintStream stderr = new PrintStream(err, false, UTF_8);
        ByteArrayInputStream in = new ByteArrayInputStream(typed.getBytes(UTF_8));
        new Confirmation(Prompter.at(new Streams(in, stderr, stderr, terminal, Map.of())))
                .requireTyped(
                        optionValue,
                        "--losing",
                        "17",
                        "17 slots lose writes",
                        "nothing was removed");
    }

    @Test
    void theNumberOfSlotsAtRiskMustBeTypedOrPassedAsAnOption() {
        assertThatCode(() -> requireTyped(true, null, "17\n")).doesNotThrowAnyException();
        assertThat(err.toString(UTF_8)).isEqualTo("17 slots lose writes. Type 17 to continue: ");
        assertThatCode(() -> requireTyped(false, "17", "")).doesNotThrowAnyException();
        assertThatThrownBy(() -> requireTyped(true, null, "y\n")).hasMessage("nothing was removed");
        assertThatThrownBy(() -> requireTyped(true, null, "")).hasMessage("nothing was removed");
        assertThatThrownBy(() -> requireTyped(false, null, "17\n"))
                .hasMessageContaining("confirm with --losing 17");
        assertThatThrownBy(() -> requireTyped(true, "16", "17\n"))
                .hasMessage("--losing is 16, and 17 slots may lose writes; nothing was removed");
    }
}
