package io.ringkv.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.nio.file.Path;
import java.util.Map;

/** The commands that are suggested to the user, relative to the working directory. */
@DisabledOnOs(OS.WINDOWS)
class SuggestedCommandsTest {
    private static final Map<String, String> ENV = Map.of("PATH", "/bin::/opt/ringkv/bin");

    private static String stop(String invokedAs, String workingDir, String dir) {
        return SuggestedCommands.of(invokedAs, Path.of(workingDir), ENV, Path.of(dir))
                .quickstart("stop");
    }

    @Test
    void theProgramIsSuggestedAsItWasCalled() {
        assertThat(stop("bin/kv", "/home/me", "ringkv-data")).isEqualTo("bin/kv quickstart stop");
        assertThat(stop("/else/bin/kv", "/home/me", "ringkv-data"))
                .isEqualTo("/else/bin/kv quickstart stop");
        assertThat(stop("/else/it's here/kv", "/home/me", "ringkv-data"))
                .isEqualTo("'/else/it'\\''s here/kv' quickstart stop");
    }

    /** The quickstart script calls kv by its absolute path. */
    @Test
    void aProgramBelowTheWorkingDirectoryGetsARelativePath() {
        assertThat(stop("/home/me/bin/kv", "/home/me", "ringkv-data"))
                .isEqualTo("bin/kv quickstart stop");
        assertThat(stop("/home/me/bin/kv", "/home/me/bin", "ringkv-data"))
                .isEqualTo("./kv quickstart stop");
    }

    @Test
    void aProgramOnThePathIsSuggestedByName() {
        assertThat(stop("/opt/ringkv/bin/kv", "/opt/ringkv", "ringkv-data"))
                .isEqualTo("kv quickstart stop");
    }

    @Test
    void aNonDefaultDirectoryIsIncluded() {
        assertThat(stop("kv", "/", "/srv/a place"))
                .isEqualTo("kv quickstart stop --dir '/srv/a place'");
        assertThat(stop("kv", "/", "./two")).isEqualTo("kv quickstart stop --dir ./two");
    }
}
