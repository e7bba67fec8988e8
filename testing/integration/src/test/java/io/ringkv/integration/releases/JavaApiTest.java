package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Release;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Path;

/** A program written against the Java API of a release compiles and links with this build. */
@Tag("process")
class JavaApiTest {
    @TempDir
    private static Path home;

    private static JavaApi released;

    @BeforeAll
    static void install() throws IOException {
        Release.V0_5_0.install(home);
        released = JavaApi.installedIn(home);
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_2_0", "V0_3_0", "V0_4_0", "V0_5_0"})
    void this_build_is_compatible_with_the_released_api(Release release, @TempDir Path dir)
            throws Exception {
        release.install(dir);
        assertThat(JavaApi.installedIn(dir).brokenIn(JavaApi.ofThisBuild())).isEmpty();
    }

    @Test
    void the_api_consists_of_the_types_that_its_signatures_reach() throws Exception {
        assertThat(released.types())
                .contains(
                        "io.ringkv.client.RingKvClient",
                        "io.ringkv.client.core.HostAndPort",
                        "io.ringkv.embedded.EmbeddedRingKv$Builder",
                        "io.ringkv.embedded.RingKvExtension",
                        "io.ringkv.protocol.record.Version",
                        "io.ringkv.protocol.Request$Builder",
                        "io.ringkv.protocol.Verb")
                .doesNotContain(
                        "io.ringkv.client.ClientLoop",
                        "io.ringkv.client.command.Kv",
                        "io.ringkv.transport.ActorLoop");
    }

    /** The first release lacks much of what the latest has. */
    @Test
    void a_missing_class_method_or_constant_is_found(@TempDir Path older) throws Exception {
        Release.V0_1_0.install(older);
        assertThat(released.brokenIn(JavaApi.installedIn(older)))
                .contains(
                        "io.ringkv.client.RingKvClient: CLASS_REMOVED",
                        "io.ringkv.embedded.EmbeddedRingKv: CLASS_REMOVED",
                        "io.ringkv.protocol.Request.parts: METHOD_REMOVED",
                        "io.ringkv.protocol.Verb.EVAL: FIELD_REMOVED");
    }
}
