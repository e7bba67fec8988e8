package io.ringkv.integration.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A loop-mounted XFS image, stored next to its mount point. It is small enough to fill, and can simulate a power cut,
 * which loses all data that was not synced. Needs root and xfsprogs.
 */
public final class DiskImage implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String FILLER = "filler";

    /** Above the 95 % at which a node refuses puts, but with more space left than the tests write. */
    private static final double NEARLY_FULL_FRACTION = 0.965;

    private final Path directory;
    private final Path image;
    private boolean mounted;

    private DiskImage(Path directory) {
        this.directory = directory;
        this.image = directory.resolveSibling(directory.getFileName() + ".img");
    }

    /** Creates and mounts a new image. */
    public static DiskImage at(Path directory, int megabytes) {
        DiskImage disk = new DiskImage(directory);
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        disk.run("truncate", "--size=" + megabytes + "M", disk.image.toString());
        disk.run("mkfs.xfs", "-q", disk.image.toString());
        disk.mount();
        return disk;
    }

    public Path directory() {
        return directory;
    }

    public void mount() {
        mount("rw");
    }

    public void mountReadOnly() {
        mount("ro");
    }

    private void mount(String how) {
        run("mount", "-o", "loop," + how, image.toString(), directory.toString());
        mounted = true;
    }

    /** Shuts the file system down: data that was not synced is lost, and every further call fails. */
    public void cutPower() {
        run("xfs_io", "-x", "-c", "shutdown", directory.toString());
    }

    /** Call this after the last process has exited. Retries, because the kernel may still hold the mount briefly. */
    public void unmount() {
        if (mounted) {
            Await.until(
                    "unmount of " + directory, TIMEOUT, () -> exitCode("umount", directory) == 0);
            Await.until(
                    "the loop device of " + image + " is free",
                    TIMEOUT,
                    () -> Tool.run(image.getParent(), "", "losetup", "-j", image.toString())
                            .out()
                            .isEmpty());
            mounted = false;
        }
    }

    /** Grows a filler file until only this many bytes are free. */
    public void fillLeaving(long bytesLeft) {
        try {
            FileStore store = Files.getFileStore(directory);
            Path filler = directory.resolve(FILLER);
            long fillerBytes = Files.exists(filler) ? Files.size(filler) : 0;
            // Allocate only the added range, because fallocate reserves space for the whole range,
            // even where it is already allocated.
            run(
                    "fallocate",
                    "--offset=" + fillerBytes,
                    "--length=" + (store.getUsableSpace() - bytesLeft),
                    filler.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fills the disk until its node refuses puts. */
    public void fillNearly() {
        fillLeaving((long) (totalBytes() * (1 - NEARLY_FULL_FRACTION)));
    }

    private long totalBytes() {
        try {
            return Files.getFileStore(directory).getTotalSpace();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void freeSpace() {
        try {
            Files.deleteIfExists(directory.resolve(FILLER));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        unmount();
        try {
            Files.deleteIfExists(image);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int exitCode(String tool, Path argument) {
        return Tool.run(image.getParent(), "", tool, argument.toString()).exitCode();
    }

    private void run(String... command) {
        Tool.runOrFail(image.getParent(), command);
    }
}
