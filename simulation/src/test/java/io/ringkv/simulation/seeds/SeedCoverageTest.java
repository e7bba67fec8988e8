package io.ringkv.simulation.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.core.ClientCore;
import io.ringkv.client.core.Health;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.coordinator.core.CoordinatorCore;
import io.ringkv.node.core.NodeCore;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.Simulation;
import io.ringkv.simulation.settings.SimSettings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Every class of every core must run in the simulator: a class that it never loads is not covered by simulation. The
 * scenarios and fixed seeds that ran before in this JVM count. {@link SeedsOfCommitTest} runs later, so the result does
 * not depend on the commit.
 */
@Tag("slow")
@Isolated
class SeedCoverageTest {
    private static final int SEEDS_MAX = 20;

    @Test
    void the_simulator_reaches_every_class_of_every_core() throws Exception {
        Set<String> unreached = new TreeSet<>();
        for (Class<?> core : List.of(NodeCore.class, CoordinatorCore.class, ClientCore.class)) {
            Set<String> classes = classesOf(core);
            assertThat(classes).as(core.getName()).hasSizeGreaterThan(15);
            unreached.addAll(classes);
        }
        assertThat(unreached).as("all cores").hasSizeGreaterThan(200);
        // Only the data of earlier releases needs these, and the tests of the releases open that.
        unreached.removeIf(name -> name.contains(".legacy."));
        // These are values for programs and for kv, which no core uses.
        unreached.removeAll(List.of(HostAndPort.class.getName(), Health.class.getName()));
        unreached.removeAll(loadedClasses());
        for (long seed = 1; seed <= SEEDS_MAX && !unreached.isEmpty(); seed++) {
            SimSettings settings = SimSettings.draw(seed, SeedsTest.SECONDS, Rules.ALL);
            assertThat(new Simulation(settings).run().problems())
                    .as("seed " + seed)
                    .isEmpty();
            unreached.removeAll(loadedClasses());
        }
        assertThat(unreached).as("core classes that no seed reaches").isEmpty();
    }

    private static Set<String> loadedClasses() throws JMException {
        Object hierarchy = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "vmClassHierarchy",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return Pattern.compile("io\\.ringkv\\.[\\w.$]+")
                .matcher(hierarchy.toString())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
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
