package io.ringkv.integration.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;

/** Checks the properties that every error message about a bad command line must have. */
final class ErrorMessageCheck {
    /** Text from Java and from the parser, which describes the program's internals instead of the user's mistake. */
    private static final List<Pattern> INTERNAL_DETAILS = List.of(
            Pattern.compile("Exception|Error:|\tat "),
            Pattern.compile("\\b(java|javax|picocli|io\\.ringkv)\\.[a-z]+\\.[A-Z]"),
            Pattern.compile("\\bnull\\b|\\bint\\b|\\blong\\b|\\bboolean\\b|\\bPath\\b"),
            Pattern.compile("Invalid value for|cannot convert|at index [0-9]|For input string"));

    private ErrorMessageCheck() {}

    static void check(BadLine line, String message) {
        assertThat(message).as(line.toString()).contains(line.expectedParts());
        assertThat(line.expectedParts())
                .as("what, why and what next")
                .hasSize(3)
                .doesNotHaveDuplicates();
        if (line.argument().startsWith("--")) {
            assertThat(message)
                    .as("the message names the option or its value")
                    .containsAnyOf(line.argument(), line.value().split(" ", 2)[0]);
        }
        for (Pattern internalDetail : INTERNAL_DETAILS) {
            assertThat(message).as(line.toString()).doesNotContainPattern(internalDetail);
        }
    }
}
