package io.ringkv.integration.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A directory with a few files, and a listening socket, to check that a rejected command neither creates files nor
 * connects.
 */
final class SideEffectCheck implements AutoCloseable {
    private final Path dir;
    private final ServerSocketChannel server;
    private final List<String> filesBefore;

    SideEffectCheck(Path dir) throws IOException {
        this.dir = dir;
        Files.writeString(dir.resolve("file"), "x");
        Files.createFile(dir.resolve("empty"));
        Files.writeString(dir.resolve("misspelt.properties"), "prot=5001\n");
        Files.writeString(dir.resolve("broken.properties"), "port=\\u00\n");
        server = ServerSocketChannel.open()
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        server.configureBlocking(false);
        filesBefore = files();
    }

    String address() throws IOException {
        return "127.0.0.1:" + ((InetSocketAddress) server.getLocalAddress()).getPort();
    }

    /** Returns the arguments with {@code DIR} replaced by this directory. */
    List<String> withDir(List<String> words) {
        return words.stream().map(word -> word.replace("DIR", dir.toString())).toList();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Stream.concat(Files.walk(dir), Files.list(Path.of("")))) {
            return all.map(Path::toString).sorted().toList();
        }
    }

    void check() throws IOException {
        assertThat(files()).as("files").isEqualTo(filesBefore);
        assertThat(connections()).as("connections").isZero();
    }

    /** Counts all connections, and closes them, so that they do not count for the next command. */
    private int connections() throws IOException {
        int connections = 0;
        for (SocketChannel connection = server.accept();
                connection != null;
                connection = server.accept()) {
            connection.close();
            connections++;
        }
        return connections;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
