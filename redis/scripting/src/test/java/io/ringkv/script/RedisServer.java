package io.ringkv.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A redis-server that the test starts, and one connection to it. */
final class RedisServer implements AutoCloseable {
    private static final int SECONDS = 30;
    private static final int FIRST_PORT = 22_000;
    private static final int PORTS = 900;

    private final Process process;
    private final Socket socket;
    private final InputStream in;

    private RedisServer(Process process, Socket socket) throws IOException {
        this.process = process;
        this.socket = socket;
        in = new BufferedInputStream(socket.getInputStream());
    }

    static RedisServer start() throws IOException, InterruptedException {
        int port = freePort();
        Process process = new ProcessBuilder(
                        "redis-server",
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        Integer.toString(port),
                        "--save",
                        "")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        while (true) {
            try {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(SECONDS));
                return new RedisServer(process, socket);
            } catch (IOException e) {
                assertThat(process.isAlive() && System.nanoTime() < end)
                        .as("redis-server starts")
                        .isTrue();
                Thread.sleep(20);
            }
        }
    }

    /** Returns a port below the ephemeral range, so that it stays free until the server starts. */
    private static int freePort() {
        int port = FIRST_PORT + (int) (ProcessHandle.current().pid() % PORTS);
        while (true) {
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return free.getLocalPort();
            } catch (IOException e) {
                // The port is in use; try the next one.
                port++;
            }
        }
    }

    /** Runs a script in an empty database. */
    String eval(String script, List<String> words) throws IOException {
        send(List.of("FLUSHALL"));
        List<String> command = new ArrayList<>(List.of("EVAL", script));
        command.addAll(words);
        return send(command);
    }

    String send(List<String> words) throws IOException {
        StringBuilder command = new StringBuilder("*" + words.size() + "\r\n");
        words.forEach(word -> command.append("$" + word.length() + "\r\n" + word + "\r\n"));
        socket.getOutputStream().write(ScriptCase.bytes(command.toString()));
        ByteArrayOutputStream reply = new ByteArrayOutputStream();
        for (int left = 1; left > 0; left--) {
            String line = line();
            reply.write(ScriptCase.bytes(line));
            char type = line.charAt(0);
            int length = "$=*~%".indexOf(type) < 0
                    ? 0
                    : Integer.parseInt(line.strip().substring(1));
            if ("$=".indexOf(type) >= 0 && length >= 0) {
                reply.write(in.readNBytes(length + 2));
            } else if (length > 0) {
                left += type == '%' ? 2 * length : length;
            }
        }
        return reply.toString(StandardCharsets.ISO_8859_1);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        while (line.indexOf("\r\n") < 0) {
            int each = in.read();
            if (each < 0) {
                throw new EOFException("redis-server closed the connection after: " + line);
            }
            line.append((char) each);
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        socket.close();
        process.destroy();
        assertThat(process.waitFor(SECONDS, TimeUnit.SECONDS)).isTrue();
    }
}
