package io.ringkv.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

class FailureTextTest {
    @TempDir
    private Path dir;

    @Test
    void a_file_of_another_user_is_named_with_both_users() throws Exception {
        String user = System.getProperty("user.name");
        AccessDeniedException denied =
                new AccessDeniedException(dir.resolve("lock").toString());
        assertThat(FailureText.of(denied))
                .startsWith(dir.resolve("lock") + " cannot be used: permission denied;")
                .contains("--data-dir");
        System.setProperty("user.name", "service");
        try {
            assertThat(FailureText.of(new UncheckedIOException(denied)))
                    .contains(": " + dir + " belongs to " + Files.getOwner(dir).getName())
                    .contains("and this process runs as service", "chown");
        } finally {
            System.setProperty("user.name", user);
        }
    }

    @Test
    void another_file_system_error_is_printed_after_the_path() {
        assertThat(FailureText.of(new FileSystemException("/a/b", null, "Too many open files")))
                .startsWith("/a/b cannot be used: too many open files; ");
    }

    @Test
    void a_library_that_must_not_be_executed_is_explained() {
        assertThat(FailureText.of(new UnsatisfiedLinkError(
                        "/tmp/l.so: failed to map segment from shared object")))
                .contains("/tmp/l.so: failed to map segment", "noexec", "java.io.tmpdir");
    }

    @Test
    void an_exception_without_a_message_is_shown_by_its_class() {
        assertThat(FailureText.of(new IllegalStateException())).isEqualTo("IllegalStateException");
    }
}
