package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Release;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** A program that was compiled against the embedded server of a release runs with this build, and finds its data. */
@Tag("process")
class ReleasedEmbeddedTest {
    @Test
    void a_compiled_program_opens_the_directory_that_the_release_wrote(@TempDir Path home)
            throws IOException {
        Release.V0_3_0.install(home);
        Release.V0_3_0.unpack("embedded.zip.gz", home);

        ReleasedProgram program = ReleasedProgram.compile(
                Release.V0_3_0, "EmbeddedProgram", JavaApi.installedIn(home), home);

        assertThat(program.run(JavaApi.ofThisBuild(), "embedded")).isEqualTo("""
                runs 2
                running 0
                after a restart 2
                """);
    }
}
