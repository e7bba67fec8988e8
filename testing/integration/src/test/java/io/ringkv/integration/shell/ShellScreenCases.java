package io.ringkv.integration.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Line editing, history, paging and colours of the shell. {@link ShellInTerminalTest} runs these cases on its cluster. */
interface ShellScreenCases {
    Path home();

    String server();

    /** Starts the shell without any setup, as a new user would. */
    default Terminal shell(String... environment) throws IOException {
        String variables = String.join(" ", environment);
        return new Terminal(home(), "env " + variables + " '" + Tool.KV + "' --server " + server());
    }

    @Test
    default void whatIsTypedBeforeThePromptIsRun() throws Exception {
        try (Terminal terminal = shell()) {
            terminal.type("put early bird\r")
                    .expect("OK v=")
                    .type("get early\r")
                    .expect("bird\r\n")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    default void tabCompletesVerbsOptionsAndKeys() throws Exception {
        try (Terminal terminal = shell()) {
            // Without completion, this line would be rejected.
            terminal.expect("kv> ")
                    .type("appe\t--lev\tqu\tcompleted:key by hand\r")
                    .expect("OK v=")
                    .type("get compl\t\r")
                    .expect("by hand\r\n")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    default void aHintShowsWhatIsMissing() throws Exception {
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ").type("put ").expect("[options] key value").type("\u0003exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    default void theHistoryIsSearchedAndKeepsNoSecret() throws Exception {
        Path history = home().resolve(".ringkv_history");
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ")
                    .type("put searched found-again\r")
                    .expect("OK v=")
                    .type("auth s3cret\r")
                    .expect("AUTH is a connection-level verb")
                    .type("put --length=7 block\r")
                    .expect("7 bytes remaining  > ")
                    .type("of-data\r")
                    .expect("OK v=")
                    .type("\u0012searched")
                    .expect("put searched found-again")
                    .type("\r\u0004");
            assertThat(terminal.exitCode()).isZero();
        }
        assertThat(Files.readString(history))
                .contains("put searched")
                .doesNotContain("s3cret", "of-data");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
                .isEqualTo("rw-------");
    }

    @Test
    default void outputGoesToAProgramAndLongOutputToThePager() throws Exception {
        Path paged = home().resolve("paged");
        try (Terminal terminal = shell("PAGER='tee " + paged + "'")) {
            terminal.expect("kv> ")
                    .type("put loud whisper | shout\r")
                    .expect("OK v=")
                    .type("get loud | tr a-z A-Z\r")
                    .expect("WHISPER | SHOUT")
                    .type("get loud | wc -c\r")
                    .expect("\r\n15\r\n")
                    .type("nodes --output jsonl | wc -l\r")
                    .expect("\r\n1\r\n")
                    .type("get loud | (exit 7)\r")
                    .expect("kv: '(exit 7)' failed with exit code 7\r\n");
            assertThat(paged).as("short output is not paged").doesNotExist();
            terminal.type("help put\r").expect("In the text protocol:").type("exit\r");
            assertThat(terminal.exitCode()).isZero();
            assertThat(paged).content().contains("Usage: kv put").contains("In the text protocol:");
        }
    }

    @Test
    default void pastedLinesNeedConfirmation() throws Exception {
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ")
                    .type("\u001b[200~put js {\r\"a\": 1,\rPUT torn apart\u001b[201~\r")
                    .expect("3 lines were pasted")
                    .type("n\r")
                    .expect("kv: nothing was run")
                    .type("exists torn\r")
                    .expect("NOT_FOUND")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    default void controlCDoesNotEndTheShellOfADumbTerminal() throws Exception {
        try (Terminal terminal = shell("TERM=dumb")) {
            terminal.expect("kv> ")
                    .type("get half")
                    .expect("get half")
                    .type("\u0003")
                    .expect("^C\r\nkv> ")
                    .type("put whole c\r")
                    .expect("OK v=")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    default void escapeSequencesInAValueAreNotSentToTheTerminal() throws Exception {
        assertThat(Tool.kv(home(), server(), "a\u001b[2Jx", "put", "loud", "-").exitCode())
                .isZero();
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ")
                    .type("get loud\r")
                    .expect("a\\x1b[2Jx\r\n")
                    .type("get loud --level one\r")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
            assertThat(terminal.raw()).doesNotContain("a\u001b[2J");
        }
        assertThat(Tool.kv(home(), server(), "", "get", "loud").out()).isEqualTo("a\u001b[2Jx");
    }

    @Test
    default void noColorAndDumbTerminalsDisableColours() throws Exception {
        String green = "\u001b[32mkv";
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ").type("ping\r").expect("PONG");
            // The health is checked in the background, and shows in the next prompt.
            Await.until(
                    "the prompt is green",
                    Tool.TIMEOUT,
                    () -> terminal.type("\r").raw().contains(green));
            assertThat(terminal.type("exit\r").exitCode()).isZero();
        }
        try (Terminal terminal = shell("NO_COLOR=1")) {
            terminal.expect("kv> ").type("ping\r").expect("PONG").type("exit\r");
            assertThat(terminal.exitCode()).isZero();
            assertThat(terminal.raw()).doesNotContain(green);
        }
        try (Terminal terminal = shell("TERM=dumb")) {
            terminal.expect("kv> ")
                    .type("put a\r")
                    .expect("kv: ")
                    .type("ping\r")
                    .expect("PONG")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
            assertThat(terminal.raw()).doesNotContain("\u001b").doesNotContain("[options]");
        }
    }
}
