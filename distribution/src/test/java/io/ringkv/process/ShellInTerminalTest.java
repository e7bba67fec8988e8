package io.ringkv.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;

/** The shell in a real terminal. */
@Tag("process")
class ShellInTerminalTest {
    private static RealCluster cluster;
    private static String server;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(1, "n1");
        server = "127.0.0.1:" + cluster.nodes().get(0).port();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void anInteractiveSessionRunsCommandsAndEndsWithControlD() throws Exception {
        try (Terminal terminal =
                new Terminal(cluster.dir(), "'" + Tool.KV + "' shell --server " + server)) {
            terminal.expect("kv> ")
                    .type("PUT typed two words\r")
                    .expect("OK v=")
                    .type("PUT other some${more}\r")
                    .type("get typed\r")
                    .expect("two words\r\n")
                    .type("help PUT\r")
                    .expect("--if")
                    .type("FROBNICATE\r")
                    .expect("kv: ")
                    .type("GET absent\r")
                    .expect("NOT_FOUND")
                    .type("\u0004");
            assertThat(terminal.exitCode()).isZero();
            assertThat(terminal.screen()).doesNotContain("Exception");
        }
    }

    @Test
    void whatIsTypedBeforeThePromptIsRun() throws Exception {
        try (Terminal terminal = shell()) {
            terminal.type("put early bird\r")
                    .expect("OK v=")
                    .type("get early\r")
                    .expect("bird\r\n")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    /** Uses the README's first example. A pager for help would consume the keys that are typed after it. */
    @Test
    void aCommandWithTheKvPrefixIsRunAndHelpStartsNoPager() throws Exception {
        String pager = "env PAGER=less '" + Tool.KV + "' shell --server " + server;
        try (Terminal terminal = new Terminal(cluster.dir(), pager)) {
            terminal.expect("kv> ")
                    .type("bin/kv put user:alice '{\"age\": 30}'\r")
                    .expect("OK v=")
                    .type("help\r")
                    .expect("put KEY VALUE")
                    .type("kv get user:alice\r")
                    .expect("{\"age\": 30}\r\n")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    void exitEndsTheShell() throws Exception {
        try (Terminal terminal =
                new Terminal(cluster.dir(), "'" + Tool.KV + "' --server " + server)) {
            terminal.expect("kv> ").type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    /** Starts the shell without any setup, as a new user would. */
    private static Terminal shell(String... environment) throws IOException {
        String variables = String.join(" ", environment);
        return new Terminal(
                cluster.dir(), "env " + variables + " '" + Tool.KV + "' --server " + server);
    }

    @Test
    void tabCompletesVerbsOptionsAndKeys() throws Exception {
        try (Terminal terminal = shell()) {
            // Without completion, this line would be rejected.
            terminal.expect("kv> ")
                    .type("pu\t--lev\tqu\tcompleted:key by hand\r")
                    .expect("OK v=")
                    .type("get compl\t\r")
                    .expect("by hand\r\n")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    void aHintShowsWhatIsMissing() throws Exception {
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ").type("put ").expect("[options] key value").type("\u0003exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    void controlCEndsTheCommandAndNotTheShell() throws Exception {
        RealServer node = cluster.nodes().get(0);
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ").type("put before c\r").expect("OK v=");
            node.pause();
            try {
                // A Ctrl-C before the request is sent only clears the line, and a second one
                // makes the terminal discard unread output. So each attempt has exactly one.
                Await.until("it is interrupted", Duration.ofSeconds(60), () -> {
                    int accepted = terminal.linesAccepted();
                    terminal.type("put during c\r");
                    Await.holdsWithin(
                            Duration.ofSeconds(5), () -> terminal.linesAccepted() > accepted);
                    terminal.type("\u0003");
                    return Await.holdsWithin(
                            Duration.ofSeconds(3),
                            () -> terminal.screen()
                                    .contains("kv: interrupted; the write may have been applied"));
                });
            } finally {
                node.resume();
            }
            // A Ctrl-C that has not been handled yet discards what is typed meanwhile.
            Await.until("the next command runs", Duration.ofSeconds(60), () -> {
                terminal.type("get before\r");
                return Await.holdsWithin(
                        Duration.ofSeconds(2), () -> terminal.screen().contains("\r\nc\r\n"));
            });
            terminal.type("put --length=9 block\r").expect("  > ");
            terminal.type("\u0003").type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    void keysTypedDuringACommandAreForThePromptAfterIt() throws Exception {
        RealServer node = cluster.nodes().get(0);
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ").type("put sought once\r").expect("OK v=");
            node.pause();
            try {
                terminal.type("put meanwhile c\r");
                Await.until(
                        "the command is running",
                        Duration.ofSeconds(20),
                        () -> terminal.linesAccepted() == 2);
                // Searches the history, runs the match, and exits.
                terminal.type("\u0012sought\r\u0004");
            } finally {
                node.resume();
            }
            assertThat(terminal.exitCode()).isZero();
            terminal.expect("OK v=").expect("put sought once").expect("OK v=");
        }
    }

    @Test
    void topShowsLiveOutput() throws Exception {
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ").type("top\r").expect("writes/s").expect("Ctrl-C exits");
            terminal.type("\u0003").expect("interrupted").type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    void theHistoryIsSearchedAndKeepsNoSecret() throws Exception {
        Path history = cluster.dir().resolve(".ringkv_history");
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
    void outputGoesToAProgramAndLongOutputToThePager() throws Exception {
        Path paged = cluster.dir().resolve("paged");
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
    void commandsOfKvWorkInTheShell() throws Exception {
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ")
                    .type("nodes\r")
                    .expect("address")
                    .type("status\r")
                    .expect("health=HEALTHY")
                    .type("refresh\r")
                    .expect(", 1 nodes")
                    .type("exsits k\r")
                    .expect("did you mean EXISTS?")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    void aLineBehavesLikeTheCommandLine() throws Exception {
        Path file = Files.writeString(cluster.dir().resolve("typed-file"), "of a file");
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ")
                    .type("put cond first\r")
                    .expect("OK v=")
                    .type("put cond second --if absent\r")
                    .expect("CONFLICT v=")
                    .type("get cond\r")
                    .expect("\r\nfirst\r\n")
                    .type("put cond x --lvel one\r")
                    .expect("did you mean --level?")
                    .type("put \"a key\" @" + file + "\r")
                    .type("get \"a key\" --level one\r")
                    .expect("\r\nof a file\r\n")
                    .type("exit 3\r");
            assertThat(terminal.exitCode()).isEqualTo(3);
        }
        String lines = "put piped @" + file + "\nget piped\n";
        assertThat(Tool.kv(cluster.dir(), server, lines).out()).endsWith("\nof a file\n");
    }

    @Test
    void irreversibleRequestsAskForConfirmation() throws Exception {
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ")
                    .type("ACCEPT_LOSS 1\r")
                    .expect("Continue? [y/N]")
                    .type("n\r")
                    .expect("kv: nothing was changed")
                    .type("ACKNOWLEDGE_LOSS 1\r")
                    .expect("the notice of the possible loss will be cleared. Continue? [y/N]")
                    .type("\u0003")
                    .expect("kv: the notice was not cleared")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    void pastedLinesNeedConfirmation() throws Exception {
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
    void controlCDoesNotEndTheShellOfADumbTerminal() throws Exception {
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
    void escapeSequencesInAValueAreNotSentToTheTerminal() throws Exception {
        assertThat(Tool.kv(cluster.dir(), server, "a\u001b[2Jx", "put", "loud", "-")
                        .exitCode())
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
        assertThat(Tool.kv(cluster.dir(), server, "", "get", "loud").out())
                .isEqualTo("a\u001b[2Jx");
    }

    @Test
    void withoutItsCoordinatorAClusterIsNotUnreachable() throws Exception {
        String coordinatorAddress = "127.0.0.1:" + cluster.coordinator().port();
        // The shell's discovery of the nodes at startup fails, as it may on a busy machine.
        cluster.coordinator().stop(Tool.TIMEOUT);
        try (Terminal terminal =
                new Terminal(cluster.dir(), "'" + Tool.KV + "' --server " + coordinatorAddress)) {
            try {
                terminal.expect("help lists");
            } finally {
                cluster.coordinator().start();
            }
            cluster.awaitHealthy();
            terminal.type("status\r").expect("health=HEALTHY");
            Await.until("the prompt has found the cluster", Duration.ofSeconds(20), () -> {
                terminal.type("\r");
                return terminal.raw().contains("\u001b[32mkv");
            });
            cluster.coordinator().stop(Tool.TIMEOUT);
            try {
                terminal.type("status\r").expect("only a coordinator knows of losses");
                Await.until(
                        "the prompt shows that the cluster is degraded",
                        Duration.ofSeconds(20),
                        () -> {
                            terminal.type("\r");
                            return terminal.screen().contains("kv (degraded)");
                        });
                terminal.type("put without c\r").expect("OK v=").type("nodes\r").expect("epoch=");
                String screen = terminal.screen();
                assertThat(screen.substring(screen.indexOf("health=DEGRADED")))
                        .doesNotContain("unreachable");
            } finally {
                cluster.coordinator().start();
                cluster.awaitHealthy();
            }
            terminal.type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }

    @Test
    void noColorAndDumbTerminalsDisableColours() throws Exception {
        String green = "\u001b[32mkv";
        try (Terminal terminal = shell()) {
            terminal.expect("kv> ").type("ping\r").expect("PONG").type("exit\r");
            assertThat(terminal.exitCode()).isZero();
            assertThat(terminal.raw()).contains(green);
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

    @Test
    void theShellSurvivesAnUnreachableCluster() throws Exception {
        try (Terminal terminal =
                new Terminal(cluster.dir(), "'" + Tool.KV + "' --server 127.0.0.1:1")) {
            terminal.expect("kv")
                    .type("get k\r")
                    .expect("cannot reach 127.0.0.1:1")
                    .expect("kv (unreachable)")
                    .type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }
}
