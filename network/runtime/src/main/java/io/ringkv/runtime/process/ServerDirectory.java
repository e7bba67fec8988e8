package io.ringkv.runtime.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prepares the directory of {@code --data-dir}, before a server opens its files. */
public final class ServerDirectory {
    private static final Role NODE = new Role(
            "storage node",
            "identity.properties",
            Set.of("lock", "view", "store", "quarantine", "ballast", "native", "last-save"));
    private static final Role COORDINATOR = new Role(
            "coordinator",
            "coordinator.properties",
            Set.of("lock", "log", "quarantine", "format-6", "format-6.new"));
    private static final Role BOTH = new Role(
            "server",
            "coordinator",
            Set.of(
                    "node",
                    "secret",
                    "secret.new",
                    "redis-conf.properties",
                    "redis-files.properties"));
    /** Entries that the file system itself creates in the root of a volume. */
    private static final Set<String> FILE_SYSTEM_ENTRIES = Set.of("lost+found");

    private ServerDirectory() {}

    /**
     * The layout of one kind of server's directory.
     *
     * @param name the role's name in messages
     * @param marker the marker file or directory that exists from the first start on
     * @param names other entries that an interrupted start may have left without the marker
     */
    private record Role(String name, String marker, Set<String> names) {
        boolean isMarkedIn(Path directory) {
            return Files.exists(directory.resolve(marker));
        }

        boolean ownsEntry(String name) {
            return names.contains(name) || name.startsWith(marker) || name.startsWith(".");
        }
    }

    /** Prepares a storage node's directory. Refuses one that belongs to a coordinator, or has other files. */
    public static void prepareForNode(Path directory) {
        prepare(directory, NODE, List.of(COORDINATOR));
    }

    /** Prepares a coordinator's directory. Refuses one that belongs to a storage node, or has other files. */
    public static void prepareForCoordinator(Path directory) {
        prepare(directory, COORDINATOR, List.of(NODE));
    }

    /**
     * Prepares the directory of a process with both roles, each of which has a subdirectory. Refuses the directory of a
     * single role.
     */
    public static void prepareForBoth(Path directory) {
        prepare(directory, BOTH, List.of(COORDINATOR, NODE));
    }

    /** Whether the directory already holds a server's files. */
    public static boolean hasServerFiles(Path directory) {
        return Stream.of(NODE, COORDINATOR, BOTH).anyMatch(role -> role.isMarkedIn(directory));
    }

    private static void prepare(Path directory, Role role, List<Role> others) {
        try {
            OwnerOnlyFiles.createDirectories(directory);
        } catch (IOException e) {
            throw unusable(directory, "created", e);
        }
        for (Role other : others) {
            if (other.isMarkedIn(directory)) {
                throw refused(
                        directory,
                        "belongs to a " + other.name + "; give this " + role.name
                                + " a directory of its own");
            }
        }
        if (!role.isMarkedIn(directory)) {
            refuseForeignFiles(directory, role, names(directory));
        }
        try {
            OwnerOnlyFiles.restrictSubdirectories(directory, FILE_SYSTEM_ENTRIES);
        } catch (IOException e) {
            throw unusable(directory, "closed to other users", e);
        }
    }

    private static ServerMain.OperatorError unusable(
            Path directory, String how, IOException cause) {
        String advice =
                Files.isDirectory(directory) && !FileProblem.owner(directory).isEmpty()
                        ? "change its owner with chown -R, or choose another --data-dir"
                        : "check --data-dir and its permissions, or choose another";
        return new ServerMain.OperatorError(
                "the data directory " + directory + " cannot be " + how + ": " + why(cause) + "; "
                        + advice,
                cause);
    }

    /**
     * A server that was given the wrong directory by mistake would start empty, and mix its files with unrelated ones.
     */
    private static void refuseForeignFiles(Path directory, Role role, List<String> found) {
        List<String> foreign = found.stream()
                .filter(name -> !role.ownsEntry(name) && !FILE_SYSTEM_ENTRIES.contains(name))
                .toList();
        if (!foreign.isEmpty()) {
            String hint = found.stream()
                    .map(directory::resolve)
                    .filter(role::isMarkedIn)
                    .map(below ->
                            "; " + below + " belongs to a " + role.name + ": is that the one?")
                    .findFirst()
                    .orElse("; name an empty one");
            throw refused(
                    directory,
                    "has other files in it, and none of a " + role.name + ": "
                            + foreign.stream().limit(5).collect(Collectors.joining(", "))
                            + (foreign.size() > 5 ? ", ..." : "") + hint);
        }
    }

    private static List<String> names(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw unusable(directory, "read", e);
        }
    }

    private static ServerMain.OperatorError refused(Path directory, String why) {
        return new ServerMain.OperatorError("the data directory " + directory + " " + why, null);
    }

    /**
     * The parents are created as well, so a missing file means that the file system does not allow new directories,
     * like /proc.
     */
    private static String why(IOException cause) {
        return cause instanceof NoSuchFileException
                ? "the file system does not allow new directories there"
                : FileProblem.why(cause);
    }
}
