package io.ringkv.integration.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The shell in a real terminal. */
@Tag("process")
@Tag("full")
class ShellInTerminalTest implements ShellScreenCases {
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

    @Override
    public Path home() {
        return cluster.dir();
    }

    @Override
    public String server() {
        return server;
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
                    .type("select 3\r")
                    .expect("[3]> ")
                    .type("multi\r")
                    .expect("[3](TX)> ")
                    .type("\u0004");
            assertThat(terminal.exitCode()).isZero();
            assertThat(terminal.screen()).doesNotContain("Exception");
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
    void controlCEndsAWaitAndASubscription() throws Exception {
        try (Terminal terminal = shell("PAGER=less");
                Wire wire = cluster.nodes().get(0).wire()) {
            terminal.expect("kv> ").type("BLPOP jobs 0\r");
            Await.until(
                    "the shell waits",
                    Tool.TIMEOUT,
                    () -> Tool.kv(home(), server, "", "INFO").out().contains("blocked_clients:1"));
            terminal.type("\u0003").expect("kv: interrupted\r\n").expect("> ");
            assertThat(wire.call("RPUSH jobs kept").isOk()).isTrue();
            terminal.type("BLPOP jobs 0\r").expect("\"kept\"");

            terminal.type("PSUBSCRIBE n*\r").expect("subscribed at n1");
            assertThat(wire.call("PUBLISH news hello").field("value")).isEqualTo("1");
            terminal.expect("news hello\r\n")
                    .type("\u0003")
                    .expect("kv: interrupted")
                    .expect("> ");
            terminal.type("publish other two words\r").expect("(integer) 0").type("exit\r");
            assertThat(terminal.exitCode()).isZero();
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
    void withoutItsCoordinatorAClusterIsNotUnreachable() throws Exception {
        String coordinatorAddress = "127.0.0.1:" + cluster.coordinator().port();
        // The shell's discovery of the nodes at startup fails.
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
                terminal.type("put without c\r")
                        .expect("OK v=")
                        .type("nodes\r")
                        .expect("epoch=")
                        .expect("incoming");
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
    void theShellSurvivesAnUnreachableCluster() throws Exception {
        try (Terminal terminal =
                new Terminal(cluster.dir(), "'" + Tool.KV + "' --server 127.0.0.1:1")) {
            terminal.expect("kv").type("get k\r").expect("cannot reach 127.0.0.1:1");
            Await.until(
                    "the prompt says so",
                    Tool.TIMEOUT,
                    () -> terminal.type("\r").screen().contains("kv (unreachable)"));
            terminal.type("exit\r");
            assertThat(terminal.exitCode()).isZero();
        }
    }
}
