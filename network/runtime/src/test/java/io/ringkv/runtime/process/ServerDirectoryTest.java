package io.ringkv.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class ServerDirectoryTest {
    @TempDir
    Path temp;

    private Path file(String name) throws IOException {
        Path file = temp.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "text");
    }

    @Test
    void a_missing_or_empty_directory_is_accepted() throws IOException {
        Path missing = temp.resolve("a/b");
        ServerDirectory.prepareForNode(missing);
        assertThat(missing).isDirectory();
        Path volume = file("volume/lost+found/x").getParent().getParent();
        file("volume/.bash_history");
        ServerDirectory.prepareForBoth(volume);
        ServerDirectory.prepareForCoordinator(volume);
    }

    @Test
    void leftovers_of_an_interrupted_start_are_accepted() throws IOException {
        file("lock");
        file("identity.properties.new");
        ServerDirectory.prepareForNode(temp);
    }

    @Test
    void a_servers_own_directory_is_accepted_with_unrelated_files() throws IOException {
        file("coordinator.properties");
        file("notes");
        ServerDirectory.prepareForCoordinator(temp);
    }

    @Test
    void a_directory_of_the_other_role_is_rejected() throws IOException {
        file("coordinator.properties");
        assertThatThrownBy(() -> ServerDirectory.prepareForNode(temp))
                .hasMessageContaining(
                        "belongs to a coordinator; give this storage node a directory");
        assertThatThrownBy(() -> ServerDirectory.prepareForBoth(temp))
                .hasMessageContaining("belongs to a coordinator");
    }

    @Test
    void a_directory_with_unrelated_files_is_rejected_with_their_names() throws IOException {
        file("log");
        file("thesis.tex");
        assertThatThrownBy(() -> ServerDirectory.prepareForNode(temp))
                .isInstanceOf(ServerMain.OperatorError.class)
                .hasMessageContaining(
                        "has other files in it, and none of a storage node: log, thesis.tex; name an"
                                + " empty one");
    }

    @Test
    void a_subdirectory_with_server_files_is_suggested() throws IOException {
        file("process");
        file("data/coordinator.properties");
        assertThatThrownBy(() -> ServerDirectory.prepareForCoordinator(temp))
                .hasMessageContaining(
                        temp.resolve("data") + " belongs to a coordinator: is that the one?");
    }
}
