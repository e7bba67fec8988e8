package io.ringkv.protocol.view;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A host and a port, as {@code host:port}; an IPv6 literal is enclosed in brackets. */
public record Address(String host, int port) implements Comparable<Address> {
    /** In replies, an IPv6 literal may lack its brackets. It has at least two colons. */
    private static final Pattern TEXT = Pattern.compile(
            "(?:[A-Za-z][A-Za-z0-9+.-]*://)?(?:\\[([^\\s/]+)]|([^\\s:/]+|\\p{XDigit}*:\\p{XDigit}*:[\\w:.%-]*)):([0-9]{1,5})/?");

    public static final String LOOPBACK = "127.0.0.1";

    /** The default port of the first coordinator, which clients try if they are given no address. */
    public static final int FIRST_PORT = 5000;

    /**
     * Ignores a scheme, as in {@code http://host:port/}.
     *
     * @throws IllegalArgumentException if the text is not an address
     */
    public static Address parse(String text) {
        Matcher parts = TEXT.matcher(text);
        int port = parts.matches() ? Integer.parseInt(parts.group(3)) : 0;
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException(
                    "not an address: '" + text + "'; write host:port, the port 1 to 65535");
        }
        return new Address(Objects.requireNonNullElse(parts.group(1), parts.group(2)), port);
    }

    /** Like {@link #parse}, but requires the brackets, without which the end of an IPv6 literal could be taken for a port. */
    public static Address parseOption(String text) {
        Address address = parse(text);
        if (address.host.contains(":") && !text.contains("[")) {
            throw new IllegalArgumentException(
                    "not an address: '" + text + "'; write an IPv6 address as [host]:port");
        }
        return address;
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
    public int compareTo(Address other) {
        int byHost = host.compareTo(other.host);
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
