package io.ringkv.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

@Tag("slow")
class JitOptionsTest {
    /** The JVM ignores a method that has been renamed or moved. */
    @Test
    void every_method_exists() throws IOException {
        List<String> lines = Files.readAllLines(
                Path.of(System.getProperty("ringkv.root"), "bin", "jit.options"));

        assertThat(lines)
                .filteredOn(line -> line.startsWith("dontinline "))
                .isNotEmpty()
                .allSatisfy(line -> {
                    String[] words = line.split(" |::", -1);
                    assertThat(Modules.MAIN_CLASSES.get(words[1]).getMethods())
                            .anyMatch(method -> method.getName().equals(words[2]));
                });
    }
}
