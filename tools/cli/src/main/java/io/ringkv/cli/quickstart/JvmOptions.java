package io.ringkv.cli.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The JVM options of the quickstart's servers, from {@code bin/jvm.options}. The servers are not started through {@code
 * kv.bat}, because its process id is not that of the JVM.
 *
 * @param table the lines of that file
 * @param conditions the conditions that hold for this machine and user, as the launcher script found them
 * @param userOptions the user's {@code KV_JAVA_OPTS}
 */
record JvmOptions(
        List<String> table, Path jitOptions, List<String> conditions, String userOptions) {
    /**
     * The user options that are passed on. Others, such as a debugger with its port, cannot be shared by several
     * processes.
     */
    private static final Pattern SHARED = Pattern.compile("-Xm.*|-XX:.*|-D.*");

    private static final Pattern SPACE = Pattern.compile("\\s+");

    static JvmOptions fromLauncher() throws IOException {
        String file = System.getProperty("kv.jvm.options");
        if (file == null) {
            throw new IOException(
                    "the JVM options of the servers are unknown; run the quickstart with bin/kv");
        }
        return new JvmOptions(
                Files.readAllLines(Path.of(file)),
                Path.of(file).resolveSibling("jit.options"),
                List.of(System.getProperty("kv.jvm.facts", "").split(",")),
                System.getenv().getOrDefault("KV_JAVA_OPTS", ""));
    }

    List<String> of(boolean coordinator) {
        List<String> satisfied = new ArrayList<>(conditions);
        satisfied.addAll(List.of("server", "quickstart"));
        if (coordinator) {
            satisfied.add("coordinator");
        }
        List<String> options = new ArrayList<>(List.of("-XX:CompileCommandFile=" + jitOptions));
        for (String line : table) {
            List<String> words = Arrays.asList(SPACE.split(line.strip()));
            if (satisfied.containsAll(List.of(words.get(0).split(",", -1)))) {
                options.addAll(words.subList(1, words.size()));
            }
        }
        SPACE.splitAsStream(userOptions).filter(SHARED.asMatchPredicate()).forEach(options::add);
        return options;
    }
}
