package io.ringkv.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Allocates server ports from a range that this JVM claims by listening on the range's first port. The ranges lie below
 * the ephemeral ports, so a stopped server finds its port free again.
 */
public final class TestPorts {
    /** With this start, the allocated ports avoid 15,000 to 15,500, which the examples in the docs use. */
    private static final int FIRST = 12_400;

    /** A node also uses the port 10,000 above its own, which must not be in another range. */
    private static final int END = FIRST + 10_000;

    /** The rest of a range is for the metadata logs of the quickstart, up to 1,100 above a server's port. */
    private static final int USABLE_PORTS_PER_RANGE = 400;

    private static final int RANGE = 1_600;
    private static final ServerSocket CLAIM = claim();

    private static int next;

    private TestPorts() {}

    private static ServerSocket claim() {
        IOException last = null;
        for (int first = FIRST; first + RANGE <= END; first += RANGE) {
            try {
                return listen(first);
            } catch (IOException taken) {
                last = taken;
            }
        }
        throw new IllegalStateException("too many tests run on this machine at once", last);
    }

    public static synchronized int next() {
        IOException last = null;
        for (int tries = 0; tries < USABLE_PORTS_PER_RANGE; tries++) {
            int port = CLAIM.getLocalPort() + 1 + next++ % USABLE_PORTS_PER_RANGE;
            try (ServerSocket free = listen(port)) {
                return port;
            } catch (IOException taken) {
                last = taken;
            }
        }
        throw new IllegalStateException("all ports of the tests are in use", last);
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
