package io.ringkv.client.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class JvmOptionsTest {
    @Test
    void the_users_options_win_but_for_those_that_only_one_process_can_have() {
        String own = " -Xmx1g -XX:+UseG1GC  -agentlib:jdwp=address=5005";
        assertThat(new JvmOptions(17, 8, false, own).of(false))
                .endsWith("-Xmx1g", "-XX:+UseG1GC")
                .doesNotContain("-XX:+UseSerialGC", "-XX:+UseTransparentHugePages");
    }

    @Test
    void a_node_gets_only_options_that_the_launcher_script_has_too() throws IOException {
        String script = Files.readString(Path.of(System.getProperty("ringkv.root"), "bin", "kv"));
        assertThat(new JvmOptions(24, 2, true, "").of(false))
                .contains("-XX:+UseTransparentHugePages", "-XX:MaxInlineSize=20")
                .allMatch(script::contains);
    }
}
