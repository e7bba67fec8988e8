package io.ringkv.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** {@code kv backup} against a one-node cluster with scripted replies. */
class KvBackupTest extends InProcessKv {
    private static final long FUTURE_EXPIRY_MS = System.currentTimeMillis() + 3_600_000;

    @TempDir
    Path dir;

    private final List<Reply> pages = new ArrayList<>();
    private final ConcurrentLinkedQueue<Request> written = new ConcurrentLinkedQueue<>();
    private long existingKeys;

    @BeforeEach
    void fill() {
        pages.add(page(0, entry("a", "1", Row.NEVER), entry("b\n", "\u0000", FUTURE_EXPIRY_MS)));
        pages.add(page(0));
        pages.add(page(3, entry("a", "3", Row.NEVER)).with("last", 1));
    }

    private static Reply page(int database, ListedKey... keys) {
        return Reply.ok().with("db", database).withBlock(ListedKeys.encode(List.of(keys)));
    }

    private static ListedKey entry(String key, String value, long expiryMs) {
        return new ListedKey(bytes(key), new Version(1, 1), expiryMs, bytes(value));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private @Nullable Reply reply(Request request) {
        if (request.verb() == Verb.COUNT) {
            return Reply.ok().with("keys", 0).with("db3", existingKeys);
        }
        if (request.verb() == Verb.PUT) {
            written.add(request);
            return Reply.ok();
        }
        if (request.verb() != Verb.BACKUP) {
            return null;
        }
        return switch (request.argument(0)) {
            case "BEGIN" ->
                Reply.ok()
                        .withItem(Item.of("NODE", "n1", server))
                        .with("backup", "b1")
                        .with("epoch", 3)
                        .with("at-ms", System.currentTimeMillis())
                        .with("held-us", 700)
                        .withBlock(Users.NONE.encode());
            default -> pages.get((int) request.longOption(Option.POS, 0));
        };
    }

    private int run(String... args) throws IOException {
        out.reset();
        err.reset();
        return kvAgainst(this::reply, args);
    }

    private Path createBackup() throws IOException {
        assertThat(run("backup", "create", dir.toString())).as(err()).isZero();
        return Path.of(out().strip());
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }

    @Test
    void a_backup_is_an_owner_only_folder_and_is_listed() throws IOException {
        Path folder = createBackup();
        assertThat(files(folder))
                .extracting(file -> String.valueOf(file.getFileName()))
                .containsExactly(
                        "db0-0001.jsonl.gz", "db3-0001.jsonl.gz", "manifest.json", "users");
        for (Path file : files(folder)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }
        assertThat(run("backup", "verify", folder.toString())).as(err()).isZero();
        Path unused = Files.createDirectory(dir.resolve("old.partial"));
        assertThat(run("backup", "list", dir.toString(), "--output=jsonl")).isZero();
        assertThat(out().lines())
                .hasSize(2)
                .anyMatch(
                        line -> line.contains("\"keys\":3") && line.endsWith("\"complete\":true}"))
                .anyMatch(line ->
                        line.contains("old.partial") && line.endsWith("\"complete\":false}"));
    }

    @Test
    void a_corrupt_truncated_missing_or_swapped_file_is_detected() throws IOException {
        Path folder = createBackup();
        for (Path file : files(folder)) {
            byte[] original = Files.readAllBytes(file);
            byte[] flipped = original.clone();
            flipped[original.length / 2] ^= 1;
            byte[] truncated = Arrays.copyOf(original, original.length - 1);
            for (byte[] damaged : List.of(flipped, truncated, new byte[0])) {
                Path unused = Files.write(file, damaged);
                assertDamageIsDetected(folder, file);
            }
            Files.delete(file);
            assertDamageIsDetected(folder, file);
            Path unused = Files.write(file, original);
        }
        Path db0File = folder.resolve("db0-0001.jsonl.gz");
        Path db3File = folder.resolve("db3-0001.jsonl.gz");
        Path unused = Files.write(db0File, Files.readAllBytes(db3File));
        assertDamageIsDetected(folder, db0File);
    }

    private void assertDamageIsDetected(Path folder, Path file) throws IOException {
        assertThat(run("backup", "verify", folder.toString()))
                .as(file.toString())
                .isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(err()).contains(String.valueOf(file.getFileName()));
        assertThat(run("backup", "restore", folder.toString())).isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(written).isEmpty();
    }

    @Test
    void the_maximum_expiry_time_is_restored() throws IOException {
        pages.set(1, page(0, entry("far", "x", Long.MAX_VALUE)));
        assertThat(run("backup", "restore", createBackup().toString()))
                .as(err())
                .isZero();
        assertThat(written)
                .extracting(Request::toString)
                .anyMatch(put -> put.contains("--until=" + Long.MAX_VALUE));
    }

    @Test
    void a_backup_that_a_node_aborts_leaves_no_files() throws IOException {
        pages.set(1, Reply.error(ErrorCode.BAD_ARGUMENT, "this node has started anew"));
        assertThat(run("backup", "create", dir.toString())).isEqualTo(ExitCode.REJECTED);
        assertThat(err()).contains("node n1", "started anew");
        assertThat(files(dir)).isEmpty();
        Path file = Files.createFile(dir.resolve("file"));
        assertThat(run("backup", "create", file.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("nothing was done");
    }

    @Test
    void a_backup_is_restored_into_an_empty_cluster_and_compared() throws IOException {
        Path folder = createBackup();
        existingKeys = 2;
        assertThat(run("backup", "restore", folder.toString())).isEqualTo(ExitCode.REJECTED);
        assertThat(err()).contains("2 keys already; nothing was written", "--replace");
        assertThat(written).isEmpty();
        existingKeys = 0;
        assertThat(run("backup", "restore", folder.toString())).as(err()).isZero();
        assertThat(written)
                .extracting(Request::toString)
                .anyMatch(put -> put.contains("--until=" + FUTURE_EXPIRY_MS))
                .anyMatch(put -> put.contains("--db=3"))
                .hasSize(3);
        pages.set(1, page(0, entry("c", "of another", Row.NEVER)));
        assertThat(run("backup", "restore", folder.toString(), "--replace"))
                .isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(err()).contains("differ");
    }
}
