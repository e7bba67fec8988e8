package io.ringkv.options;

import io.ringkv.client.Tls;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Reads the certificate files that options name, and reports errors with the option's name. */
public final class TlsFiles {
    private TlsFiles() {}

    /** Loads a TLS configuration from files. */
    interface Loader {
        Tls read() throws IOException;
    }

    /** Returns a TLS configuration that trusts the CAs in a file. */
    public static Tls trusting(String option, Path caFile) {
        return read(option + "=" + caFile, () -> Tls.trusting(caFile));
    }

    static Tls read(String option, Loader loader) {
        try {
            return loader.read();
        } catch (FileSystemException e) {
            throw CommandException.unreadable(option, e);
        } catch (IOException e) {
            throw CommandException.usage(option + ": " + e.getMessage());
        }
    }
}
