package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Checks for the external programs that inject the faults. */
final class Tools {
    private Tools() {}

    /** Fails with the name of the first program that is not installed. */
    static void requireInstalled(String... tools) {
        for (String tool : tools) {
            boolean installed = Stream.of((System.getenv("PATH") + ":/usr/sbin:/sbin").split(":"))
                    .anyMatch(dir -> Files.isExecutable(Path.of(dir, tool)));
            assertThat(installed)
                    .as("the program %s, which the fault tests need, is installed", tool)
                    .isTrue();
        }
    }
}
