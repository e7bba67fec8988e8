package io.ringkv.integration.faults;

import io.ringkv.integration.harness.RealServer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Connections that request much more data than they read. They read a little in turn, or nothing at all. */
final class SlowReaders implements AutoCloseable {
    private static final int REQUESTS = 200;
    private static final int CONNECT_WITHIN_MS = 5_000;

    private final List<Socket> sockets = new ArrayList<>();
    private final byte[] smallBuffer = new byte[16 << 10];
    private long bytesRead;

    /** @param key a key with a large value */
    SlowReaders(List<RealServer> nodes, int connectionsPerNode, String key) throws IOException {
        byte[] requests = ("GET " + key + "\n").repeat(REQUESTS).getBytes(StandardCharsets.UTF_8);
        for (RealServer node : nodes) {
            for (int i = 0; i < connectionsPerNode; i++) {
                Socket socket = new Socket();
                sockets.add(socket);
                socket.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_WITHIN_MS);
                socket.getOutputStream().write(requests);
            }
        }
    }

    /** Reads a little from each connection that the server has not closed for being too slow. */
    void readALittleOfEach() {
        for (Socket socket : sockets) {
            try {
                if (socket.getInputStream().available() > 0) {
                    bytesRead += Math.max(0, socket.getInputStream().read(smallBuffer));
                }
            } catch (IOException e) {
                // The server closed this connection.
            }
        }
    }

    long bytesRead() {
        return bytesRead;
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
