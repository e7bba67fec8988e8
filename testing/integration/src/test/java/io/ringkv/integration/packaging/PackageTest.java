package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tests the release archive for this platform, unpacked into a path with a space, without using the checkout. */
@Tag("machine")
@Tag("packages")
class PackageTest {
    private static final Path PACKAGES =
            Tool.ROOT.resolve("distribution").resolve("target").resolve("packages");

    /** A Markdown link to a file; group 1 is the path without the anchor. */
    private static final Pattern LINK = Pattern.compile("\\]\\(([^):#]+)(#[^)]*)?\\)");

    private static Path home;

    @BeforeAll
    static void unpack(@TempDir Path parent) throws IOException {
        home = unpackInto(Files.createDirectory(parent.resolve("some where")));
    }

    /** Unpacks the archive for this machine, and returns its top folder. */
    static Path unpackInto(Path place) throws IOException {
        String platform = System.getProperty("os.arch").equals("aarch64") ? "aarch64" : "x86_64";
        Path archive = singleFile(PACKAGES, "ringkv-", "-linux-" + platform + ".tar.gz");
        Tool.Result tar = Tool.run(place, "", "tar", "-xzf", archive.toString());
        assertThat(tar.exitCode()).as(tar.err()).isZero();
        return singleFile(place, "ringkv-", "");
    }

    @AfterAll
    static void end() {
        quickstart("stop");
    }

    private static Path singleFile(Path dir, String begin, String end) throws IOException {
        try (Stream<Path> files = Files.list(dir)) {
            List<Path> found = files.filter(
                            file -> file.getFileName().toString().startsWith(begin))
                    .filter(file -> file.getFileName().toString().endsWith(end))
                    .toList();
            assertThat(found).hasSize(1);
            return found.get(0);
        }
    }

    private static Tool.Result run(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(home.resolve(program).toString()));
        command.addAll(Arrays.asList(arguments));
        return Tool.run(home, "", Duration.ofSeconds(360), command);
    }

    private static Tool.Result quickstart(String... arguments) {
        return run("quickstart.sh", arguments);
    }

    @Test
    void aClusterRunsFromTheArchiveAlone() throws IOException {
        String port = Integer.toString(Tool.freePort());
        Tool.Result start = quickstart("start", "--nodes", "1", "--base-port", port);
        assertThat(start.exitCode()).as(start.out() + start.err()).isZero();
        String server = "127.0.0.1:" + port;
        assertThat(run(
                                "bin/kv",
                                "put",
                                "k",
                                "from the archive",
                                "--timeout=60s",
                                "--server",
                                server)
                        .exitCode())
                .isZero();
        assertThat(run("bin/kv", "get", "k", "--timeout=60s", "--server", server)
                        .out())
                .isEqualTo("from the archive");
        assertThat(quickstart("stop").exitCode()).isZero();
        assertThat(home.resolve("distribution")).as("a directory of the build").doesNotExist();
    }

    @Test
    void everyFileThatTheDocumentsLinkToIsInTheArchive() throws IOException {
        List<Path> linked = new ArrayList<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path document :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                LINK.matcher(Files.readString(document))
                        .results()
                        .map(found -> document.resolveSibling(found.group(1)).normalize())
                        .forEach(linked::add);
            }
        }
        assertThat(linked)
                .contains(
                        home.resolve("ARCHITECTURE.md"), home.resolve("docs/applications/grpc.md"))
                .allSatisfy(file -> assertThat(file).exists());
    }

    @Test
    void everyChecksumIsThatOfItsFile() {
        Tool.Result checked = Tool.run(PACKAGES, "", "sh", "-c", "sha256sum --strict -c *.sha256");
        assertThat(checked.exitCode()).as(checked.out() + checked.err()).isZero();
        assertThat(checked.out()).contains(".tar.gz: OK", ".zip: OK", ".deb: OK");
    }

    @Test
    void theArchiveHasOnlyTheNativeLibraryOfItsPlatform() throws IOException {
        Path jar = singleFile(home.resolve("lib"), "rocksdbjni", ".jar");
        Tool.Result list = Tool.run(home, "", "unzip", "-Z1", jar.toString());
        assertThat(list.out().lines().filter(name -> name.startsWith("librocksdbjni")))
                .isNotEmpty()
                .allMatch(name -> name.startsWith("librocksdbjni-linux"))
                .noneMatch(name -> name.contains("win") || name.contains("osx"));
    }
}
