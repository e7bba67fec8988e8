package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.record.Row;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

@Tag("thorough")
class KvIncrementalBackupTest extends ScriptedBackups {
    private void setStrings(String... pairs) {
        pages.clear();
        pages.add(page(
                        0,
                        Stream.of(pairs)
                                .map(pair -> entry(
                                        pair.split("=", 2)[0], pair.split("=", 2)[1], Row.NEVER))
                                .toArray(ListedKey[]::new))
                .with("last", 1));
    }

    private Path backUp(String... pairs) throws IOException {
        setStrings(pairs);
        return createBackup("--incremental");
    }

    private static String data(Path folder) throws IOException {
        Path file = folder.resolve("db0-0001.jsonl.gz");
        if (!Files.exists(file)) {
            return "";
        }
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private List<String> restored() {
        List<String> pairs = written.stream()
                .map(put -> put.argument(0) + "="
                        + new String(put.requiredValue(), StandardCharsets.UTF_8))
                .toList();
        written.clear();
        return pairs;
    }

    @Test
    void each_backup_of_a_chain_stores_only_its_changes_and_restores_exactly_its_keys()
            throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        Map<Path, List<String>> snapshots = new LinkedHashMap<>();
        List<String> previous = List.of();
        for (int i = 0; i < 6; i++) {
            List<String> pairs = IntStream.range(0, 60)
                    .filter(key -> random.nextInt(4) > 0)
                    .mapToObj(key -> "k" + key + "=" + random.nextInt(2))
                    .toList();
            Path folder = backUp(pairs.toArray(String[]::new));
            Set<String> changed = new HashSet<>(pairs);
            previous.forEach(changed::remove);
            assertThat(data(folder)).hasLineCount(changed.size());
            snapshots.put(folder, pairs);
            previous = pairs;
        }
        for (Map.Entry<Path, List<String>> snapshot : snapshots.entrySet()) {
            setStrings(snapshot.getValue().toArray(String[]::new));
            assertThat(run("backup", "restore", snapshot.getKey().toString()))
                    .as(err())
                    .isZero();
            assertThat(restored()).containsExactlyInAnyOrderElementsOf(snapshot.getValue());
        }
    }

    private Path backUpList(String version, String lastElement) throws IOException {
        pages.clear();
        for (int number = 1; number <= 2; number++) {
            CollectionPart part = new CollectionPart(
                    bytes("list"),
                    ValueType.LIST,
                    Row.NEVER,
                    number,
                    number == 1,
                    List.of(List.of(bytes("RPUSH"), bytes(number == 1 ? "first" : lastElement))));
            pages.add(
                    page(0).withItem(Item.of("PART").with("v", version).withBlock(part.encode())));
        }
        pages.add(page(0).with("last", 1));
        Path folder = createBackup("--incremental");
        assertThat(run("backup", "verify", folder.toString())).as(err()).isZero();
        return folder;
    }

    @Test
    void a_collection_of_several_parts_is_stored_again_only_if_its_version_has_changed()
            throws IOException {
        assertThat(data(backUpList("1.1", "old"))).hasLineCount(2);
        assertThat(data(backUpList("1.1", "old"))).isEmpty();
        assertThat(data(backUpList("1.2", "new"))).hasLineCount(2).contains("new");
    }

    @Test
    void damage_to_any_file_of_the_chain_is_named_before_anything_is_written() throws IOException {
        List<Path> chain = List.of(backUp("a=1", "b=1"), backUp("a=2"), backUp("a=2", "c=1"));
        for (Path folder : chain) {
            for (Path file : files(folder)) {
                byte[] original = Files.readAllBytes(file);
                byte[] flipped = original.clone();
                flipped[original.length / 2] ^= 1;
                Path unused = Files.write(file, flipped);
                assertRestoreNames(chain.get(2), file);
                Files.delete(file);
                assertRestoreNames(chain.get(2), file);
                unused = Files.write(file, original);
            }
        }
    }

    private void assertRestoreNames(Path backup, Path file) throws IOException {
        assertThat(run("backup", "restore", backup.toString()))
                .as("%s", file)
                .isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(err())
                .contains(String.valueOf(file.getParent()), String.valueOf(file.getFileName()));
        assertThat(written).isEmpty();
    }

    @Test
    void a_broken_chain_is_listed_as_incomplete_and_is_not_extended() throws IOException {
        Path full = backUp("a=1");
        Path unused = backUp("a=1", "b=1");
        Files.delete(full.resolve("db0-0001.jsonl.gz"));
        assertThat(run("backup", "list", dir.toString(), "--output=jsonl")).isZero();
        assertThat(out().lines()).hasSize(2).allMatch(line -> line.contains("\"complete\":false"));
        assertThat(data(backUp("a=1", "b=1"))).hasLineCount(2);
        assertThat(err()).contains("is missing; making a full backup");
    }

    @Test
    void at_picks_the_last_backup_before_the_time() throws IOException {
        String beforeAll = Instant.ofEpochMilli(nowMs.get()).toString();
        Path unused = backUp("a=1");
        Path second = backUp("a=2");
        String afterSecond = Instant.ofEpochMilli(nowMs.get() + 1).toString();
        unused = backUp();
        assertThat(run("backup", "verify", dir.toString(), "--at", afterSecond))
                .as(err())
                .isZero();
        assertThat(out().strip()).isEqualTo(second.toString());
        assertThat(run("backup", "restore", dir.toString(), "--at", beforeAll))
                .isEqualTo(ExitCode.NOT_FOUND);
        assertThat(run("backup", "restore", dir.toString(), "--at", "yesterday"))
                .isEqualTo(ExitCode.USAGE);
    }

    @Test
    void some_keys_are_restored_only_after_the_overwritten_ones_were_shown() throws IOException {
        String backup = createBackup().toString();
        existingKeys = 2;
        assertThat(run("backup", "restore", backup, "--prefix=a", "--output=csv"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(out().lines())
                .containsExactly("database,keys,new,overwritten,such-as", "0,1,0,1,a", "3,1,0,1,a");
        assertThat(err()).contains("overwrites 2 keys", "--yes");
        assertThat(run("backup", "restore", backup, "--database=3", "--dry-run", "--yes"))
                .as(err())
                .isZero();
        assertThat(restored()).isEmpty();

        assertThat(run("backup", "restore", backup, "--database=3", "--yes"))
                .as(err())
                .isZero();
        assertThat(restored()).containsExactly("a=3");
        assertThat(run("backup", "restore", backup, "--prefix=b"))
                .as("nothing is overwritten")
                .isZero();
        assertThat(restored()).hasSize(1);
    }

    @Test
    void s3_needs_credentials_and_never_repeats_those_in_an_address() {
        environment.put("HOME", dir.toString());
        environment.put("AWS_ENDPOINT_URL", "http://127.0.0.1:1");
        assertThat(kv("backup", "list", "s3://bucket")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("no credentials");
        assertThat(kv("backup", "list", "s3://id:hunter2@bucket")).isEqualTo(ExitCode.USAGE);
        environment.putAll(Map.of(
                "AWS_ACCESS_KEY_ID",
                "id",
                "AWS_SECRET_ACCESS_KEY",
                "hunter2",
                "AWS_ENDPOINT_URL",
                "http://id:hunter2@127.0.0.1:1"));
        assertThat(kv("backup", "list", "s3://bucket")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).doesNotContain("hunter2");
        environment.put("AWS_ENDPOINT_URL", "http://127.0.0.1:1");
        assertThat(kv("backup", "list", "s3://bucket/a/../b")).isEqualTo(ExitCode.USAGE);
        environment.put("AWS_SESSION_TOKEN", "hunter2\nwrapped");
        assertThat(kv("backup", "list", "s3://bucket")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("line break").doesNotContain("hunter2");
    }
}
