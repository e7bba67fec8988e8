package io.ringkv.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;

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
                .filteredOn(line -> line.matches("[A-Za-z]+ io\\.ringkv\\..*"))
                .isNotEmpty()
                .allSatisfy(line -> {
                    String[] words = line.split(" |::", -1);
                    assertThat(Modules.MAIN_CLASSES)
                            .filteredOn(type -> matches(words[1], type.getName()))
                            .flatMap(JavaClass::getMethods)
                            .as(line)
                            .anyMatch(method -> matches(words[2], method.getName()));
                });
    }

    private static boolean matches(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }
}
