package io.ringkv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.core.ClientCore;
import io.ringkv.coordinator.core.CoordinatorCore;
import io.ringkv.node.core.NodeCore;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Every class of every core must run in the simulator: a class that it never loads is not covered by simulation. */
@Tag("slow")
class CoreCoverageTest {
    @Test
    void the_simulator_reaches_every_class_of_every_core() throws Exception {
        Set<String> unreached = new TreeSet<>();
        for (Class<?> core : List.of(NodeCore.class, CoordinatorCore.class, ClientCore.class)) {
            Set<String> classes = classesOf(core);
            assertThat(classes).as(core.getName()).hasSizeGreaterThan(15);
            unreached.addAll(classes);
        }
        assertThat(unreached).as("all cores").hasSizeGreaterThan(200);
        removeLoadedClasses(unreached);
        assertThat(unreached).as("core classes that no seed reaches").isEmpty();
    }

    /** Runs seeds in a fresh JVM, and removes each class that it loads from the set, until the set is empty. */
    private static void removeLoadedClasses(Set<String> classes) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:class+load:stdout:none",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SimCommand.class.getName(),
                        "--seeds",
                        "1..20")
                .redirectErrorStream(true)
                .start();
        try (Stream<String> lines = process.inputReader().lines()) {
            Iterator<String> line = lines.iterator();
            while (!classes.isEmpty() && line.hasNext()) {
                classes.remove(line.next().split(" ")[0]);
            }
        } finally {
            process.destroyForcibly();
        }
    }

    /** The compiled classes of a core, from its folder or its jar. */
    private static Set<String> classesOf(Class<?> core) throws IOException, URISyntaxException {
        URI location = core.getProtectionDomain().getCodeSource().getLocation().toURI();
        String folder = core.getPackageName().replace('.', '/');
        if (location.getPath().endsWith(".jar")) {
            try (FileSystem jar = FileSystems.newFileSystem(Path.of(location), Map.of())) {
                return classesIn(jar.getPath(folder), core.getPackageName());
            }
        }
        return classesIn(Path.of(location).resolve(folder), core.getPackageName());
    }

    /** Returns the classes of the package and of all its subpackages. */
    private static Set<String> classesIn(Path folder, String packageName) throws IOException {
        Set<String> classes = new TreeSet<>();
        try (Stream<Path> files = Files.walk(folder)) {
            files.map(file -> folder.relativize(file).toString())
                    .filter(name -> name.endsWith(".class") && !name.endsWith("package-info.class"))
                    // The compiler makes such a class for a switch over an enum.
                    .filter(name -> !name.matches(".*\\$\\d+\\.class"))
                    .map(name -> name.substring(0, name.length() - ".class".length()))
                    .forEach(name ->
                            classes.add(packageName + "." + name.replaceAll("[/\\\\]", ".")));
        }
        return classes;
    }
}
