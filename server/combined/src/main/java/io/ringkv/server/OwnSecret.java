package io.ringkv.server;

import io.ringkv.runtime.process.AtomicFile;
import io.ringkv.runtime.process.ServerDirectory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Generates the cluster secret of a standalone server that was given none. Without one, any local program could bypass
 * authentication.
 */
final class OwnSecret {
    private static final int BYTES = 24;

    private OwnSecret() {}

    /**
     * Returns the secret file, which is created for a new directory. A directory of an earlier release gets none,
     * because nodes may have joined without a secret.
     */
    static Optional<Path> loadOrCreate(Path dataDir) throws IOException {
        Path file = dataDir.resolve("secret");
        if (!ServerDirectory.hasServerFiles(dataDir) && !Files.exists(file)) {
            byte[] random = new byte[BYTES];
            new SecureRandom().nextBytes(random);
            String line = HexFormat.of().formatHex(random) + "\n";
            AtomicFile.writeForOwner(file, line.getBytes(StandardCharsets.US_ASCII));
        }
        return Optional.of(file).filter(Files::exists);
    }
}
