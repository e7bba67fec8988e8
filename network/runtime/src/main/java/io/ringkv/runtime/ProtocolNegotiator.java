package io.ringkv.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.Login;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.ClientCodec;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.RespCodec;
import io.ringkv.redis.TextCodec;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.session.ClientState;
import io.ringkv.runtime.stats.ClientCounts;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * Detects a client's protocol, text protocol or RESP, from the first byte of its connection, and holds the matching
 * codec.
 */
final class ProtocolNegotiator {
    /** Below the transport's logger, so that one log level covers all events of connections. */
    private static final Logger LOG =
            LoggerFactory.getLogger("io.ringkv.transport.ProtocolNegotiator");

    private static final String CLIENT_TLS_ERROR =
            "TLS is required here, so connect with it (--tls); if you have sent a password,"
                    + " change it, because it went over the network unencrypted";

    private static final String SERVER_TLS_ERROR =
            "this cluster requires TLS between servers, which make their certificates from the"
                    + " cluster secret; give all processes the same --secret-file";

    private final Function<Boolean, ClientState> newClient;
    private final Login login;
    private final Limits clientLimits;
    private final InputBudget.Share inputShare;
    private final ClientCounts counts;
    private ClientState client;
    private ClientCodec codec;
    private boolean isCounted = true;
    private boolean isDetected;
    private boolean lacksTls;

    /** @param newClient returns the connection's state, in cluster mode or not */
    ProtocolNegotiator(
            Function<Boolean, ClientState> newClient,
            Login login,
            Limits clientLimits,
            InputBudget.Share inputShare,
            ClientCounts counts) {
        this.newClient = newClient;
        this.client = newClient.apply(false);
        this.login = login;
        this.clientLimits = clientLimits;
        this.inputShare = inputShare;
        this.counts = counts;
        this.codec = new TextCodec(
                client, login, clientLimits, inputShare::tryHold, System::currentTimeMillis);
        counts.connected();
    }

    ClientState client() {
        return client;
    }

    ClientCodec codec() {
        return codec;
    }

    /** Encodes a reply. Returns false if the codec failed, which spoils the state of this connection and of no other. */
    boolean tryWrite(Reply reply, ByteBuf out) {
        try {
            int before = out.writerIndex();
            codec.write(reply, out);
            countTraffic(0, out.writerIndex() - before);
            return true;
        } catch (RuntimeException e) {
            LOG.error("cannot encode a reply for client {}", client.id(), e);
            return false;
        }
    }

    void write(Message message, ByteBuf out) {
        int before = out.writerIndex();
        codec.write(message, out);
        countTraffic(0, out.writerIndex() - before);
    }

    private void countTraffic(long received, long sent) {
        if (isCounted) {
            client.countTraffic(received, sent);
            counts.countTraffic(received, sent);
        }
    }

    boolean isResp() {
        return codec instanceof RespCodec;
    }

    /** Uses RESP, without further detection. */
    void useResp(PortKind port) {
        isDetected = true;
        client = newClient.apply(port == PortKind.REDIS_CLUSTER);
        if (port == PortKind.SENTINEL) {
            client.useSentinel();
        }
        if (port == PortKind.REDIS_WITHOUT_CLUSTER || port == PortKind.REPLICA) {
            client.hideCluster();
        }
        if (port == PortKind.REPLICA) {
            client.useReplicaRole();
        }
        codec = new RespCodec(
                client, login, clientLimits, inputShare::tryHold, System::currentTimeMillis);
    }

    /** Switches to the codec for connections between servers. */
    void useServerCodec(Limits limits) {
        codec = new TextCodec(
                new ClientState(0, "", false),
                Login.ofServer(),
                limits,
                any -> true,
                System::currentTimeMillis);
        isCounted = false;
        counts.wasServer();
    }

    /** Stops counting the client, whose connection has closed. */
    void release() {
        if (isCounted) {
            isCounted = false;
            counts.disconnected();
        }
    }

    /** Rejects all input, with an error in the client's protocol, because the connection does not use TLS. */
    void refusePlaintext() {
        lacksTls = true;
    }

    /** Decodes the next request. Empty lines before the first request are ignored when detecting the protocol. */
    @Nullable
    Inbound next(ByteBuf bytes) {
        while (!isDetected && bytes.isReadable()) {
            byte first = bytes.getByte(bytes.readerIndex());
            if (first == '\r' || first == '\n') {
                bytes.skipBytes(1);
            } else {
                isDetected = true;
                if (RespCodec.startsWith(first)) {
                    useResp(PortKind.MAIN);
                }
            }
        }
        if (lacksTls && isDetected) {
            String text = !isResp() && isServer(bytes) ? SERVER_TLS_ERROR : CLIENT_TLS_ERROR;
            codec.close();
            return tlsRequired(text, isResp());
        }
        int unread = bytes.readableBytes();
        Inbound found = decode(bytes);
        countTraffic(unread - bytes.readableBytes(), 0);
        // The command that has ended a run may be waiting behind it.
        if (found instanceof DataRequest request && request.isOrdered()) {
            counts.addCommands(request.commandCount());
        } else if (found != null && isCounted && codec.isBetweenCommands()) {
            counts.addCommands(1);
        }
        return found;
    }

    /** A codec shares no state with other connections, so a bug in it need not stop the server. */
    private @Nullable Inbound decode(ByteBuf bytes) {
        try {
            return codec.next(bytes);
        } catch (RuntimeException bug) {
            LOG.error(
                    "cannot decode a request, so its connection is closed; please report this",
                    bug);
            codec.close();
            return Refusal.raw(new byte[0], true);
        }
    }

    /** Whether the first request is the HELLO of another server. */
    private boolean isServer(ByteBuf bytes) {
        return codec.next(bytes) instanceof Request request && Admission.isServerHello(request);
    }

    private static Refusal tlsRequired(String text, boolean isResp) {
        ByteBuf encoded = Unpooled.buffer();
        ReplyEncoder.encode(Reply.error(ErrorCode.TLS_REQUIRED, text), encoded);
        return Refusal.raw(
                isResp
                        ? ("-ERR " + text + "\r\n").getBytes(StandardCharsets.US_ASCII)
                        : ByteBufUtil.getBytes(encoded),
                true);
    }
}
