package io.ringkv.integration.faults;

import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A client process that pipelines writes until its stdin closes, and then reads back what it wrote. It checks that each
 * reply belongs to its request: the versions of a key increase, and its final value is the one that was written last.
 */
final class Pipeline {
    /** The labels of the progress lines: writes acknowledged, and keys read at the end. */
    static final String ACKNOWLEDGED = "acknowledged";

    static final String READ = "read";
    static final int KEYS = 64;

    private static final int IN_FLIGHT_MAX = 256;
    private static final int REPORT_EVERY = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Wire wire;
    private final Version[] versions = new Version[KEYS];
    private long sent;
    private long acknowledged;

    private Pipeline(Wire wire) {
        this.wire = wire;
        java.util.Arrays.fill(versions, Version.NONE);
    }

    /** @param arguments host, port */
    public static void main(String[] arguments) throws IOException {
        EndOfInput end = new EndOfInput();
        try (Wire wire = Wire.open(arguments[0], Integer.parseInt(arguments[1]), TIMEOUT)) {
            Pipeline pipeline = new Pipeline(wire);
            while (!end.reached()) {
                pipeline.fill();
                pipeline.readReply();
            }
            while (pipeline.acknowledged < pipeline.sent) {
                pipeline.readReply();
            }
            pipeline.readAll();
        }
    }

    private void fill() throws IOException {
        StringBuilder lines = new StringBuilder();
        while (sent - acknowledged < IN_FLIGHT_MAX) {
            lines.append("PUT pipe:")
                    .append(sent % KEYS)
                    .append(" value-")
                    .append(sent)
                    .append('\n');
            sent++;
        }
        wire.send(lines.toString());
    }

    private void readReply() throws IOException {
        Reply reply = wire.reply();
        Version version = Version.parse(String.valueOf(reply.field("v")));
        int key = (int) (acknowledged % KEYS);
        if (!reply.isOk() || version.compareTo(versions[key]) <= 0) {
            throw new IOException(
                    "write " + acknowledged + " of " + versions[key] + " before: " + reply.line());
        }
        versions[key] = version;
        acknowledged++;
        if (acknowledged % REPORT_EVERY == 0) {
            System.out.println(ACKNOWLEDGED + " " + acknowledged);
        }
    }

    private void readAll() throws IOException {
        for (int key = 0; key < KEYS; key++) {
            // The keys are written round-robin, so this is the last write of this key.
            long last = acknowledged - 1 - Math.floorMod(acknowledged - 1 - key, KEYS);
            Reply reply = wire.call("GET pipe:" + key);
            byte[] value = reply.block();
            if (value == null
                    || !new String(value, StandardCharsets.UTF_8).equals("value-" + last)) {
                throw new IOException(
                        "expected value-" + last + ": " + reply.line() + reply.text());
            }
        }
        System.out.println(READ + " " + KEYS);
    }
}
