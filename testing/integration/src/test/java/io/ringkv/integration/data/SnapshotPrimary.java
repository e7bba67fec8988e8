package io.ringkv.integration.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Stands in for an idle Redis with the search module. A replica gets a file, and a RingKV with the same data serves all other clients. */
final class SnapshotPrimary implements AutoCloseable {
    private interface Work {
        void run() throws IOException;
    }

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final byte[] snapshot;
    private final int port;

    SnapshotPrimary(byte[] snapshot, int port) throws IOException {
        this.snapshot = snapshot;
        this.port = port;
        start(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                start(() -> serve(client));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private static void start(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // One side has ended the connection, which kv reports if it is too early.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void serve(Socket client) throws IOException {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            InputStream in = client.getInputStream();
            OutputStream out = client.getOutputStream();
            byte[] start = in.readNBytes("*5\r\n$8\r\nREPL".length());
            if (new String(start, ISO_8859_1).endsWith("REPL")) {
                String replies = "+OK\r\n+OK\r\n+FULLRESYNC " + "0".repeat(40) + " 1\r\n$"
                        + snapshot.length + "\r\n";
                out.write(replies.getBytes(ISO_8859_1));
                out.write(snapshot);
                in.transferTo(OutputStream.nullOutputStream());
            } else {
                start(() -> server.getInputStream().transferTo(out));
                server.getOutputStream().write(start);
                in.transferTo(server.getOutputStream());
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
