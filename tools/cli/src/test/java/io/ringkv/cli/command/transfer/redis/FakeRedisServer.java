package io.ringkv.cli.command.transfer.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;

/** A fake Redis with only the commands that a load uses. Bytes are stored as ISO 8859-1 characters. */
final class FakeRedisServer implements AutoCloseable {
    private static final int PAGE_KEYS = 3;

    final Map<String, String> strings = new ConcurrentSkipListMap<>();
    final Map<String, Long> expiries = new ConcurrentHashMap<>();
    final Map<String, String> otherTypes = new ConcurrentSkipListMap<>();
    final Queue<String> received = new ConcurrentLinkedQueue<>();
    /** Replies that override the normal ones, by command. */
    final Map<String, String> replies = new ConcurrentHashMap<>();

    String password = "";
    String info = "cluster_enabled:0";
    /** Runs before each request is executed, and may change the data. */
    RequestHook before = words -> {};

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    /** A hook that sees each request; an exception closes the connection. */
    interface RequestHook {
        void onRequest(List<String> words) throws IOException;
    }

    FakeRedisServer() throws IOException {
        Thread thread = new Thread(this::accept, "small-redis");
        thread.setDaemon(true);
        thread.start();
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                try {
                    serve(socket);
                } finally {
                    // Closing with unread requests would reset the connection, and drop replies.
                    socket.shutdownOutput();
                    socket.getInputStream().transferTo(OutputStream.nullOutputStream());
                }
            } catch (IOException e) {
                // The client has closed its connection, or the test is over.
            }
        }
    }

    private void serve(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        OutputStream out = socket.getOutputStream();
        boolean authenticated = password.isEmpty();
        while (true) {
            List<String> words = words(in);
            before.onRequest(words);
            received.add(String.join(" ", words));
            if (words.get(0).equals("AUTH")) {
                authenticated = words.get(words.size() - 1).equals(password);
                out.write((authenticated ? "+OK\r\n" : "-WRONGPASS invalid\r\n")
                        .getBytes(ISO_8859_1));
            } else {
                String reply =
                        authenticated ? reply(words) : "-NOAUTH Authentication required.\r\n";
                out.write(reply.getBytes(ISO_8859_1));
            }
        }
    }

    private static List<String> words(DataInputStream in) throws IOException {
        List<String> words = new ArrayList<>();
        for (int left = number(in); left > 0; left--) {
            byte[] word = new byte[number(in)];
            in.readFully(word);
            in.skipNBytes(2);
            words.add(new String(word, ISO_8859_1));
        }
        return words;
    }

    /** Reads a RESP length line, such as {@code *3} or {@code $12}. */
    private static int number(DataInputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        byte next = in.readByte();
        while (next != '\n') {
            line.append((char) next);
            next = in.readByte();
        }
        return Integer.parseInt(line.substring(1).strip());
    }

    private String reply(List<String> words) {
        String override = replies.get(words.get(0));
        if (override != null) {
            return override;
        }
        String key = words.size() < 2 ? "" : words.get(1);
        String value = strings.get(key);
        boolean wrongType = otherTypes.containsKey(key);
        return switch (words.get(0)) {
            case "INFO" -> bulk(info);
            case "SELECT" -> "+OK\r\n";
            case "SCAN" -> page(Integer.parseInt(key));
            case "TYPE" ->
                "+" + (value != null ? "string" : otherTypes.getOrDefault(key, "none")) + "\r\n";
            case "STRLEN" ->
                wrongType ? "-WRONGTYPE\r\n" : ":" + (value == null ? 0 : value.length()) + "\r\n";
            case "GET" -> wrongType ? "-WRONGTYPE\r\n" : bulk(value);
            case "PTTL" -> ":" + (value == null ? -2 : ttlMs(key)) + "\r\n";
            default -> "-ERR unknown command\r\n";
        };
    }

    private long ttlMs(String key) {
        Long expiry = expiries.get(key);
        return expiry == null ? -1 : expiry - System.currentTimeMillis();
    }

    private String page(int cursor) {
        List<String> all = new ArrayList<>(strings.keySet());
        all.addAll(otherTypes.keySet());
        int end = Math.min(all.size(), cursor + PAGE_KEYS);
        StringBuilder page = new StringBuilder("*2\r\n");
        page.append(bulk(end == all.size() ? "0" : Integer.toString(end)));
        page.append("*").append(end - cursor).append("\r\n");
        all.subList(cursor, end).forEach(key -> page.append(bulk(key)));
        return page.toString();
    }

    private static String bulk(@Nullable String text) {
        return text == null ? "$-1\r\n" : "$" + text.length() + "\r\n" + text + "\r\n";
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
