package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The maintainer scripts, with their paths moved into a directory and a {@code systemctl} that prints its arguments. */
@EnabledOnOs(OS.LINUX)
class DebianScriptsTest {
    private static final String STUBS =
            "systemctl() { echo \"$*\"; }; getent() { :; }; chown() { :; }\n";

    @TempDir
    private Path root;

    private String run(String script, String... arguments) throws IOException {
        String text = Files.readString(
                        Tool.ROOT.resolve("distribution/src/package/deb/control/" + script))
                .replaceAll("/(etc|opt|run|var)/", root + "/$1/");
        List<String> command = new ArrayList<>(List.of("sh", "-c", STUBS + text, script));
        command.addAll(List.of(arguments));
        Tool.Result result = Tool.run(root, "", Tool.TIMEOUT, command);
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.out();
    }

    @Test
    void anEnabledServiceStartsAgainAfterRemovalAndInstallation() throws IOException {
        Files.createDirectories(root.resolve("run/systemd/system"));
        Files.createDirectories(root.resolve("etc/ringkv"));
        Path wants =
                Files.createDirectories(root.resolve("etc/systemd/system/multi-user.target.wants"));
        assertThat(run("postinst", "configure")).contains("enable --now ringkv");
        Files.createSymbolicLink(wants.resolve("ringkv.service"), Path.of("unit"));

        assertThat(run("postinst", "configure", "0.2.0"))
                .contains("try-restart")
                .doesNotContain("\nstart");

        assertThat(run("prerm", "remove")).contains("stop ringkv").doesNotContain("disable");
        assertThat(run("postinst", "configure", "0.3.0")).contains("\nstart ringkv.service");

        run("prerm", "remove");
        run("postrm", "purge");
        assertThat(wants).isEmptyDirectory();
        assertThat(root.resolve("etc/ringkv")).doesNotExist();
    }
}
