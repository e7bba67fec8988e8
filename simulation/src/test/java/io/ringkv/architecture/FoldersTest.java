package io.ringkv.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Maven forbids cycles between modules, but not between the folders that group them. */
class FoldersTest {
    private static final Path PROJECT = Path.of(System.getProperty("ringkv.root"));
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(ringkv-.*)</artifactId>");

    private static final List<String> FOLDERS = List.of(
            "hashing",
            "protocol",
            "model",
            "redis",
            "search",
            "network",
            "client",
            "coordinator",
            "storage-node",
            "tools",
            "server",
            "simulation",
            "distribution",
            "testing",
            "docs");

    @Test
    void a_top_level_folder_depends_only_on_earlier_ones() throws IOException {
        List<String> modules = findInPom("", MODULE);
        assertThat(modules.stream().map(FoldersTest::folderOf)).hasSameElementsAs(FOLDERS);

        List<String> available = new ArrayList<>();
        for (String folder : FOLDERS) {
            List<String> used = new ArrayList<>();
            for (String module : modules) {
                if (folderOf(module).equals(folder)) {
                    // A POM names its own artifact first.
                    List<String> artifacts = findInPom(module, ARTIFACT);
                    available.add(artifacts.get(0));
                    used.addAll(artifacts);
                }
            }
            assertThat(used).as("the dependencies of " + folder).isSubsetOf(available);
        }
    }

    private static String folderOf(String module) {
        return module.split("/")[0];
    }

    private static List<String> findInPom(String module, Pattern pattern) throws IOException {
        return pattern.matcher(Files.readString(PROJECT.resolve(module).resolve("pom.xml")))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
