package io.ringkv.node.directory;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The period during which the operating system keeps unsynced writes in its page cache. It ends when the machine
 * reboots or the file system is remounted. A file system that shuts down on an error drops its unwritten data and can
 * be remounted at once.
 *
 * @param bootId identifies the machine's boot
 * @param mountId identifies the mount of the file system; empty if the system does not report it
 */
record Uptime(String bootId, String mountId) {

    /** Stands for an unknown boot. It matches no other boot, so the store is assumed to have lost recent writes. */
    static final String UNKNOWN = "unknown";

    static final Uptime NONE = new Uptime(UNKNOWN, "");

    /** Such a file system has no unwritten data to drop, and is empty after a new mount. */
    private static final String IN_MEMORY = "tmpfs";

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path DISKS = Path.of("/sys/dev/block");
    private static final Path FILE_SYSTEMS = Path.of("/sys/fs");

    /** Returns the current boot and mount of a directory's file system. */
    static Uptime of(Path directory) {
        return new Uptime(currentBootId(), currentMountId(directory));
    }

    /**
     * Whether the period has lasted until now, so that no unsynced write was dropped. Where the system does not report the mount, that is not known. Older directories may lack it.
     */
    boolean lastsUntil(Uptime now) {
        return bootId.equals(now.bootId)
                && !bootId.equals(UNKNOWN)
                && !now.mountId.isEmpty()
                && (mountId.isEmpty() || mountId.equals(now.mountId));
    }

    private static String currentBootId() {
        try {
            String id = Files.readString(BOOT_ID).strip();
            return id.isEmpty() ? UNKNOWN : id;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }

    /**
     * Returns the inode number of /sys/fs/TYPE/DISK. Linux creates this directory with a new number whenever it mounts
     * a file system from a disk. The kernel's own mount id would not work, because the next mount reuses a freed id.
     * Returns an empty string where the system does not report it.
     */
    private static String currentMountId(Path directory) {
        try {
            if (Files.getFileStore(directory).type().equals(IN_MEMORY)) {
                return IN_MEMORY;
            }
            Path disk = DISKS.resolve(diskNumber(directory)).toRealPath().getFileName();
            try (DirectoryStream<Path> types = Files.newDirectoryStream(FILE_SYSTEMS)) {
                for (Path type : types) {
                    Path mounted = type.resolve(disk);
                    if (Files.isDirectory(mounted)) {
                        return type.getFileName() + "-" + Files.getAttribute(mounted, "unix:ino");
                    }
                }
            }
            return "";
        } catch (IOException
                | UnsupportedOperationException
                | IllegalArgumentException unavailable) {
            return "";
        }
    }

    /** Returns the number in the form 8:1, which Linux packs into one integer. */
    private static String diskNumber(Path directory) throws IOException {
        long packed = (Long) Files.getAttribute(directory, "unix:dev");
        long major = packed >>> 8 & 0xfff | packed >>> 32 & ~0xfffL;
        long minor = packed & 0xff | packed >>> 12 & 0xffffff00L;
        return major + ":" + minor;
    }
}
