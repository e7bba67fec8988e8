package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The cases of {@code kv quickstart} that start no server. */
class KvQuickstartTest extends InProcessKv {
    @Test
    void whereNoClusterWasStartedNothingIsCleaned(@TempDir Path dir) {
        assertThat(kv("quickstart", "clean", "--yes", "--dir", dir.toString())).isZero();
        assertThat(out()).contains("nothing to clean").doesNotContain("removed");
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void aFileIsRejectedAsTheClusterDirectory(@TempDir Path dir) throws IOException {
        Path file = Files.createFile(dir.resolve("file"));
        for (String action : List.of("start", "stop", "status", "clean")) {
            assertThat(kv("quickstart", action, "--dir", file.toString())).isEqualTo(2);
            assertThat(err()).contains("file is a file; give a directory");
        }
    }

    /** Writes the files that a started and then stopped coordinator leaves. */
    private static void stoppedCoordinator(Path dir) throws IOException {
        Path home = Files.createDirectory(dir.resolve("coordinator"));
        Files.writeString(home.resolve("process"), "port=5000\npid=1\nstarted=0\n");
    }

    private int status(Path dir, String... more) {
        out.reset();
        List<String> words = new ArrayList<>(List.of("quickstart", "status"));
        words.addAll(List.of("--dir", dir.toString()));
        words.addAll(List.of(more));
        return kv(words.toArray(String[]::new));
    }

    @Test
    void statusOfAStoppedClusterNamesItsServers(@TempDir Path dir) throws IOException {
        stoppedCoordinator(dir);
        assertThat(status(dir)).isEqualTo(2);
        assertThat(out())
                .startsWith("UNAVAILABLE\n  no cluster runs in ")
                .endsWith("  coordinator 127.0.0.1:5000 is stopped\n");
    }

    @Test
    void statusSupportsEveryMachineReadableFormat(@TempDir Path dir) throws IOException {
        stoppedCoordinator(dir);
        String server = "{\"health\":\"UNAVAILABLE\",\"server\":\"coordinator\","
                + "\"address\":\"127.0.0.1:5000\",\"state\":\"STOPPED\",\"process\":\"-\"}";
        assertThat(status(dir, "--output=json")).isEqualTo(2);
        assertThat(out())
                .startsWith("{\"health\":\"UNAVAILABLE\",\"reasons\":[\"no cluster runs in ")
                .endsWith("\"servers\":[" + server + "]}\n");
        status(dir, "--output=jsonl");
        assertThat(out()).isEqualTo(server + "\n");
        status(dir, "--output=csv");
        assertThat(out())
                .isEqualTo("health,server,address,state,process\n"
                        + "UNAVAILABLE,coordinator,127.0.0.1:5000,STOPPED,-\n");
        status(dir, "--output=raw");
        assertThat(out()).isEqualTo("UNAVAILABLE\tcoordinator\t127.0.0.1:5000\tSTOPPED\t-\n");
    }

    @Test
    void cleanNeedsNoConfirmationWithoutATerminal(@TempDir Path dir) throws IOException {
        stoppedCoordinator(dir);
        assertThat(kv("quickstart", "clean", "--dir", dir.toString())).isZero();
        assertThat(dir).doesNotExist();
    }

    @Test
    void cleanRemovesOnlyThisClustersCachedServers(@TempDir Path dir, @TempDir Path cache)
            throws IOException {
        stoppedCoordinator(dir);
        Path node = Files.createDirectory(dir.resolve("n1"));
        Files.writeString(node.resolve("process"), "port=5001\npid=1\nstarted=0\n");
        Path file = Files.createDirectory(cache.resolve("ringkv")).resolve("servers");
        String other = "db:5000 k2 db:5001";
        Files.write(file, List.of("localhost:5000 k1 127.0.0.1:5001,127.0.0.1:5009", other));
        environment.put("XDG_CACHE_HOME", cache.toString());

        assertThat(kv("quickstart", "clean", "--dir", dir.toString())).isZero();

        assertThat(Files.readAllLines(file)).containsExactly(other);
    }

    @Test
    void theNodeCountCanBeSetOnlyForANewCluster(@TempDir Path dir) throws IOException {
        stoppedCoordinator(dir);
        for (String node : List.of("n1", "n2")) {
            Path home = Files.createDirectory(dir.resolve(node));
            Files.writeString(home.resolve("process"), "port=5001\npid=1\nstarted=0\n");
        }
        assertThat(kv("quickstart", "start", "--nodes=3", "--dir", dir.toString()))
                .isEqualTo(2);
        assertThat(err()).contains("the cluster in " + dir + " has 2 nodes, and --nodes is for");
    }

    @Test
    void unexpandedShellSyntaxIsRejectedAsADirectory(@TempDir Path dir) throws IOException {
        for (String wrong : List.of("~/ringkv", "$HOME/ringkv", "'ringkv'")) {
            assertThat(kv("quickstart", "start", "--dir=" + wrong)).isEqualTo(2);
            assertThat(err()).contains("--dir=" + wrong + " ");
        }
        stoppedCoordinator(dir);
        assertThat(status(Path.of(dir + " ")))
                .as("a trailing space in --dir is stripped")
                .isEqualTo(2);
        assertThat(out()).contains("coordinator 127.0.0.1:5000 is stopped");
    }

    @Test
    void theBasePortCanBeSetOnlyForANewCluster(@TempDir Path dir) throws IOException {
        stoppedCoordinator(dir);
        assertThat(kv("quickstart", "start", "--base-port=5001", "--dir", dir.toString()))
                .isEqualTo(2);
        assertThat(err()).contains("begins at port 5000, and --base-port is for a new one");
    }

    @Test
    void aServerWhoseDirectoryWasRemovedIsStillListed(@TempDir Path dir) throws IOException {
        for (int number : new int[] {2, 3}) {
            Path home = Files.createDirectory(dir.resolve("n" + number));
            Files.writeString(
                    home.resolve("process"), "port=" + (5000 + number) + "\npid=1\nstarted=0\n");
        }
        status(dir);
        assertThat(out())
                .contains("  coordinator 127.0.0.1:5000 is stopped\n")
                .contains("  n1 127.0.0.1:5001 is stopped\n")
                .contains("  n3 127.0.0.1:5003 is stopped\n");
        stoppedCoordinator(dir);
        status(dir);
        assertThat(out()).contains("  n1 127.0.0.1:5001 is stopped\n");
        assertThat(kv("quickstart", "start", "--nodes=2", "--dir", dir.toString()))
                .as("the existing cluster has three nodes")
                .isEqualTo(2);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDirectoryThatCannotBeCreatedIsReportedWithAdvice() {
        assertThat(kv("quickstart", "start", "--dir", "/proc/xx")).isEqualTo(2);
        assertThat(err())
                .startsWith("kv: cannot store the cluster's files in /proc/xx: the file system")
                .contains("give another directory with --dir");
    }
}
