package io.ringkv.client.core;

import org.jspecify.annotations.Nullable;

/** A server's address. Text form {@code host:port}, with an IPv6 host in brackets. */
public record HostAndPort(String host, int port) implements Comparable<HostAndPort> {
    /** Throws IllegalArgumentException if the host is empty, or the port is not from 1 to 65535. */
    public HostAndPort {
        if (host.isEmpty() || port < 1 || port > 65535) {
            throw new IllegalArgumentException("not an address: '" + host + ":" + port
                    + "'; write host:port, the port 1 to 65535");
        }
    }

    /**
     * Parses an address. A scheme, as in {@code http://host:port/}, is ignored.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static HostAndPort parse(String given) {
        String text = given.replaceFirst("^[A-Za-z][A-Za-z0-9+.-]*://([^/]*)/?$", "$1");
        int colon = text.lastIndexOf(':');
        if (colon <= 0) {
            throw new IllegalArgumentException("not an address: '" + text + "'; write host:port");
        }
        String host = text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        try {
            return new HostAndPort(
                    bracketed ? host.substring(1, host.length() - 1) : host,
                    Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "not an address: '" + text + "'; write host:port, the port 1 to 65535", e);
        }
    }

    /** Parses an address from a server's reply. Returns null if it is absent or malformed. */
    public static @Nullable HostAndPort orNull(@Nullable String text) {
        try {
            return text == null ? null : parse(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    @Override
    public int compareTo(HostAndPort other) {
        int byHost = host.compareTo(other.host);
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
