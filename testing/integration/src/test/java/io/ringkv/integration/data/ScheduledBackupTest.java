package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Bank;
import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SeaweedFs;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

@Tag("machine")
class ScheduledBackupTest {
    @TempDir
    private Path dir = Path.of("");

    private Map<String, String> environment = Map.of();

    private Tool.Result kv(RealServer node, String words) {
        return Tool.kv(
                environment,
                InputStream.nullInputStream(),
                List.of(("--timeout=30s --server=" + node.address() + " " + words).split(" ")));
    }

    private static String call(RealServer node, String... lines) throws IOException {
        try (RespWire wire = new RespWire(node.port(), Tool.TIMEOUT)) {
            String reply = "";
            for (String line : lines) {
                reply = wire.call(line.split(" "));
            }
            return reply;
        }
    }

    private List<String> completeBackups(RealServer node, String address) {
        return kv(node, "backup list --output=csv " + address)
                .assertSucceeded()
                .out()
                .lines()
                .filter(line -> line.contains(",true,"))
                .map(line -> address + "/" + line.substring(0, line.indexOf(',')))
                .toList();
    }

    /** Returns {@code INFO persistence} once a backup that starts from now on has ended. */
    private static String bgsave(RealServer node) throws IOException {
        Await.until(
                "a backup is requested",
                Tool.TIMEOUT,
                () -> call(node, "BGSAVE SCHEDULE").startsWith("+Background saving"));
        return Await.result("the backup has ended", Tool.TIMEOUT, () -> {
            String info = call(node, "INFO persistence");
            if (!info.contains("rdb_bgsave_in_progress:0")) {
                throw new IOException(info);
            }
            return info;
        });
    }

    @Test
    void a_schedule_needs_a_permission_and_an_allowed_destination_and_undoes_a_flush()
            throws IOException {
        Path backups = dir.resolve("backups");
        RealCluster.Options options = new RealCluster.Options(
                Map.of(), List.of(), List.of("--backup-destinations=" + backups, "--shards=2"));
        try (RealCluster cluster =
                RealCluster.start(1, options, RealCluster.embeddedExcept("n1"))) {
            RealServer node = cluster.nodes().get(0);
            String atStart = call(node, "LASTSAVE");
            assertThat(kv(node, "backup schedule " + dir).err()).contains("is not allowed");
            assertThat(call(node, "CONFIG SET backup-destination " + dir))
                    .contains("is not allowed");
            call(
                    node,
                    "ACL SETUSER app on >secret +@all -backup",
                    "MSET user:1 a user:2 b other c");
            assertThat(call(node, "AUTH app secret", "CONFIG SET backup-retention 60"))
                    .startsWith("-NOPERM");
            try (Wire typed = node.wire();
                    Wire coordinator = cluster.coordinator().wire()) {
                assertThat(typed.call("AUTH app secret").isOk()).isTrue();
                assertThat(typed.call("SET_CONFIG timeout 0 backup-retention 60")
                                .text())
                        .contains("+backup");
                // A coordinator cannot know the nodes' options, so the node checks again.
                assertThat(coordinator
                                .call("SET_CONFIG backup-destination " + dir)
                                .isOk())
                        .isTrue();
            }
            assertThat(bgsave(node)).contains("rdb_last_bgsave_status:err");
            assertThat(call(node, "SAVE"))
                    .startsWith("-ERR the backup has failed on n1")
                    .contains("--backup-destinations");
            assertThat(dir).isEmptyDirectory();

            kv(node, "backup schedule --every=off --wait " + backups).assertSucceeded();
            assertThat(call(node, "LASTSAVE"))
                    .matches(":[0-9]{10}\r\n")
                    .isGreaterThanOrEqualTo(atStart);
            assertThat(kv(node, "status").out())
                    .contains("backup-age-s=", "the last good backup is");
            Instant beforeFlush = Instant.now();
            call(node, "FLUSHALL", "SET user:2 newer");
            assertThat(bgsave(node)).contains("rdb_last_bgsave_status:ok");

            kv(node, "backup restore --prefix=user: --yes --at=" + beforeFlush).assertSucceeded();
            assertThat(call(node, "MGET user:1 user:2 other"))
                    .isEqualTo("*3\r\n$1\r\na\r\n$1\r\nb\r\n$-1\r\n");
        }
    }

    @Test
    void without_a_destination_the_node_keeps_only_the_last_save() throws IOException {
        RealCluster.Options options = new RealCluster.Options(Map.of(), List.of(), List.of());
        try (RealCluster cluster =
                RealCluster.start(1, options, RealCluster.embeddedExcept("n1"))) {
            RealServer node = cluster.nodes().get(0);
            assertThat(bgsave(node)).contains("rdb_last_bgsave_status:ok");
            Matcher logged =
                    Pattern.compile("saved the backup (\\S+/last-save)/").matcher(node.logText());
            assertThat(logged.find()).isTrue();
            Path folder = Path.of(logged.group(1));
            Files.createDirectory(folder.resolve("2020-01-01T00-00-00.000Z.partial"));

            call(node, "SET k v", "ACL SETUSER app (~k +get)");
            String users = call(node, "ACL LIST");
            try (Wire typed = node.wire()) {
                assertThat(typed.call("SAVE").isOk()).isTrue();
            }
            assertThat(folder.toFile().list()).hasSize(1);
            String backup = completeBackups(node, folder.toString()).get(0);
            kv(node, "backup verify " + backup).assertSucceeded();

            call(node, "FLUSHALL", "ACL DELUSER app");
            kv(node, "backup restore --users " + backup).assertSucceeded();
            assertThat(call(node, "GET k")).isEqualTo("$1\r\nv\r\n");
            assertThat(call(node, "ACL LIST")).isEqualTo(users);
        }
    }

    @Test
    @Tag("full")
    void a_schedule_gets_past_a_stuck_destination_and_a_damaged_chain_but_follows_no_link()
            throws IOException {
        Path allowed = dir.resolve("allowed");
        Path stuck = Files.createDirectories(allowed.resolve("stuck/2020-01-01T00-00-00.000Z"));
        Tool.run(stuck, "", "mkfifo", "manifest.json").assertSucceeded();
        Path outside = Files.createDirectory(dir.resolve("outside"));
        Path link = Files.createSymbolicLink(allowed.resolve("link"), outside);
        RealCluster.Options options = new RealCluster.Options(
                Map.of(), List.of(), List.of("--backup-destinations=" + allowed));
        try (RealCluster cluster =
                RealCluster.start(1, options, RealCluster.embeddedExcept("n1"))) {
            RealServer node = cluster.nodes().get(0);
            call(node, "SET key value");
            kv(node, "backup schedule --every=off " + stuck.getParent()).assertSucceeded();
            ProcessHandle process = awaitBackupProcess(node);
            assertThat(kv(node, "backup schedule --wait " + link).err()).contains("symbolic link");
            assertThat(process.onExit()).succeedsWithin(Tool.TIMEOUT);
            assertThat(outside).isEmptyDirectory();

            Path backups = allowed.resolve("backups");
            Path old = backups.resolve("2020-01-01T00-00-00.000Z");
            Path byHand = Files.move(create(node, backups), dir.resolve("by-hand"));
            Path earlier = Files.move(scheduleFirst(node, backups), dir.resolve("earlier"));
            Path data = scheduleFirst(node, backups).resolve("db0-0001.jsonl.gz");
            Files.move(earlier, old);
            Path kept = Files.move(byHand, backups.resolve("2019-01-01T00-00-00.000Z"));
            Files.write(data, new byte[(int) Files.size(data)]);
            kv(node, "backup schedule --wait " + backups).assertSucceeded();
            kv(node, "backup verify --at=now").assertSucceeded();
            assertThat(old).doesNotExist();
            assertThat(kept.resolve("manifest.json")).exists();
        }
    }

    /** Returns the backup that the schedule makes in an empty destination. */
    private Path scheduleFirst(RealServer node, Path backups) throws IOException {
        kv(node, "backup schedule --wait " + backups).assertSucceeded();
        try (Stream<Path> folders = Files.list(backups)) {
            return folders.findFirst().orElseThrow();
        }
    }

    private Path create(RealServer node, Path backups) {
        return Path.of(
                kv(node, "backup create " + backups).assertSucceeded().out().strip());
    }

    private static ProcessHandle awaitBackupProcess(RealServer runner) throws IOException {
        call(runner, "BGSAVE SCHEDULE");
        return Await.result(
                "the node starts a backup",
                Tool.TIMEOUT,
                () -> runner.process().children().findAny().orElseThrow(IOException::new));
    }

    private static void awaitWriting(SeaweedFs store, ProcessHandle backup) {
        Await.until(
                "the backup is being written",
                Tool.TIMEOUT,
                () -> !backup.isAlive()
                        || store.curl("?prefix=bank").out().contains("/incomplete<"));
    }

    @Test
    @Tag("full")
    void every_listed_backup_has_the_right_total_although_its_server_and_the_store_are_killed()
            throws Exception {
        String backups = SeaweedFs.BUCKET + "/bank";
        try (SeaweedFs store = new SeaweedFs()) {
            environment = SeaweedFs.environment(store.port());
            RealCluster.Options options = new RealCluster.Options(
                    environment, List.of(), List.of("--backup-destinations=" + SeaweedFs.BUCKET));
            try (RealCluster cluster = RealCluster.start(3, options, RealCluster.Machines.LOCAL)) {
                RealServer first = cluster.nodes().get(0);
                RealServer second = cluster.nodes().get(1);
                Bank bank = new Bank(cluster.nodes());
                try (bank) {
                    bank.awaitMore();
                    kv(first, "backup schedule --every=1m --wait " + backups).assertSucceeded();

                    ProcessHandle process = awaitBackupProcess(first);
                    assertThat(process.info().commandLine().orElseThrow())
                            .doesNotContain(SeaweedFs.SECRET_KEY);
                    awaitWriting(store, process);
                    first.kill9();
                    process.destroyForcibly();
                    Await.until(
                            "another node takes over",
                            Tool.TIMEOUT,
                            () -> second.logText().contains("saved the backup"));

                    awaitWriting(store, awaitBackupProcess(second));
                    store.kill9();
                    assertThat(bgsave(second)).contains("rdb_last_bgsave_status:err");
                    assertThat(Http.send(second, "GET", "/metrics", "").body())
                            .contains("ringkv_backup_failed 1");
                    store.restart();
                    first.start();
                    cluster.awaitHealthy();
                    bank.awaitMore();
                    assertThat(bgsave(first)).contains("rdb_last_bgsave_status:ok");
                }
                assertScheduleSurvivesRestart(cluster, backups);
                kv(first, "backup schedule --every=off").assertSucceeded();

                bank.audit(dir, first, List.of());
                assertThat(completeBackups(first, backups))
                        .hasSizeGreaterThanOrEqualTo(4)
                        .allSatisfy(backup -> {
                            call(first, "FLUSHALL");
                            kv(first, "backup restore " + backup).assertSucceeded();
                            Bank.checkTotal(first);
                        });
                cluster.all()
                        .forEach(server ->
                                assertThat(server.logText()).doesNotContain(SeaweedFs.SECRET_KEY));
            }
        }
    }

    private void assertScheduleSurvivesRestart(RealCluster cluster, String backups)
            throws IOException {
        RealServer first = cluster.nodes().get(0);
        ProcessHandle orphan = awaitBackupProcess(first);
        cluster.killAll();
        assertThat(orphan.onExit()).succeedsWithin(Tool.TIMEOUT);
        int before = completeBackups(first, backups).size();
        cluster.startAll();
        cluster.awaitHealthy();
        // The first of them answers the request that the kill has interrupted.
        Await.until(
                "the schedule goes on",
                Duration.ofMinutes(3),
                () -> completeBackups(first, backups).size() >= before + 2);
    }
}
