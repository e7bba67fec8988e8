package io.ringkv.cli.quickstart;

import io.ringkv.model.cluster.Port;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;

/** Free ports of this machine, in ascending order. Each port is returned once. */
final class Ports {
    private static final int CONNECT_MILLIS = 200;

    private final int from;
    private int next;

    Ports(int from) {
        this.from = from;
        this.next = from;
    }

    /** Returns a free port for which the ports at these offsets are free as well. */
    int next(int... offsets) throws IOException {
        while (next <= Port.MAX) {
            int port = next++;
            if (isFree(port) && Arrays.stream(offsets).allMatch(offset -> isFree(port + offset))) {
                return port;
            }
        }
        throw new IOException(
                "there are not enough free ports from " + from + " on; choose another --base-port");
    }

    /**
     * Whether a program accepts connections on this port. On macOS, a server could bind 127.0.0.1 beside one that
     * listens on all addresses, and would steal its local clients.
     */
    static boolean acceptsConnections(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static boolean isFree(int port) {
        if (port > Port.MAX) {
            return false;
        }
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
