import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes the container image as a tarball for docker load, without a container engine. The build runs this as a source
 * file, with these arguments: launcher, jar directory, version, architecture, base image, output file.
 */
public final class Image {
    private static final String HOME = "/opt/ringkv/";
    private static final String DATA = "/var/lib/ringkv";
    /** Where the image of Redis has its volume. */
    private static final String REDIS_DATA = "/data";
    /** Numeric, so that container platforms can verify that the user is not root. */
    private static final String USER = "10001:10001";

    private Image() {}

    public static void main(String[] args) throws Exception {
        Path launcher = Path.of(args[0]);
        Path jars = Path.of(args[1]);
        String version = args[2];
        boolean fromScratch = args[4].equals("scratch");
        JibContainerBuilder image = fromScratch ? Jib.fromScratch() : Jib.from(args[4]);
        image.setPlatforms(Set.of(new Platform(args[3], "linux")))
                .addFileEntriesLayer(layer("libraries", jars, false))
                .addFileEntriesLayer(program(launcher, jars))
                .setEntrypoint(List.of(HOME + "bin/kv"))
                .setProgramArguments(List.of("--help"))
                .setEnvironment(Map.of(
                        "PATH",
                        HOME + "bin:/opt/java/openjdk/bin:/usr/local/bin:/usr/bin:/bin",
                        "HOME",
                        DATA,
                        "RINGKV_REDIS_DIR",
                        REDIS_DATA))
                .setExposedPorts(Set.of(Port.tcp(6379)))
                .setVolumes(Set.of(AbsoluteUnixPath.get(DATA), AbsoluteUnixPath.get(REDIS_DATA)))
                .setWorkingDirectory(AbsoluteUnixPath.get(DATA))
                .setUser(USER)
                .setLabels(Map.of("org.opencontainers.image.version", version));
        image.containerize(Containerizer.to(TarImage.at(Path.of(args[5])).named("ringkv:" + version))
                .setToolName("ringkv"));
    }

    /** The libraries change less often than RingKV's own jars, so they are a layer that most updates share. */
    private static FileEntriesLayer layer(String name, Path jars, boolean own) throws IOException {
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
        try (Stream<Path> files = Files.list(jars)) {
            for (Path file : files.sorted().toList()) {
                String itsName = file.getFileName().toString();
                boolean isJar = itsName.endsWith(".jar");
                boolean isOwn = !isJar || itsName.startsWith("ringkv-");
                if (isOwn == own) {
                    layer.addEntry(file, AbsoluteUnixPath.get(HOME + "lib/" + itsName));
                }
            }
        }
        return layer.build();
    }

    private static FileEntriesLayer program(Path launcher, Path jars) throws IOException {
        Path data = Files.createTempDirectory("ringkv-image");
        return layer("ringkv", jars, true).toBuilder()
                .addEntry(
                        launcher,
                        AbsoluteUnixPath.get(HOME + "bin/kv"),
                        FilePermissions.fromOctalString("755"))
                .addEntry(
                        launcher.resolveSibling("jvm.options"),
                        AbsoluteUnixPath.get(HOME + "bin/jvm.options")).addEntry(launcher.resolveSibling("jit.options"), AbsoluteUnixPath.get(HOME + "bin/jit.options"))
                .addEntry(
                        data,
                        AbsoluteUnixPath.get(DATA),
                        FilePermissions.fromOctalString("750"),
                        Instant.EPOCH,
                        USER)
                .addEntry(
                        data,
                        AbsoluteUnixPath.get(REDIS_DATA),
                        FilePermissions.fromOctalString("750"),
                        Instant.EPOCH,
                        USER)
                .build();
    }
}
