package io.ringkv.integration.releases;

import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.Tool;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A Java program that was written against a release. */
record ReleasedProgram(String name, Path classes, Path workingDirectory) {
    static ReleasedProgram compile(Release release, String name, JavaApi library, Path dir)
            throws IOException {
        Path classes = Files.createTempDirectory(dir, name);
        Path source = classes.resolve(name + ".java");
        try (InputStream in = release.open(name + ".java")) {
            Files.copy(in, source);
        }
        Tool.run(
                        dir,
                        "",
                        jdk("javac"),
                        "-J-XX:TieredStopAtLevel=1",
                        "-proc:none",
                        "-cp",
                        library.classPath(),
                        source.toString())
                .assertSucceeded();
        return new ReleasedProgram(name, classes, dir);
    }

    /** Returns what the program prints when it runs with this library. */
    String run(JavaApi library, String argument) {
        String classPath = classes + ":" + library.classPath();
        return Tool.run(
                        workingDirectory,
                        "",
                        jdk("java"),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        name,
                        argument)
                .assertSucceeded()
                .out();
    }

    private static String jdk(String program) {
        return Path.of(System.getProperty("java.home"), "bin", program).toString();
    }
}
