package io.ringkv.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Orders the addresses of a host name for one connection attempt. An unresponsive address can use up the whole connect
 * timeout, so the next attempt starts with another one. Not thread-safe.
 */
public final class AddressOrder {
    private static final int FAILED_MAX = 256;

    /** The addresses whose last attempt has not succeeded, the latest attempt last. */
    private final List<InetSocketAddress> failed = new ArrayList<>();

    /** Resolves the name, which may block. Returns no address for an unknown name. */
    public static List<InetAddress> lookUp(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    /** Keeps the resolver's order, except that addresses that failed come last. */
    public Deque<InetSocketAddress> of(List<InetAddress> addresses, int port) {
        List<InetSocketAddress> all = new ArrayList<>();
        for (InetAddress address : addresses) {
            all.add(new InetSocketAddress(address, port));
        }
        if (!failed.isEmpty()) {
            all.sort(Comparator.comparingInt(failed::indexOf));
        }
        return new ArrayDeque<>(all);
    }

    /** Counts the attempt as failed until {@link #connected}, because the caller may abandon it. */
    public void connecting(InetSocketAddress address) {
        failed.remove(address);
        failed.add(address);
        if (failed.size() > FAILED_MAX) {
            failed.remove(0);
        }
    }

    public void connected(InetSocketAddress address) {
        failed.remove(address);
    }
}
