package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Tool;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Forwards each HTTP request on a connection of its own, or fails it in one of the ways in which S3 does. */
final class UnreliableHttpProxy implements AutoCloseable {
    enum Fault {
        NONE,
        /** 503 SlowDown. */
        THROTTLE,
        /** The connection is closed before the request is forwarded. */
        LOSE_REQUEST,
        /** The connection is closed after the request has been executed. */
        LOSE_REPLY,
        /** The connection is closed in the middle of the reply. */
        CUT_REPLY,
        /** 200 OK, with an error as its body. */
        LATE_ERROR,
        /** 403 AccessDenied. */
        DENY
    }

    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *([0-9]+)");

    private final ServerSocket listener =
            new ServerSocket(Tool.freePort(), 50, InetAddress.getLoopbackAddress());
    private final int target;
    private final Function<String, Fault> faults;
    private final Future<?> serving;

    /** @param faults decides by the request line */
    UnreliableHttpProxy(int target, Function<String, Fault> faults) throws IOException {
        this.target = target;
        this.faults = faults;
        serving = CompletableFuture.runAsync(this::serve, work -> new Thread(work).start());
    }

    int port() {
        return listener.getLocalPort();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                exchange(
                        new BufferedInputStream(client.getInputStream()), client.getOutputStream());
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private void exchange(InputStream in, OutputStream out) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                return;
            }
            head.append((char) next);
        }
        if (head.indexOf("100-continue") >= 0) {
            out.write(ascii("HTTP/1.1 100 Continue\r\n\r\n"));
        }
        Matcher length = LENGTH.matcher(head);
        byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
        switch (faults.apply(head.substring(0, head.indexOf("\r\n")))) {
            case NONE -> out.write(forward(head, body));
            case THROTTLE -> out.write(error(503, "SlowDown"));
            case LATE_ERROR -> out.write(error(200, "InternalError"));
            case DENY -> out.write(error(403, "AccessDenied"));
            case LOSE_REPLY -> forward(head, body);
            case CUT_REPLY -> {
                byte[] reply = forward(head, body);
                out.write(reply, 0, reply.length * 3 / 4);
            }
            case LOSE_REQUEST -> {}
        }
    }

    private byte[] forward(CharSequence head, byte[] body) throws IOException {
        try (Socket store = new Socket(InetAddress.getLoopbackAddress(), target)) {
            store.getOutputStream()
                    .write(ascii(head.toString()
                            .replaceAll("(?im)^(expect|connection):.*\r\n", "")
                            .replace("\r\n\r\n", "\r\nConnection: close\r\n\r\n")));
            store.getOutputStream().write(body);
            return store.getInputStream().readAllBytes();
        }
    }

    private static byte[] error(int status, String code) {
        String body = "<Error><Code>" + code + "</Code><Message>from the test</Message></Error>";
        return ascii("HTTP/1.1 " + status + " " + code + "\r\nConnection: close\r\nContent-Length: "
                + body.length() + "\r\n\r\n" + body);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        assertThat(serving).succeedsWithin(Tool.TIMEOUT);
    }
}
