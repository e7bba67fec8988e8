package io.ringkv.integration.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

/**
 * A configuration of Redis and the directories around it, drawn from a seed. It avoids the three cases in which RingKV differs on
 * purpose: it keeps a {@code requirepass} beside an {@code aclfile}, loads a snapshot if {@code appendonly} finds no log, and
 * refuses to start beside a log that Redis would ignore.
 */
final class GeneratedSetup {
    /** The spellings of passwords. An ACL file takes them literally, and a line unquotes them. */
    static final List<String> SPELLINGS =
            List.of("plain", "\"quoted\"", "'single'", "\"a\\x41\"", "a#b", "x=y");

    /** What those spellings mean in a line. */
    static final List<String> UNQUOTED = List.of("quoted", "single", "aA");

    private static final String ROOT = "<root>";

    private final Random random;
    private final Map<String, String> texts = new TreeMap<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private final String dir;
    private final String snapshot;
    private final boolean hasSnapshot;
    private final String log;
    private String base = "";

    GeneratedSetup(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        List<String> steps = pick(
                List.of(List.of(), List.of("data"), List.of("data", "sub"), List.of("with space")));
        for (String step : steps) {
            base += step + "/";
            lines.add("dir \"" + (random.nextBoolean() ? step : ROOT + base) + "\"");
            texts.put(base + "keep", "");
            if (random.nextBoolean()) {
                include("timeout 0");
            }
        }
        dir = base;
        snapshot = pick(List.of("dump.rdb", "my dump.rdb"));
        if (!snapshot.equals("dump.rdb")) {
            add("dbfilename '" + snapshot + "'");
        }
        boolean isAppendOnly = random.nextInt(3) == 0;
        if (isAppendOnly || random.nextBoolean()) {
            add("appendonly " + (isAppendOnly ? "yes" : "no"));
        }
        hasSnapshot = random.nextInt(4) > 0;
        boolean hasLog = isAppendOnly && hasSnapshot
                || (isAppendOnly || hasSnapshot) && random.nextBoolean();
        log = hasLog
                ? pick(List.of("appendonly.aof", "appendonlydir/appendonly.aof.1.incr.aof"))
                : "";
        users();
    }

    private void users() {
        String password = pick(SPELLINGS);
        String app = "user app on " + pick(List.of(">plain", "\">quoted\"", ">'single'")) + " "
                + pick(List.of("~*", "~log", "\"~snap*\"")) + " +@all";
        int kind = random.nextInt(5);
        if (kind == 0) {
            String file = pick(List.of("users.acl", "conf.d/users.acl"));
            texts.put(
                    dir + file,
                    "user default on >" + password + " ~* &* +@all\nuser app on  >"
                            + pick(List.of("it's", "\"quoted\"")) + " "
                            + pick(List.of("~*", "~\"snap*\"")) + " +@all\n");
            lines.add(random.nextInt(lines.size() + 1), "aclfile " + file);
            return;
        }
        if (kind == 1) {
            add("user default on >" + password + " ~* &* +@all");
        } else if (kind < 4) {
            add("requirepass " + pick(SPELLINGS));
            add("requirepass " + password);
        }
        if (random.nextBoolean()) {
            add(app);
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void add(String line) {
        switch (random.nextInt(4)) {
            case 0 -> lines.add(line);
            case 1 -> options.add("--" + line);
            default -> include(line);
        }
    }

    private void include(String line) {
        String name = "part" + texts.size();
        texts.put(base + "conf.d/" + name + ".conf", "# It's a comment.\n  " + line + "\n");
        // No pattern matches a name that starts with a dot.
        texts.put(base + "conf.d/." + name + ".conf", "malformed\n");
        String path = pick(List.of(
                        "conf.d/%.conf",
                        "conf.d/%.*", "conf.d/*%.conf", "c*/%.conf", "conf.[!a-c]/%.con?"))
                .replace("%", name);
        lines.add("include \"" + (random.nextInt(3) == 0 ? ROOT + base : "") + path + "\"");
    }

    /** Creates the files in an empty working directory, and returns the arguments of the server. */
    List<String> create(Path root, int port, Path snapshotOfRedis, String commandsOfLog)
            throws IOException {
        for (Map.Entry<String, String> text : texts.entrySet()) {
            write(root.resolve(text.getKey()), text.getValue());
        }
        write(
                root.resolve("redis.conf"),
                "bind 127.0.0.1\nport " + port + "\nsave \"\"\n"
                        + String.join("\n", lines).replace(ROOT, root + "/") + "\n");
        if (hasSnapshot) {
            Files.copy(snapshotOfRedis, snapshotIn(root));
        }
        if (!log.isEmpty()) {
            write(root.resolve(dir + log), commandsOfLog);
        }
        if (log.contains("/")) {
            write(
                    root.resolve(dir + "appendonlydir/appendonly.aof.manifest"),
                    "file appendonly.aof.1.incr.aof seq 1 type i\n");
        }
        List<String> arguments = new ArrayList<>(List.of("redis.conf"));
        arguments.addAll(options);
        return arguments;
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
    }

    Path snapshotIn(Path root) {
        return root.resolve(dir + snapshot);
    }

    @Override
    public String toString() {
        return "redis.conf " + lines + ", options " + options + ", files " + texts + ", snapshot "
                + hasSnapshot + ", log " + log;
    }
}
