package io.ringkv.runtime.process;

import io.ringkv.protocol.view.KubernetesNames;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;

/** A host and a port, as {@code host:port}; an IPv6 literal is enclosed in brackets. */
public record Address(String host, int port) {
    public static final String LOOPBACK = "127.0.0.1";

    /** The default port of the first coordinator, which clients try if they are given no address. */
    public static final int FIRST_PORT = 5000;

    /** @throws IllegalArgumentException if the text is not an address */
    public static Address parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? "" : text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        if (bracketed) {
            host = host.substring(1, host.length() - 1);
        }
        if (host.isEmpty() || host.contains(" ") || !bracketed && host.contains(":")) {
            throw new IllegalArgumentException("'" + text + "' is not host:port");
        }
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            if (port >= 1 && port <= 65_535) {
                return new Address(host, port);
            }
        } catch (NumberFormatException e) {
            // The exception below also covers this case.
        }
        throw new IllegalArgumentException("'" + text + "' has no port from 1 to 65535");
    }

    /**
     * Whether the host stands for every address of the machine. A server can listen on it, but no client can connect to
     * it.
     */
    public static boolean isWildcard(String host) {
        return host.equals("0.0.0.0") || host.equals("::") || host.equals("*");
    }

    /** Whether only this machine can reach the host. */
    public static boolean isLoopback(String host) {
        return host.equals("localhost")
                || host.equals("::1")
                || host.matches("127(\\.[0-9]+){1,3}");
    }

    /** Whether both are the same text, or name the same machine and port. May block on a DNS lookup. */
    public boolean isSameAs(Address other) {
        if (KubernetesNames.isSameHost(host, other.host) || port != other.port) {
            return port == other.port;
        }
        try {
            return InetAddress.getByName(host).equals(InetAddress.getByName(other.host));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Opens a blocking socket to the first address of the host that accepts it within this time. */
    public Socket connect(int millisEach) throws IOException {
        IOException failure = new UnknownHostException(host);
        for (InetAddress address : InetAddress.getAllByName(host)) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(address, port), millisEach);
                return socket;
            } catch (IOException e) {
                socket.close();
                failure = e;
            }
        }
        throw failure;
    }
}
