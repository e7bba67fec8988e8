package io.ringkv.integration.faults;

import io.ringkv.integration.harness.RealServer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** A proxy between clients and a node that sometimes drops a reply and closes the connection. */
final class CuttingProxy implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;

    private final RealServer node;
    private final int percent;
    private final ServerSocket listener;
    private final AtomicInteger cuts = new AtomicInteger();

    CuttingProxy(RealServer node, int percent) throws IOException {
        this.node = node;
        this.percent = percent;
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        daemon(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    int cuts() {
        return cuts.get();
    }

    private static void daemon(Runnable work) {
        Thread thread = new Thread(work, "proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(node.host(), node.port());
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                Random random = new Random(client.getPort());
                daemon(() -> relay(client, server, () -> false));
                daemon(() -> relay(server, client, () -> random.nextInt(100) < percent));
            }
        } catch (IOException e) {
            // The listener was closed.
        }
    }

    private interface CutDecision {
        boolean cut();
    }

    private void relay(Socket from, Socket to, CutDecision decision) {
        byte[] chunk = new byte[CHUNK_BYTES];
        try (from;
                to) {
            for (int count = from.getInputStream().read(chunk);
                    count >= 0;
                    count = from.getInputStream().read(chunk)) {
                if (decision.cut()) {
                    cuts.incrementAndGet();
                    return;
                }
                to.getOutputStream().write(chunk, 0, count);
            }
        } catch (IOException e) {
            // One side has closed, so both sockets are closed.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
