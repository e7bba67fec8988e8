package io.ringkv.client.core;

import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

/** A server's address, as programs pass it to the client. Its text is {@code host:port}, with an IPv6 host in brackets. */
public record HostAndPort(String host, int port) implements Comparable<HostAndPort> {
    /** Throws IllegalArgumentException if the host is empty, or the port is not from 1 to 65535. */
    public HostAndPort {
        Address.parse(new Address(host, port).toString());
    }

    /**
     * Parses an address. A scheme, as in {@code http://host:port/}, is ignored.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static HostAndPort parse(String text) {
        Address address = Address.parse(text);
        return new HostAndPort(address.host(), address.port());
    }

    /** Like {@link #parse}, but returns null if the text is absent or malformed. */
    public static @Nullable HostAndPort orNull(@Nullable String text) {
        return text == null || Address.orNull(text) == null ? null : parse(text);
    }

    @Override
    public int compareTo(HostAndPort other) {
        return new Address(host, port).compareTo(new Address(other.host, other.port));
    }

    @Override
    public String toString() {
        return new Address(host, port).toString();
    }
}
