package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.embedded.EmbeddedRingKv;
import io.ringkv.integration.harness.NodeScripts;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Frameworks that use search run unchanged, on one server and on three nodes. Their programs compute their own embeddings. */
@Tag("machine")
@Tag("full")
class SearchFrameworksTest extends SharedClusterTestBase {
    private static final Path HOME = Tool.TARGET.resolve("frameworks");

    private static EmbeddedRingKv standalone;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        NodeScripts.install("frameworks", HOME);
        standalone = EmbeddedRingKv.builder().directory(data).start();
    }

    @AfterAll
    static void stop() {
        standalone.close();
    }

    private static void onEachServer(Consumer<String> program) throws IOException {
        for (int port : List.of(standalone.port(), node.port())) {
            try (RespWire wire = new RespWire(port, Tool.TIMEOUT)) {
                assertThat(wire.call("FLUSHALL")).isEqualTo("+OK\r\n");
            }
            program.accept(Integer.toString(port));
        }
    }

    private static String run(String... command) {
        return Tool.run(HOME, "", Duration.ofMinutes(10), List.of(command))
                .assertSucceeded()
                .out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"checkpoints.test.js", "frameworks.test.js"})
    void langgraph_langchain_and_redis_om(String file) throws IOException {
        onEachServer(port -> assertThat(run(
                        "env",
                        "RINGKV_PORT=" + port,
                        "node_modules/.bin/vitest",
                        "run",
                        "--globals",
                        "--test-timeout=60000",
                        "--hook-timeout=60000",
                        file))
                .contains("passed"));
    }

    @Test
    void redisvl() throws IOException {
        onEachServer(port -> run("python-redisvl", "redisvl_programs.py", port));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SpringAi", "LangChain4j"})
    void java_vector_stores(String name) throws IOException {
        run(
                "env",
                "HOME=" + System.getProperty("user.home"),
                Tool.ROOT.resolve("mvnw").toString(),
                "-P" + name,
                "dependency:3.11.0:copy-dependencies",
                "-DoutputDirectory=" + name);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        onEachServer(port -> assertThat(
                        run(java, "-cp", name + "/*", name + ".java", port).lines())
                .containsExactly(
                        "[green tea, tea with water]",
                        "[black coffee]",
                        "[tea with water, black coffee]"));
    }
}
