package io.ringkv.transport.tls;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A value that is loaded from a certificate and its related files, and reloaded soon after they change. While the files
 * do not match each other, as in the middle of an update, the old value stays. A valid certificate also stays if the
 * new one has expired.
 */
public final class ChangingFiles<T extends ChangingFiles.Certified> {
    private static final Logger LOG = LoggerFactory.getLogger(ChangingFiles.class);
    private static final int POLL_SECONDS = 10;

    /** A loaded value that contains a certificate. */
    public interface Certified {
        /** Returns when the certificate expires. */
        Instant end();
    }

    /** Builds the value from the contents of the files, in their order. */
    @FunctionalInterface
    public interface CertificateLoader<T extends Certified> {
        T load(byte[][] content) throws IOException;
    }

    private final List<Path> files;
    private final CertificateLoader<T> loader;
    private final ExpiryReminder reminder = new ExpiryReminder();
    private volatile T current;
    /** The contents of the files when they were last read, whether or not they were valid. */
    private byte[][] lastContents;

    /** @param files the files to load, with the certificate first */
    public ChangingFiles(List<Path> files, CertificateLoader<T> loader) throws IOException {
        this.files = List.copyOf(files);
        this.loader = loader;
        this.lastContents = read();
        this.current = loader.load(lastContents);
        warnIfExpiring();
    }

    /** @param thread polls the files periodically */
    public void watch(ScheduledExecutorService thread) {
        var unused = thread.scheduleWithFixedDelay(
                this::reload, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    }

    private byte[][] read() throws IOException {
        List<byte[]> content = new ArrayList<>();
        for (Path file : files) {
            content.add(Files.readAllBytes(file));
        }
        return content.toArray(byte[][]::new);
    }

    /** Reloads the value if the files have changed. */
    public synchronized void reload() {
        try {
            byte[][] contents = read();
            if (!Arrays.deepEquals(contents, lastContents)) {
                lastContents = contents;
                replaceBy(loader.load(contents));
            }
        } catch (IOException e) {
            LOG.warn("keeping the old certificate: {}", e.getMessage());
        }
        warnIfExpiring();
    }

    private void replaceBy(T changed) {
        if (hasExpired(changed) && !hasExpired(current)) {
            LOG.warn(
                    "keeping the old certificate, which expires at {}: the changed one in {} expired at {};"
                            + " put a valid one there",
                    current.end(),
                    files.get(0),
                    changed.end());
        } else {
            current = changed;
            LOG.info("new connections get the changed certificate {}", files.get(0));
        }
    }

    private void warnIfExpiring() {
        if (reminder.isDue(Instant.now(), current.end())) {
            LOG.warn(
                    "the certificate for clients {} at {}; renew {}, which needs no restart",
                    hasExpired(current) ? "has expired" : "expires",
                    current.end(),
                    files.get(0));
        }
    }

    private static boolean hasExpired(Certified value) {
        return !Instant.now().isBefore(value.end());
    }

    public T current() {
        return current;
    }
}
