package io.ringkv.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class JvmOptionsTest {
    private static JvmOptions shipped(String userOptions, String... facts) throws IOException {
        Path table = Path.of(System.getProperty("ringkv.root"), "bin", "jvm.options");
        return new JvmOptions(
                Files.readAllLines(table), Path.of("jit"), List.of(facts), userOptions);
    }

    @Test
    void a_line_applies_if_all_its_conditions_hold() {
        List<String> table = List.of(
                "# server -Xcomment",
                "",
                "server -Xa  -Xb",
                "server,few-cores -Xc",
                "server,huge-pages -Xd",
                "coordinator -Xe",
                "client -Xf");
        JvmOptions options = new JvmOptions(table, Path.of("jit"), List.of("few-cores"), "");

        assertThat(options.of(false))
                .containsExactly("-XX:CompileCommandFile=jit", "-Xa", "-Xb", "-Xc");
        assertThat(options.of(true))
                .containsExactly("-XX:CompileCommandFile=jit", "-Xa", "-Xb", "-Xc", "-Xe");
    }

    @Test
    void a_node_has_a_small_heap_and_the_optimizing_compiler() throws IOException {
        assertThat(shipped("", "always", "default-gc", "default-heap").of(false))
                .contains("-Xmx256m", "-XX:+UseSerialGC")
                .noneMatch(option -> option.contains("TieredStopAtLevel"));
    }

    @Test
    void user_options_win_except_those_that_only_one_process_can_use() throws IOException {
        String userOptions = " -Xmx1g -XX:+UseG1GC  -agentlib:jdwp=address=5005";
        assertThat(shipped(userOptions, "always", "few-cores").of(false))
                .endsWith("-Xmx1g", "-XX:+UseG1GC")
                .doesNotContain("-XX:+UseSerialGC");
    }
}
