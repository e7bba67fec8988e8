package io.ringkv.integration.faults;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A client process that holds many connections to one server, and sends a request on each in turn until its stdin
 * closes.
 */
final class ManyConnections {
    /** The labels of the progress lines: connections opened, and replies received. */
    static final String CONNECTED = "connected";

    static final String ANSWERED = "answered";

    private static final int TIMEOUT_MS = 60_000;
    private static final int BATCHES = 10;
    private static final byte[] REQUEST = "EXISTS nothing\n".getBytes(StandardCharsets.UTF_8);

    private final List<Socket> sockets = new ArrayList<>();
    private long answered;

    private ManyConnections() {}

    /** @param arguments host, port, number of connections */
    public static void main(String[] arguments) throws IOException {
        EndOfInput end = new EndOfInput();
        ManyConnections many = new ManyConnections();
        int count = Integer.parseInt(arguments[2]);
        many.open(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])), count);
        System.out.println(CONNECTED + " " + count);
        while (!end.reached()) {
            many.requestOnAll();
            System.out.println(ANSWERED + " " + many.answered);
        }
    }

    private void open(InetSocketAddress server, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = new Socket();
            sockets.add(socket);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.connect(server, TIMEOUT_MS);
        }
    }

    /** Sends on a whole batch of connections at once, and then waits for their replies. */
    private void requestOnAll() throws IOException {
        int batchSize = Math.max(1, sockets.size() / BATCHES);
        for (int from = 0; from < sockets.size(); from += batchSize) {
            List<Socket> batch = sockets.subList(from, Math.min(from + batchSize, sockets.size()));
            for (Socket socket : batch) {
                socket.getOutputStream().write(REQUEST);
            }
            for (Socket socket : batch) {
                String line = line(socket);
                if (!line.equals("NOT_FOUND")) {
                    throw new IOException("unexpected reply: " + line);
                }
                answered++;
            }
        }
    }

    private static String line(Socket socket) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = socket.getInputStream().read();
                next >= 0 && next != '\n';
                next = socket.getInputStream().read()) {
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
