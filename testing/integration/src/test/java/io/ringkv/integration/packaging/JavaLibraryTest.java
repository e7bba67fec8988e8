package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.embedded.EmbeddedRingKv;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/** Builds third-party programs that get RingKV only from the Maven repository of a release. */
@Tag("machine")
@Tag("packages")
class JavaLibraryTest {
    private static final Path RELEASED =
            Tool.ROOT.resolve("distribution/target/packages/maven").toAbsolutePath();
    private static final String EXAMPLE = "src/main/java/io/ringkv/examples/Cities.java";

    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.example</groupId>
              <artifactId>shop</artifactId>
              <version>1</version>
              <properties>
                <maven.compiler.release>17</maven.compiler.release>
                <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
              </properties>
              <repositories>
                <repository>
                  <id>released</id>
                  <url>%s</url>
                </repository>
              </repositories>
              <dependencyManagement>
                <dependencies>
                  <dependency>
                    <groupId>io.ringkv</groupId>
                    <artifactId>ringkv-bom</artifactId>
                    <version>%s</version>
                    <type>pom</type>
                    <scope>import</scope>
                  </dependency>
                </dependencies>
              </dependencyManagement>
              <dependencies>
                <dependency>
                  <groupId>io.ringkv</groupId>
                  <artifactId>ringkv-client</artifactId>
                </dependency>
              </dependencies>
            </project>
            """;

    @TempDir
    private Path program;

    private String version() {
        return Tool.run(program, "", Tool.KV, "--version").out().trim().replace("RingKV ", "");
    }

    /** Uses a separate local repository, which falls back to the user's repository for everything but RingKV. */
    private String maven(String artifact, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Tool.ROOT.resolve("mvnw").toString(),
                "-B",
                "-ntp",
                "-Dmaven.repo.local=" + program.resolve("repository"),
                "-Dmaven.repo.local.tail="
                        + Path.of(System.getProperty("user.home"), ".m2", "repository")));
        command.addAll(List.of(arguments));
        Tool.Result built = Tool.run(program, "", Duration.ofMinutes(10), command);
        assertThat(built.exitCode()).as(built.out()).isZero();
        assertThat(program.resolve("repository/io/ringkv").resolve(artifact))
                .as("from the release")
                .exists();
        return built.out();
    }

    private void build() throws IOException {
        Files.writeString(
                program.resolve("pom.xml"), String.format(POM, RELEASED.toUri(), version()));
        Files.createDirectories(program.resolve(EXAMPLE).getParent());
        Files.copy(Tool.ROOT.resolve("docs/examples").resolve(EXAMPLE), program.resolve(EXAMPLE));
        maven("ringkv-client", "compile", "dependency:copy-dependencies");
    }

    @Test
    void a_spring_application_tests_itself_with_the_embedded_server_and_keeps_its_logging()
            throws IOException {
        Tool.runOrFail(
                program,
                "cp",
                "-R",
                Tool.ROOT.resolve("testing/integration/src/test/resources/shop") + "/.",
                ".");

        String output = maven(
                "ringkv-embedded",
                "-Dringkv.repository=" + RELEASED.toUri(),
                "-Dringkv.version=" + version(),
                "test");

        assertThat(output)
                .contains(
                        "Tests run: 4, Failures: 0, Errors: 0",
                        "shop-log INFO io.ringkv.embedded.internal.");
        assertThat(program.resolve("repository/io/ringkv/ringkv-storage-node")).doesNotExist();
        Path embedded =
                program.resolve("repository/io/ringkv/ringkv-embedded/%1$s/ringkv-embedded-%1$s.jar"
                        .formatted(version()));
        try (JarFile jar = new JarFile(embedded.toFile())) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .as("classes and services that could clash with the application's")
                    .filteredOn(
                            name -> name.endsWith(".class") || name.matches("META-INF/services/.+"))
                    .isNotEmpty()
                    .allMatch(name -> name.matches(
                            "(META-INF/(services|versions/[0-9]+)/)?io.ringkv.embedded.*"));
        }
    }

    @Test
    void the_published_jars_store_and_search_on_java_25() throws IOException {
        build();
        Path source = Files.writeString(program.resolve("Search.java"), """
                import io.ringkv.client.RingKvClient;
                import io.ringkv.embedded.EmbeddedRingKv;

                public class Search {
                    public static void main(String[] args) throws Exception {
                        try (var cluster = EmbeddedRingKv.builder().directory(java.nio.file.Path.of("data")).start();
                                var client = RingKvClient.connect(cluster.address())) {
                            client.call("FT.CREATE", "teas", "SCHEMA", "name", "TEXT").join();
                            client.call("HSET", "tea:1", "name", "green leaves").join();
                            System.out.println(client.call("FT.SEARCH", "teas", "leaves", "NOCONTENT").join());
                        }
                    }
                }
                """);
        Path embedded = RELEASED.resolve(
                "io/ringkv/ringkv-embedded/%1$s/ringkv-embedded-%1$s.jar".formatted(version()));

        Tool.Result ran = Tool.run(
                program,
                "",
                Duration.ofMinutes(2),
                List.of(
                        "java-25",
                        "-cp",
                        embedded + ":" + program.resolve("target/dependency") + "/*",
                        source.toString()));

        assertThat(ran.assertSucceeded().out()).contains("tea:1");
    }

    @Test
    void a_program_uses_a_cluster_with_the_released_library_alone() throws IOException {
        build();
        try (JarFile jar = new JarFile(
                program.resolve("target/dependency/ringkv-transport-" + version() + ".jar")
                        .toFile())) {
            assertThat(jar.stream())
                    .as("the application's logging is its own")
                    .noneMatch(entry -> entry.getName().contains("logback"));
        }
        try (EmbeddedRingKv cluster = EmbeddedRingKv.start()) {
            String dependencies = program.resolve("target/dependency") + "/*";
            Tool.Result ran = Tool.run(
                    program,
                    "",
                    Duration.ofMinutes(1),
                    List.of(
                            "java",
                            "-cp",
                            program.resolve("target/classes") + ":" + dependencies,
                            "io.ringkv.examples.Cities",
                            cluster.address()));
            assertThat(ran.exitCode()).as(ran.err()).isZero();
            assertThat(ran.out()).contains("Zürich");
        }
    }
}
