package io.ringkv.integration.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.NodeScripts;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the programs of {@code docs/applications/connecting.md} as they stand there, except for the port. */
@Tag("machine")
@Tag("full")
class ConnectionExamplesTest {
    private static final Page PAGE = new Page("applications/connecting.md");
    private static final String PORT_IN_PAGE = "6379";

    /** @param fence the language of its code block */
    private record Example(String language, String fence, String file, List<String> command) {}

    private static final List<Example> EXAMPLES = List.of(
            new Example("Python", "python", "hello.py", List.of("/usr/bin/python3")),
            new Example("Node.js", "js", "hello.mjs", List.of("node")),
            new Example(
                    "Java",
                    "java",
                    "Hello.java",
                    List.of(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            System.getProperty("java.class.path"))),
            new Example("Ruby", "ruby", "hello.rb", List.of("ruby")),
            new Example("PHP", "php", "hello.php", List.of("php")));

    @Test
    void every_example_writes_a_key_and_prints_it(@TempDir Path dir) throws IOException {
        NodeScripts.install();
        Files.createSymbolicLink(
                dir.resolve("node_modules"), NodeScripts.HOME.resolve("node_modules"));
        try (RealCluster cluster = RealCluster.embedded(1)) {
            int port = cluster.nodes().get(0).port();
            for (Example example : EXAMPLES) {
                String greeting = "hello from " + example.language();
                Tool.Result result = run(example, dir, port);
                assertThat(result.exitCode()).as("%s", result).isZero();
                assertThat(result.out()).isEqualTo(greeting + "\n");
                try (RespWire wire = new RespWire(port)) {
                    assertThat(wire.call("GET", "greeting")).contains(greeting);
                }
            }
        }
    }

    private static Tool.Result run(Example example, Path dir, int port) throws IOException {
        List<String> blocks = PAGE.codeBlocks(example.fence());
        assertThat(blocks).as(example.language()).singleElement().asString().contains(PORT_IN_PAGE);
        Files.writeString(
                dir.resolve(example.file()),
                blocks.get(0).replace(PORT_IN_PAGE, Integer.toString(port)));
        List<String> command = new ArrayList<>(example.command());
        command.add(example.file());
        return Tool.run(dir, "", Tool.TIMEOUT, command);
    }
}
