package io.ringkv.integration.harness;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** A raw RESP connection. Replies are returned undecoded, as strings with one character per byte. */
public final class RespWire implements AutoCloseable {
    static final String CLOSED = "<closed>";
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Socket socket = new Socket();
    private final InputStream in;

    public RespWire(int port) throws IOException {
        this(port, TIMEOUT);
    }

    public RespWire(int port, Duration timeout) throws IOException {
        this("127.0.0.1", port, timeout);
    }

    public RespWire(String host, int port, Duration timeout) throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) timeout.toMillis());
            socket.connect(new InetSocketAddress(host, port), (int) timeout.toMillis());
            in = new BufferedInputStream(socket.getInputStream());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    public String call(String... words) throws IOException {
        return call(List.of(words));
    }

    public String call(List<String> words) throws IOException {
        send(command(words));
        return readReply();
    }

    public static String command(List<String> words) {
        StringBuilder text = new StringBuilder("*" + words.size() + "\r\n");
        words.forEach(word -> text.append('$')
                .append(word.length())
                .append("\r\n")
                .append(word)
                .append("\r\n"));
        return text.toString();
    }

    public RespWire send(String bytes) throws IOException {
        return send(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    public RespWire send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
        return this;
    }

    /** Reads everything until the server closes the connection. */
    public String readToEnd() throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try {
            in.transferTo(all);
        } catch (SocketException e) {
            // A reset also ends the input.
        }
        return all.toString(StandardCharsets.ISO_8859_1);
    }

    /** Discards replies up to this text, whose first character does not occur in it again. */
    public void skipThrough(String mark) throws IOException {
        byte[] buffer = new byte[1 << 16];
        int matched = 0;
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            for (int i = 0; i < read; i++) {
                matched = buffer[i] == mark.charAt(matched) ? matched + 1 : 0;
                if (matched == mark.length()) {
                    return;
                }
            }
        }
        throw new EOFException("closed by the other side");
    }

    public RespWire finishSending() throws IOException {
        socket.shutdownOutput();
        return this;
    }

    /** Reads the next complete reply. */
    public String readReply() throws IOException {
        StringBuilder all = new StringBuilder();
        for (long left = 1; left > 0; left--) {
            String line = line();
            all.append(line);
            char type = line.charAt(0);
            if ("$=*~%>".indexOf(type) >= 0) {
                int size = Integer.parseInt(line.substring(1, line.length() - 2));
                if (type == '$' || type == '=') {
                    all.append(size < 0 ? "" : latin1(in.readNBytes(size + 2)));
                } else {
                    left += Math.max(0, type == '%' ? 2L * size : size);
                }
            }
        }
        return all.toString();
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int last = 0;
        while (last != '\n') {
            last = in.read();
            if (last < 0) {
                throw new EOFException("closed by the other side after '" + line + "'");
            }
            line.write(last);
        }
        return line.toString(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
