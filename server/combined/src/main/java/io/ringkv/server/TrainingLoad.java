package io.ringkv.server;

import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.view.Address;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Sends the commands that applications use most to the scratch server, from several connections, with and without pipelining. */
final class TrainingLoad implements AutoCloseable {
    private static final int CONNECTIONS = 12;
    private static final int PIPELINE_DEPTH = 16;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int KEYS = 4_000;

    /** Each reply is one line, or a string without line breaks. */
    private static final List<String> OTHER_COMMANDS = List.of(
            "INCR @count",
            "HSET @hash # value",
            "HGET @hash #",
            "LPUSH @list #",
            "RPOP @list",
            "SADD @set #",
            "ZADD @scores # #",
            "SET @session# value EX 600",
            "DEL @session#");

    private record Client(Socket socket, BufferedReader replies) {}

    private final List<Client> clients = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);

    void connect(int port) throws IOException {
        for (int i = 0; i < CONNECTIONS; i++) {
            Socket socket = new Socket(InetAddress.getAllByName(Address.LOOPBACK)[0], port);
            Client client = new Client(
                    socket,
                    new BufferedReader(new InputStreamReader(
                            socket.getInputStream(), StandardCharsets.US_ASCII)));
            clients.add(client);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
        }
    }

    /** Sends some requests on each connection, and waits for their replies. Returns their number. */
    int sendRound() throws IOException {
        int depth = random.nextBoolean() ? 1 : PIPELINE_DEPTH;
        for (Client client : clients) {
            ByteArrayOutputStream pipeline = new ByteArrayOutputStream();
            for (int i = 0; i < depth; i++) {
                pipeline.write(encode(nextCommand()));
            }
            pipeline.writeTo(client.socket.getOutputStream());
        }
        for (Client client : clients) {
            for (int i = 0; i < depth; i++) {
                readReply(client);
            }
        }
        return depth * clients.size();
    }

    private String nextCommand() {
        String key = "key:" + random.nextInt(KEYS);
        int percentile = random.nextInt(100);
        if (percentile < 90) {
            return percentile < 65 ? "SET " + key + " value" : "GET " + key;
        }
        return OTHER_COMMANDS
                .get(random.nextInt(OTHER_COMMANDS.size()))
                .replace("@", "collection" + random.nextInt(3))
                .replace("#", Integer.toString(random.nextInt(KEYS)));
    }

    private static byte[] encode(String command) {
        List<byte[]> words = new ArrayList<>();
        for (String word : command.split(" ", -1)) {
            words.add(bytes(word));
        }
        return RespArray.encode(words);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static void readReply(Client client) throws IOException {
        String line = client.replies.readLine();
        if (line == null || line.startsWith("-")) {
            throw new IOException("the scratch server "
                    + (line == null ? "has closed its connection" : "replies " + line));
        }
        if (line.startsWith("$") && !line.equals("$-1")) {
            client.replies.readLine();
        }
    }

    @Override
    public void close() throws IOException {
        for (Client client : clients) {
            client.socket.close();
        }
    }
}
