package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.record.Row;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.ValueType;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;

@Tag("thorough")
class KvBackupTest extends ScriptedBackups {
    @Test
    void a_backup_is_an_owner_only_folder_and_is_listed() throws IOException {
        Path folder = createBackup();
        assertThat(files(folder))
                .extracting(file -> String.valueOf(file.getFileName()))
                .containsExactly(
                        "db0-0001.jsonl.gz",
                        "db3-0001.jsonl.gz",
                        "index",
                        "manifest.json",
                        "users");
        for (Path file : files(folder)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }
        assertThat(run("backup", "verify", folder.toString())).as(err()).isZero();
        Path unused = Files.createDirectory(dir.resolve("old.partial"));
        assertThat(run("backup", "list", dir.toString(), "--output=jsonl")).isZero();
        assertThat(out().lines())
                .hasSize(2)
                .anyMatch(line -> line.contains("\"keys\":3") && line.contains("\"complete\":true"))
                .anyMatch(line ->
                        line.contains("old.partial") && line.contains("\"complete\":false"));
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
    void a_restore_says_that_its_source_was_strict() throws IOException {
        assertThat(run("backup", "restore", createBackup().toString()))
                .as(err())
                .isZero();
        assertThat(err()).contains("kv config set cross-slot strict");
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

    private static Reply partOfList(int number) {
        CollectionPart part = new CollectionPart(
                bytes("list"),
                ValueType.LIST,
                Row.NEVER,
                number,
                number < 3,
                List.of(List.of(bytes("RPUSH"), bytes("element" + number))));
        return page(0).withItem(Item.of("PART").with("v", "1.1").withBlock(part.encode()));
    }

    @Test
    void a_key_that_the_cluster_refuses_is_named_and_the_others_are_restored() throws IOException {
        pages.addAll(1, List.of(partOfList(1), partOfList(2), partOfList(3)));
        Path folder = createBackup();
        writeReply = write -> write.database() == 3
                        || write.verb() == Verb.BATCH && write.parts().size() == 2
                ? Reply.error(ErrorCode.TOO_LARGE, "it is too large")
                : Reply.ok();

        assertThat(run("backup", "restore", folder.toString())).isEqualTo(ExitCode.REJECTED);

        assertThat(err())
                .contains("cannot restore list: it is too large")
                .contains("cannot restore a in database 3: it is too large")
                .contains("restored 2 keys", "the 2 key(s) named above are not restored");
        assertThat(written)
                .as("the list is not left incomplete")
                .filteredOn(write -> Arrays.equals(write.key(), bytes("list")))
                .extracting(Request::verb)
                .containsExactly(Verb.BATCH, Verb.BATCH, Verb.DELETE);
    }

    @Test
    void an_error_that_is_not_about_its_key_ends_the_restore() throws IOException {
        Path folder = createBackup();
        writeReply = write -> Reply.error(ErrorCode.NOT_AUTHORIZED, "this user may not write");

        assertThat(run("backup", "restore", folder.toString())).isEqualTo(ExitCode.NOT_ALLOWED);

        assertThat(err()).containsOnlyOnce("cannot restore").contains("--replace starts over");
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
