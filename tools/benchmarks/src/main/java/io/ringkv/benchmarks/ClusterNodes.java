package io.ringkv.benchmarks;

import io.ringkv.client.bench.NumberedKeys;
import io.ringkv.client.bench.Workload;
import io.ringkv.hashing.Slots;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Fetches the slot map with {@code CLUSTER NODES}, which both RingKV and Redis support. */
final class ClusterNodes {
    private static final int ADDRESS_COLUMN = 1;
    private static final int FIRST_RANGE_COLUMN = 8;

    private ClusterNodes() {}

    /** Groups the keys by the address of their primary. */
    static Map<String, NumberedKeys> byPrimary(InetSocketAddress server, NumberedKeys keys)
            throws IOException {
        String[] primaries = new String[Slots.COUNT];
        for (String line : fetch(server).split("\n", -1)) {
            String[] words = line.split(" ", -1);
            for (int i = FIRST_RANGE_COLUMN; i < words.length; i++) {
                String[] ends = words[i].split("-", -1);
                int last = Integer.parseInt(ends[ends.length - 1]);
                for (int slot = Integer.parseInt(ends[0]); slot <= last; slot++) {
                    primaries[slot] = words[ADDRESS_COLUMN].split("@", -1)[0];
                }
            }
        }
        return keys.groupBy(key -> primaries[Slots.of(key)]);
    }

    private static String fetch(InetSocketAddress server) throws IOException {
        try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
            socket.getOutputStream()
                    .write(Workload.ascii("*2\r\n$7\r\nCLUSTER\r\n$5\r\nNODES\r\n"));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            StringBuilder header = new StringBuilder();
            for (int b = in.read(); b != '\n' && b >= 0; b = in.read()) {
                header.append((char) b);
            }
            if (header.charAt(0) != '$') {
                throw new IOException("no list of nodes: " + header);
            }
            byte[] nodes = new byte[Integer.parseInt(header.substring(1).trim())];
            in.readFully(nodes);
            return new String(nodes, StandardCharsets.US_ASCII);
        }
    }
}
