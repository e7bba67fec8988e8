package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Release;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** The data of every release opens in the embedded server. A program of the previous one needs no new compilation. */
@Tag("process")
class ReleasedEmbeddedTest {
    @TempDir
    private Path home;

    @Test
    void a_program_of_0_5_0_opens_the_directory_that_it_wrote() throws IOException {
        assertFindsItsData(Release.V0_5_0);
    }

    @Test
    @Tag("full")
    void a_program_of_0_4_0_opens_the_directory_that_it_wrote() throws IOException {
        assertFindsItsData(Release.V0_4_0);
    }

    @Test
    @Tag("full")
    void a_program_of_0_3_0_opens_the_directory_that_it_wrote() throws IOException {
        assertFindsItsData(Release.V0_3_0);
    }

    private JavaApi installed(Release release) throws IOException {
        release.install(home);
        return JavaApi.installedIn(home);
    }

    private void assertFindsItsData(Release release) throws IOException {
        JavaApi library = release == Release.V0_5_0 ? installed(release) : JavaApi.ofThisBuild();
        release.unpack("embedded.zip.gz", home);

        ReleasedProgram program =
                ReleasedProgram.compile(release, "EmbeddedProgram", library, home);

        assertThat(program.run(JavaApi.ofThisBuild(), "embedded")).isEqualTo("""
                runs 2
                running 0
                after a restart 2
                """);
    }
}
