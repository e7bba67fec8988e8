package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** A program written against the Java API of the latest release compiles and links with this build. */
@Tag("process")
class JavaApiTest {
    @TempDir
    private static Path home;

    private static JavaApi released;

    @BeforeAll
    static void install() throws IOException {
        Release.V0_2_0.install(home);
        released = new JavaApi(home.resolve("lib"));
    }

    @Test
    void this_build_is_compatible_with_the_released_api() throws Exception {
        assertThat(released.brokenIn(new JavaApi(Tool.LIB))).isEmpty();
    }

    @Test
    void the_api_consists_of_the_types_that_its_signatures_reach() throws Exception {
        assertThat(released.types())
                .contains(
                        "io.ringkv.client.RingKvClient",
                        "io.ringkv.client.core.HostAndPort",
                        "io.ringkv.protocol.record.Version",
                        "io.ringkv.protocol.Request$Builder",
                        "io.ringkv.protocol.Verb")
                .doesNotContain(
                        "io.ringkv.client.ClientLoop",
                        "io.ringkv.client.command.Kv",
                        "io.ringkv.transport.ActorLoop");
    }

    /** The first release lacks much of what the second has. */
    @Test
    void a_missing_class_method_or_constant_is_found(@TempDir Path older) throws Exception {
        Release.V0_1_0.install(older);
        assertThat(released.brokenIn(new JavaApi(older.resolve("lib"))))
                .contains(
                        "io.ringkv.client.RingKvClient: CLASS_REMOVED",
                        "io.ringkv.protocol.Request.parts: METHOD_REMOVED",
                        "io.ringkv.protocol.Verb.EVAL: FIELD_REMOVED");
    }
}
