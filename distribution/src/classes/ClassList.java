import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs a server and some commands, and records the classes that they load. bin/kv builds its CDS archive from this
 * list. The build runs this as a source file, with two arguments: the jar directory and the output file.
 */
public final class ClassList {
    /** Another program can take a port between the check and the server's start. */
    private static final int ATTEMPTS = 3;

    private static final long READY_WITHIN_SECONDS = 120;
    private static final long STOPPED_WITHIN_SECONDS = 30;

    private final Path jars;
    private final Path work;
    private final int port;

    private ClassList(Path jars, Path work, int port) {
        this.jars = jars;
        this.work = work;
        this.port = port;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Path jars = Path.of(args[0]);
        Path list = Path.of(args[1]);
        if (isNewer(list, jars)) {
            return;
        }
        for (int attempt = 1; ; attempt++) {
            Path work = Files.createTempDirectory("ringkv-classes");
            try {
                Files.write(list, new ClassList(jars, work, freePort()).lines(), StandardCharsets.US_ASCII);
                return;
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                System.out.println("trying again: " + e.getMessage());
            } finally {
                delete(work);
            }
        }
    }

    private static boolean isNewer(Path list, Path jars) throws IOException {
        if (!Files.exists(list)) {
            return false;
        }
        FileTime written = Files.getLastModifiedTime(list);
        try (Stream<Path> files = Files.list(jars)) {
            for (Path file : files.toList()) {
                if (Files.getLastModifiedTime(file).compareTo(written) > 0) {
                    return false;
                }
            }
        }
        return true;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private List<String> lines() throws IOException, InterruptedException {
        Path ofServer = work.resolve("server.classes");
        Process server = start(
                ofServer,
                "io.ringkv.server.BothRolesCommand",
                "--port=" + port,
                "--coordinator-port=" + freePort(),
                "--log-port=" + freePort(),
                "--http-port=" + freePort(),
                "--data-dir=" + work.resolve("data"));
        List<String> lines = new ArrayList<>();
        try {
            awaitReady(server);
            sendRedisCommands();
            Map<String, Process> commands = new TreeMap<>();
            for (String command : List.of("put k v", "get ready", "nodes", "status")) {
                commands.put(command, kv(command));
            }
            for (Map.Entry<String, Process> command : commands.entrySet()) {
                require(command.getKey(), command.getValue().waitFor());
                lines.addAll(Files.readAllLines(listOf(command.getKey()), StandardCharsets.US_ASCII));
            }
        } finally {
            server.destroy();
            if (!server.waitFor(STOPPED_WITHIN_SECONDS, TimeUnit.SECONDS)) {
                server.destroyForcibly().waitFor();
            }
        }
        lines.addAll(Files.readAllLines(ofServer, StandardCharsets.US_ASCII));
        return lines.stream().distinct().toList();
    }

    private void awaitReady(Process server) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_WITHIN_SECONDS);
        while (!isServing()) {
            if (!server.isAlive() || System.nanoTime() > end) {
                throw new IOException("the server did not start; its output: " + said());
            }
            Thread.sleep(100);
        }
    }

    /** Probes with a raw socket, because the JVM of a command would compete with the server's start. */
    private boolean isServing() {
        try {
            String replies = exchange("PUT ready yes\nSTATUS\n");
            return replies.startsWith("OK") && replies.contains("health=HEALTHY");
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Loads the classes that the first Redis client would wait for. */
    private void sendRedisCommands() throws IOException {
        String replies = exchange("*3\r\n$3\r\nSET\r\n$1\r\nr\r\n$1\r\nv\r\n*2\r\n$3\r\nGET\r\n$1\r\nr\r\n");
        if (!replies.equals("+OK\r\n$1\r\nv\r\n")) {
            throw new IOException("SET and GET were answered with " + replies);
        }
    }

    private String exchange(String requests) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Path listOf(String command) {
        return work.resolve(command.split(" ")[0] + ".classes");
    }

    private Process kv(String command) throws IOException {
        List<String> all = new ArrayList<>(List.of(command.split(" ")));
        all.addAll(List.of("--server=127.0.0.1:" + port, "--timeout=1m"));
        return start(listOf(command), "io.ringkv.cli.command.Kv", all.toArray(String[]::new));
    }

    private void require(String command, int exitCode) throws IOException {
        if (exitCode != 0) {
            throw new IOException("kv " + command + " exited with " + exitCode + ": " + said());
        }
    }

    private String said() throws IOException {
        return Files.readString(work.resolve("said"));
    }

    private Process start(Path list, String main, String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:DumpLoadedClassList=" + list,
                "-XX:+UseSerialGC",
                "-Dio.netty.jfr.enabled=false",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                jars + "/*",
                main));
        command.addAll(List.of(words));
        return new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(work.resolve("said").toFile()))
                .start();
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
