package io.ringkv.runtime.process;

import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.KubernetesNames;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;

/** What may block on a DNS lookup of an {@link Address}. */
public final class Lookups {
    private Lookups() {}

    /** Whether both are the same text, or name the same machine and port. */
    public static boolean isSame(Address one, Address other) {
        if (KubernetesNames.isSameHost(one.host(), other.host()) || one.port() != other.port()) {
            return one.port() == other.port();
        }
        try {
            return InetAddress.getByName(one.host()).equals(InetAddress.getByName(other.host()));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Opens a blocking socket to the first address of the host that accepts it within this time. */
    public static Socket connect(Address to, int millisEach) throws IOException {
        IOException failure = new UnknownHostException(to.host());
        for (InetAddress address : InetAddress.getAllByName(to.host())) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(address, to.port()), millisEach);
                return socket;
            } catch (IOException e) {
                socket.close();
                failure = e;
            }
        }
        throw failure;
    }
}
