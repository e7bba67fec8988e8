package io.ringkv.integration.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An S3-compatible object store on the loopback interface, with one bucket. */
public final class SeaweedFs implements AutoCloseable {
    public static final String BUCKET = "s3://backups";
    public static final String SECRET_KEY = "secret-key-of-this-test";

    private static final String ACCESS_KEY = "access-key-of-this-test";

    public static final Map<String, String> CREDENTIALS =
            Map.of("AWS_ACCESS_KEY_ID", ACCESS_KEY, "AWS_SECRET_ACCESS_KEY", SECRET_KEY);

    private final Path dir = Files.createTempDirectory("ringkv-seaweedfs");
    private final int port = Tool.freePort();
    private final RealServer server;

    public SeaweedFs() throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "AWS_ACCESS_KEY_ID=" + ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY=" + SECRET_KEY,
                "weed",
                "server",
                "-dir=" + dir,
                "-ip=127.0.0.1",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=1000",
                "-volume.max=40",
                "-filer.localSocket=" + dir.resolve("filer.sock"),
                "-s3",
                "-s3.localSocket=" + dir.resolve("s3.sock"),
                "-s3.port=" + port,
                "-s3.port.grpc=" + Tool.freePort(),
                "-s3.port.iceberg=0"));
        for (String part : List.of("master", "volume", "filer")) {
            command.addAll(List.of(
                    "-" + part + ".port=" + Tool.freePort(),
                    "-" + part + ".port.grpc=" + Tool.freePort()));
        }
        server = new RealServer("seaweedfs", port, dir, command);
        server.start();
        Await.until(
                "the bucket is created",
                Tool.TIMEOUT,
                () -> curl("", "--request", "PUT").exitCode() == 0);
        awaitWritable();
    }

    /** Returns the variables with which a client reaches the store through this port. */
    public static Map<String, String> environment(int endpointPort) {
        Map<String, String> variables = new HashMap<>(CREDENTIALS);
        variables.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + endpointPort);
        variables.put("AWS_REGION", "us-east-1");
        return variables;
    }

    public int port() {
        return port;
    }

    /** Sends a request for a path in the bucket, with a client that is independent of RingKV's. */
    public Tool.Result curl(String path, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "curl",
                "-fsS",
                "--max-time",
                "60",
                "--aws-sigv4",
                "aws:amz:us-east-1:s3",
                "--user",
                ACCESS_KEY + ":" + SECRET_KEY,
                "--header",
                "x-amz-content-sha256: UNSIGNED-PAYLOAD"));
        command.addAll(List.of(options));
        command.add("http://127.0.0.1:" + port + "/backups" + path);
        return Tool.run(dir, "", Tool.TIMEOUT, command);
    }

    private void awaitWritable() {
        Await.until(
                "the store takes an object",
                Tool.TIMEOUT,
                () -> curl(
                                        "/probe",
                                        "--request",
                                        "PUT",
                                        "--header",
                                        "Content-Type: text/plain",
                                        "--data-binary",
                                        "x".repeat(10_000))
                                .exitCode()
                        == 0);
    }

    public void kill9() {
        server.kill9();
    }

    public void restart() {
        server.start();
        awaitWritable();
    }

    @Override
    public void close() throws IOException {
        RealServer.abort(List.of(server));
        Tool.delete(dir);
    }
}
