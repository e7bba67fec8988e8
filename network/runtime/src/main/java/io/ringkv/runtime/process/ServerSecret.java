package io.ringkv.runtime.process;

import io.ringkv.runtime.auth.GeneratedSecret;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Set;

/**
 * The cluster secret of a server. Without {@code --secret-file}, the servers that one user runs on one machine share a
 * generated file. That is created on first use, so that checking the options writes nothing.
 */
public final class ServerSecret {
    private static final Logger LOG = LoggerFactory.getLogger(ServerSecret.class);

    private @Nullable String text;
    private boolean isShared;

    private ServerSecret(@Nullable String text) {
        this.text = text;
        this.isShared = text == null;
    }

    public static ServerSecret given(String text) {
        return new ServerSecret(text);
    }

    /** Returns a secret for servers that all run in this JVM. */
    public static ServerSecret random() {
        return given(GeneratedSecret.create());
    }

    static ServerSecret shared() {
        return new ServerSecret(null);
    }

    /** Whether it is that of the generated file, which no other machine has. */
    public synchronized boolean isShared() {
        return isShared;
    }

    public synchronized String text() {
        if (text == null) {
            Path file = sharedFile();
            try {
                createIfMissing(file);
            } catch (IOException e) {
                throw new ServerMain.OperatorError(
                        "the cluster secret cannot be stored in " + file + ": " + FileProblem.why(e)
                                + "; give all servers the same --secret-file",
                        e);
            }
            text = read(file);
        }
        return text;
    }

    /**
     * Makes a standalone server keep the secret in its data directory, so that it needs no home directory. A directory
     * of a release that did not do so gets none, because nodes may have joined it without a secret.
     */
    public synchronized void keepIn(Path dataDir) throws IOException {
        Path own = dataDir.resolve("secret");
        if (!isShared) {
            return;
        }
        if (!Files.exists(own)) {
            String initial;
            try {
                createIfMissing(sharedFile());
                if (ServerDirectory.hasServerFiles(dataDir)) {
                    return;
                }
                initial = Files.readString(sharedFile());
            } catch (IOException e) {
                LOG.info(
                        "{} cannot be written ({}), so further servers need --secret-file",
                        sharedFile(),
                        FileProblem.why(e));
                initial = newLine();
            }
            AtomicFile.writeForOwner(own, initial.getBytes(StandardCharsets.US_ASCII));
        }
        text = read(own);
        isShared = false;
    }

    private static String read(Path file) {
        Problems problems = new Problems();
        String secret = problems.secret("--secret-file", file.toString());
        if (!problems.isEmpty()) {
            throw new ServerMain.OperatorError(String.join("; ", problems.all()), null);
        }
        LOG.info("the cluster secret is in {}", file);
        return secret;
    }

    private static Path sharedFile() {
        String state = System.getenv().getOrDefault("XDG_STATE_HOME", "");
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        return state.isEmpty()
                ? Path.of(home, ".local", "state", "ringkv", "secret")
                : Path.of(state, "ringkv", "secret");
    }

    /** The locks keep servers that start together from writing different secrets. */
    private static synchronized void createIfMissing(Path file) throws IOException {
        if (Files.isRegularFile(file) && Files.size(file) > 0) {
            return;
        }
        Path directory = Objects.requireNonNull(file.getParent());
        OwnerOnlyFiles.createDirectories(directory);
        try (FileChannel channel = FileChannel.open(
                        file,
                        Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                        OwnerOnlyFiles.ofFile(file));
                FileLock lock = channel.lock()) {
            if (channel.size() == 0) {
                channel.write(ByteBuffer.wrap(newLine().getBytes(StandardCharsets.US_ASCII)));
                channel.force(true);
                AtomicFile.syncDirectory(directory);
            }
        }
    }

    private static String newLine() {
        return GeneratedSecret.create() + "\n";
    }

    @Override
    public String toString() {
        return "a secret";
    }
}
