package io.ringkv.protocol.view;

import org.jspecify.annotations.Nullable;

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

    /** Parses an address from a server's reply. Returns null if it is absent or malformed. */
    public static @Nullable Address orNull(@Nullable String text) {
        try {
            return text == null ? null : parse(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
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

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
