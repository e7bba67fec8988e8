package io.ringkv.coordinator.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.coordinator.core.connection.CoordinatorHello;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Incoming;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.RequestEncoder;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.process.Lookups;
import io.ringkv.runtime.tls.ServerTls;

import java.io.IOException;
import java.net.Socket;

import javax.net.ssl.SSLException;

/**
 * A blocking connection to another coordinator, for use during startup. Its HELLO has the cluster's secret and the
 * directory's cluster.
 */
final class CoordinatorClient implements AutoCloseable {
    private static final int CONNECT_MILLIS = 500;
    private static final int REPLY_TIMEOUT_MILLIS = 6_000;

    private final Socket socket;
    private final ReplyDecoder replies =
            new ReplyDecoder(Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING));
    private final ByteBuf received = Unpooled.buffer();
    private final Reply helloReply;

    private CoordinatorClient(Socket socket, Request hello, ServerTls tls) throws IOException {
        this.socket = socket;
        this.helloReply = handshake(hello, tls);
    }

    private Reply handshake(Request hello, ServerTls tls) throws IOException {
        try {
            return call(hello);
        } catch (SSLException e) {
            Reply refusal = tls.outgoing().refusal(e);
            if (refusal == null) {
                throw e;
            }
            return refusal;
        }
    }

    /** The credentials with which this coordinator connects to the others. */
    record Access(String secret, ServerTls tls) {
        /** @param cluster empty while this coordinator belongs to none */
        CoordinatorClient connect(Coordinator to, String cluster) throws IOException {
            return connect(to, CoordinatorHello.with(secret, cluster).build());
        }

        /** Notifies another coordinator that this one waits to be added. */
        void reportWaiting(Coordinator to, LogMember self) throws IOException {
            connect(to, CoordinatorHello.waiting(secret, self)).close();
        }

        private CoordinatorClient connect(Coordinator to, Request hello) throws IOException {
            CoordinatorClient opened = open(to, hello);
            if (opened.helloReply.isError(ErrorCode.TLS_REQUIRED)
                    && tls.outgoing().refusedPlain(to.host(), to.port())) {
                opened.close();
                return open(to, hello);
            }
            return opened;
        }

        private CoordinatorClient open(Coordinator to, Request hello) throws IOException {
            Socket socket = Lookups.connect(new Address(to.host(), to.port()), CONNECT_MILLIS);
            try {
                socket.setSoTimeout(REPLY_TIMEOUT_MILLIS);
                return new CoordinatorClient(tls.wrap(socket, to.host(), to.port()), hello, tls);
            } catch (IOException | RuntimeException e) {
                socket.close();
                throw e;
            }
        }

        @Override
        public String toString() {
            return "access";
        }
    }

    /** Returns the reply to HELLO, which may be an error. */
    Reply helloReply() {
        return helloReply;
    }

    Reply call(Request request) throws IOException {
        ByteBuf sent = Unpooled.buffer();
        RequestEncoder.encode(request, sent);
        sent.readBytes(socket.getOutputStream(), sent.readableBytes());
        socket.getOutputStream().flush();
        byte[] buffer = new byte[4096];
        try {
            Incoming reply = replies.next(received);
            while (!(reply instanceof Reply)) {
                int read = socket.getInputStream().read(buffer);
                if (read < 0) {
                    throw new IOException("it closed the connection");
                }
                received.writeBytes(buffer, 0, read);
                reply = replies.next(received);
            }
            return (Reply) reply;
        } catch (ProtocolException e) {
            throw new IOException("it does not speak this protocol", e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
