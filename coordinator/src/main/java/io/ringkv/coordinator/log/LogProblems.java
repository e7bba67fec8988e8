package io.ringkv.coordinator.log;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;

/** Turns failed starts of Ratis into readable errors. Ratis itself reports none, or exits the whole process. */
final class LogProblems {

    private LogProblems() {}

    static void requireFreePort(RatisLogConfig config) throws IOException {
        int port = config.self().logPort();
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(config.bindHost(), port));
        } catch (IOException e) {
            throw new IOException(
                    "the metadata log cannot listen on " + config.bindHost() + ":" + port
                            + ": another process listens there, or this user may not bind it ("
                            + e.getMessage() + "); stop it, or choose another --log-port",
                    e);
        }
    }

    /** Uses the message of the root cause, which has the actual reason. */
    static IOException unreadable(Path dataDir, Throwable failure) {
        Throwable reason = failure;
        while (reason.getCause() != null) {
            reason = reason.getCause();
        }
        return new IOException(
                "the metadata log in " + dataDir + " cannot be opened, and was left as it is: "
                        + reason.getMessage() + ". If its files are damaged, move " + dataDir
                        + " away and start this coordinator again: it rejoins the others; a"
                        + " single coordinator needs --rebuild, which takes the metadata from the nodes",
                failure);
    }

    static IOException tooLarge(byte[] entry) {
        return new IOException("the cluster's metadata has " + entry.length
                + " bytes, more than the " + RatisSettings.ENTRY_BYTES_MAX
                + " that one entry may have; nothing was written");
    }
}
