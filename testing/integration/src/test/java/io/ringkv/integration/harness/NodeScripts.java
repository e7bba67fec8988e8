package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The Node.js scripts of the tests, in a directory with their packages. */
public final class NodeScripts {
    public static final Path HOME = Tool.ROOT.resolve("testing/integration/target/resp-js");

    private NodeScripts() {}

    public static void install() throws IOException {
        install("resp/js", HOME);
    }

    /** Copies a directory of the test resources, and installs its packages. They are kept for the next run. */
    public static void install(String resources, Path home) throws IOException {
        Files.createDirectories(home);
        Path lock = Tool.ROOT.resolve(
                "testing/integration/src/test/resources/" + resources + "/package-lock.json");
        Path installed = home.resolve("installed.json");
        try (var scripts = Files.list(lock.getParent())) {
            for (Path script : scripts.toList()) {
                Files.copy(
                        script,
                        home.resolve(script.getFileName()),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
        if (!Files.exists(installed) || Files.mismatch(lock, installed) >= 0) {
            Tool.Result result = Tool.run(
                    home,
                    "",
                    Duration.ofMinutes(5),
                    List.of(
                            "env",
                            "HOME=" + System.getProperty("user.home"),
                            "npm",
                            "ci",
                            "--ignore-scripts"));
            assertThat(result.exitCode()).as("%s", result).isZero();
            Files.copy(lock, installed, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    public static List<String> command(String script, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of("node", HOME.resolve(script).toString()));
        command.addAll(List.of(arguments));
        return command;
    }
}
