package io.ringkv.runtime;

import io.ringkv.model.access.AnonymousAccess;
import io.ringkv.runtime.tls.ServerTls;
import io.ringkv.transport.Sockets;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;

/**
 * What a listening socket offers, and to whom.
 *
 * @param hostOption the option that chooses its address, for error messages
 * @param anonymous null for the rule of the server
 * @param tls null for the TLS setup of the server's other ports
 * @param socketFile null unless it is a Unix socket
 */
public record ClientPort(
        PortKind kind,
        String hostOption,
        String portOption,
        @Nullable AnonymousAccess anonymous,
        @Nullable ServerTls tls,
        @Nullable Path socketFile) {
    public static ClientPort of(PortKind kind, @Nullable AnonymousAccess anonymous) {
        return new ClientPort(kind, "--host", kind.option(), anonymous, null, null);
    }

    /** Formats an end of a connection. Like Redis, it shows the path and port 0 for both ends of a Unix socket. */
    String textOf(SocketAddress address) {
        return socketFile == null ? Sockets.text(address) : socketFile + ":0";
    }

    boolean isLocal(SocketAddress client) {
        return socketFile != null
                || client instanceof InetSocketAddress from
                        && from.getAddress().isLoopbackAddress();
    }
}
