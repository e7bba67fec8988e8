package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Release;

import javassist.ClassPool;
import javassist.CtClass;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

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

    @Test
    void this_build_is_compatible_with_the_released_api() throws Exception {
        assertThat(released.brokenIn(JavaApi.ofThisBuild())).isEmpty();
    }

    @Test
    void the_api_consists_of_the_types_that_its_signatures_reach() throws Exception {
        assertThat(released.types())
                .contains(
                        "io.ringkv.client.RingKvClient",
                        "io.ringkv.client.core.HostAndPort",
                        "io.ringkv.embedded.EmbeddedRingKv$Builder",
                        "io.ringkv.embedded.RingKvExtension",
                        "io.ringkv.protocol.record.Version")
                .doesNotContain(
                        "io.ringkv.protocol.Verb",
                        "io.ringkv.client.ClientLoop",
                        "io.ringkv.cli.command.Kv",
                        "io.ringkv.transport.ActorLoop");
    }

    @Test
    void a_missing_method_or_constant_is_found(@TempDir Path dir) throws Exception {
        Path original = released.jars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith("ringkv-client"))
                .findFirst()
                .orElseThrow();
        Path changed = Files.copy(original, dir.resolve(original.getFileName()));
        ClassPool pool = new ClassPool(true);
        pool.insertClassPath(original.toString());
        CtClass client = pool.get("io.ringkv.client.RingKvClient");
        client.removeMethod(client.getDeclaredMethod("database"));
        CtClass level = pool.get("io.ringkv.client.Level");
        level.removeField(level.getDeclaredField("ONE"));
        try (FileSystem jar = FileSystems.newFileSystem(changed)) {
            for (CtClass type : List.of(client, level)) {
                Files.write(
                        jar.getPath(type.getName().replace('.', '/') + ".class"),
                        type.toBytecode());
            }
        }
        List<Path> jars = released.jars().stream()
                .map(jar -> jar.equals(original) ? changed : jar)
                .toList();

        assertThat(released.brokenIn(new JavaApi(jars)))
                .contains(
                        "io.ringkv.client.RingKvClient.database: METHOD_REMOVED",
                        "io.ringkv.client.Level.ONE: FIELD_REMOVED");
    }

    @Test
    void a_missing_class_is_found() throws Exception {
        List<Path> withoutEmbedded = released.jars().stream()
                .filter(jar -> !jar.getFileName().toString().startsWith("ringkv-embedded"))
                .toList();

        assertThat(released.brokenIn(new JavaApi(withoutEmbedded)))
                .contains("io.ringkv.embedded.EmbeddedRingKv: CLASS_REMOVED");
    }
}
