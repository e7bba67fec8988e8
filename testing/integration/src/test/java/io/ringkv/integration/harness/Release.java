package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A released version. Its data files are in {@code released/}, where {@code capture.sh} writes them. So are the programs of the last two. */
public enum Release {
    /** Commit 7710fb4, format 1. */
    V0_1_0("0.1.0"),
    /** Commit 113d9f27, format 2. */
    V0_2_0("0.2.0"),
    /** Commit 309fdcc0, format 3. */
    V0_3_0("0.3.0"),
    /** Commit aa28b9af, format 4. */
    V0_4_0("0.4.0"),
    /** Commit d93f439b, format 5. */
    V0_5_0("0.5.0");

    private final String version;

    Release(String version) {
        this.version = version;
    }

    public String version() {
        return version;
    }

    public InputStream open(String name) {
        String path = "/released/" + version + "/" + name;
        return Objects.requireNonNull(Release.class.getResourceAsStream(path), path);
    }

    /** Unpacks one of its archives. */
    public void unpack(String name, Path dir) throws IOException {
        try (InputStream packed = open(name);
                ZipInputStream files = new ZipInputStream(
                        name.endsWith(".gz") ? new GZIPInputStream(packed) : packed)) {
            for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
                Path target = dir.resolve(file.getName());
                Files.createDirectories(file.isDirectory() ? target : target.getParent());
                if (!file.isDirectory()) {
                    Files.copy(files, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    /** Installs its programs with the third-party libraries of this build. Returns its {@code bin/kv}. */
    public Path install(Path home) throws IOException {
        unpack("programs.zip", home);
        try (Stream<Path> jars = Files.list(Tool.LIB)) {
            for (Path jar : jars.toList()) {
                String name = jar.getFileName().toString();
                if (name.endsWith(".jar") && !name.startsWith("ringkv-")) {
                    Files.createSymbolicLink(home.resolve("lib").resolve(name), jar);
                }
            }
        }
        Path kv = home.resolve("bin").resolve("kv");
        assertThat(kv.toFile().setExecutable(true)).isTrue();
        return kv;
    }

    /** Gives a coordinator and three nodes the data directories that this release wrote. */
    public RealCluster.Machines installDataDirectories() {
        return new RealCluster.Machines() {
            @Override
            public void prepare(Path dir, List<String> processes) throws IOException {
                unpack("data.zip.gz", dir);
            }

            @Override
            public boolean embeds(String process) {
                return true;
            }
        };
    }
}
