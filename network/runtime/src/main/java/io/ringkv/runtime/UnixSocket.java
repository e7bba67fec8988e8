package io.ringkv.runtime;

import io.ringkv.runtime.auth.PasswordHash;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The file of a Unix socket. Connecting to it needs the permission to write.
 *
 * @param mode as for chmod
 */
public record UnixSocket(Path file, int mode) {
    /** From the highest bit of a mode to the lowest. */
    private static final List<PosixFilePermission> PERMISSIONS =
            List.of(PosixFilePermission.values());

    interface Binder {
        void bind(Path path) throws IOException;
    }

    private Set<PosixFilePermission> permissions() {
        int highestBit = 1 << (PERMISSIONS.size() - 1);
        return PERMISSIONS.stream()
                .filter(permission -> (mode & (highestBit >> PERMISSIONS.indexOf(permission))) != 0)
                .collect(Collectors.toSet());
    }

    /** A new socket gets its permissions from the umask, so it is bound in a private directory, and then moved. */
    void create(Binder binder) throws IOException {
        requireUnused();
        Path hidden = file.resolveSibling("." + PasswordHash.randomHex(3));
        Files.createDirectory(
                hidden,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path bound = hidden.resolve("s");
        try {
            binder.bind(bound);
            Files.setPosixFilePermissions(bound, permissions());
            Files.move(bound, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(bound);
            Files.delete(hidden);
        }
    }

    /** The socket of a process that was killed may be replaced. */
    private void requireUnused() throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (!Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .isOther()) {
            throw new IOException("it exists, and is not a socket");
        }
        try {
            SocketChannel.open(UnixDomainSocketAddress.of(file)).close();
        } catch (ConnectException nobodyListens) {
            return;
        }
        throw new IOException("another process listens there");
    }
}
