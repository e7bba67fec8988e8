package io.ringkv.runtime.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class DataDirectoryGuardTest {
    @TempDir
    Path temp;

    private static void assertGone(DataDirectoryGuard guard) {
        assertThatThrownBy(guard::requireSame)
                .isInstanceOf(ServerMain.OperatorError.class)
                .hasMessageContaining("removed or replaced while it was in use");
    }

    @Test
    void the_contents_of_the_directory_may_change() throws IOException {
        Path path = Files.createDirectory(temp.resolve("data"));
        DataDirectoryGuard guard = DataDirectoryGuard.of(path);
        Files.writeString(path.resolve("file"), "text");
        guard.requireSame();
        Files.delete(path.resolve("file"));
        guard.requireSame();
    }

    @Test
    void a_removed_or_replaced_directory_is_detected() throws IOException {
        Path path = Files.createDirectory(temp.resolve("data"));
        DataDirectoryGuard guard = DataDirectoryGuard.of(path);
        Path aside = Files.move(path, temp.resolve("aside"));
        assertGone(guard);
        Files.createDirectory(path);
        assertGone(guard);
        Files.delete(path);
        Files.move(aside, path);
        guard.requireSame();
    }
}
