package io.ringkv.runtime.process;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;

/**
 * What a node tells the process that makes a scheduled backup, on its standard input.
 *
 * @param allowedParent the one of the node's {@code --backup-destinations} that the destination is in
 */
public record BackupJob(
        NodeAccess access,
        String destination,
        String allowedParent,
        Duration fullInterval,
        Duration retention) {
    /** Begins the line with which the process reports a complete backup. Its time in milliseconds and its address follow. */
    public static final String SAVED = "saved ";

    /** The line with which the process shows that it is not stuck. */
    public static final String PROGRESS = "progress";

    /** The exit code after a failure that the last line describes. */
    public static final int FAILED = 4;

    /** Names the directory for large temporary files. */
    public static final String SCRATCH_PROPERTY = "kv.scratch";

    /** The system properties that say how to reach other hosts. The process takes over those of the node. */
    private static final String NETWORK_PROPERTY = "(javax?\\.net|jdk\\.net|https?)\\..*";

    public void writeTo(OutputStream input) throws IOException {
        DataOutputStream out = new DataOutputStream(input);
        access.writeTo(out);
        out.writeUTF(destination);
        out.writeUTF(allowedParent);
        out.writeLong(fullInterval.toSeconds());
        out.writeLong(retention.toSeconds());
        for (String name : System.getProperties().stringPropertyNames()) {
            if (name.matches(NETWORK_PROPERTY)) {
                out.writeUTF(name);
                out.writeUTF(System.getProperty(name, ""));
            }
        }
        out.writeUTF("");
        out.flush();
    }

    /** Reads a job, and sets the system properties that come with it. */
    public static BackupJob readFrom(InputStream input) throws IOException {
        DataInputStream in = new DataInputStream(input);
        BackupJob job = new BackupJob(
                NodeAccess.readFrom(in),
                in.readUTF(),
                in.readUTF(),
                Duration.ofSeconds(in.readLong()),
                Duration.ofSeconds(in.readLong()));
        for (String name = in.readUTF(); !name.isEmpty(); name = in.readUTF()) {
            System.setProperty(name, in.readUTF());
        }
        return job;
    }

    @Override
    public String toString() {
        return "a backup to " + destination;
    }
}
