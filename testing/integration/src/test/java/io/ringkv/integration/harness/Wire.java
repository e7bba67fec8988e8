package io.ringkv.integration.harness;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Incoming;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.RequestEncoder;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import javax.net.SocketFactory;

/** A raw text protocol connection. It sends arbitrary bytes, and returns replies either decoded or as bytes. */
public final class Wire implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;

    private final Socket socket;
    private final ReplyDecoder decoder =
            new ReplyDecoder(Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING));
    private final ByteBuf received = Unpooled.buffer();
    private final byte[] chunk = new byte[CHUNK_BYTES];

    private Wire(Socket socket) {
        this.socket = socket;
    }

    public static Wire open(int port, Duration timeout) throws IOException {
        return open("127.0.0.1", port, timeout);
    }

    public static Wire open(String host, int port, Duration timeout) throws IOException {
        return open(SocketFactory.getDefault(), host, port, timeout);
    }

    public static Wire open(SocketFactory sockets, String host, int port, Duration timeout)
            throws IOException {
        Socket socket = sockets.createSocket();
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) timeout.toMillis());
            socket.connect(new InetSocketAddress(host, port), (int) timeout.toMillis());
            return new Wire(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    public static Wire open(int port) throws IOException {
        return open(port, Duration.ofSeconds(15));
    }

    public Wire send(String text) throws IOException {
        return send(text.getBytes(StandardCharsets.UTF_8));
    }

    public Wire send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
        return this;
    }

    public Wire send(Request request) throws IOException {
        ByteBuf out = Unpooled.buffer();
        RequestEncoder.encode(request, out);
        byte[] bytes = new byte[out.readableBytes()];
        out.readBytes(bytes);
        return send(bytes);
    }

    public Reply call(Request request) throws IOException {
        return send(request).reply();
    }

    /** Sends one line, to which it adds the line ending, and returns the reply. */
    public Reply call(String line) throws IOException {
        return send(line + "\n").reply();
    }

    public Reply reply() throws IOException {
        try {
            Incoming next = decoder.next(received);
            while (!(next instanceof Reply)) {
                if (next == null) {
                    readMore();
                }
                next = decoder.next(received);
            }
            return (Reply) next;
        } catch (ProtocolException e) {
            throw new IOException(e);
        }
    }

    private void readMore() throws IOException {
        int count = socket.getInputStream().read(chunk);
        if (count < 0) {
            throw new EOFException("closed by the other side");
        }
        received.discardReadBytes().writeBytes(chunk, 0, count);
    }

    public Wire finishSending() throws IOException {
        socket.shutdownOutput();
        return this;
    }

    /** Reads everything until the connection is closed or reset. */
    public String readToEnd() throws IOException {
        try {
            while (true) {
                readMore();
            }
        } catch (EOFException | java.net.SocketException e) {
            return received.readCharSequence(received.readableBytes(), StandardCharsets.UTF_8)
                    .toString();
        }
    }

    /** Returns a counter of {@code STATS}. */
    public long counter(String name) throws IOException {
        return call("STATS").items().stream()
                .filter(item -> item.word(0).equals(name))
                .map(item -> Long.parseLong(item.word(1)))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** Returns the file that servers without {@code --secret-file} use. */
    public static Path sharedSecret() {
        return Path.of(System.getenv("XDG_STATE_HOME"), "ringkv", "secret");
    }

    /** Introduces this connection as that of a server, with the secret that the servers of the tests have generated. */
    public Reply helloAs(String role) throws IOException {
        String secret = Files.readString(sharedSecret());
        return call("HELLO --client=ringkv/" + Formats.CURRENT + " --role=" + role + " --token="
                + secret.strip() + " 1");
    }
}
