package io.ringkv.integration.packaging;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A Kubernetes API server with its etcd. It has no controllers, so it runs no pods. */
final class ApiServer implements AutoCloseable {
    private static final String TOKEN = "of-this-test";

    private final int port = Tool.freePort();
    private final List<RealServer> processes = new ArrayList<>();
    private final Path dir;

    ApiServer(Path dir) {
        this.dir = dir;
    }

    private void start(String name, List<String> command) {
        RealServer process = new RealServer(name, port, dir, command);
        processes.add(process);
        process.start();
    }

    void start() throws IOException {
        String etcd = "http://127.0.0.1:" + Tool.freePort();
        String peers = "http://127.0.0.1:" + Tool.freePort();
        start(
                "etcd",
                List.of(
                        "etcd",
                        "--data-dir=" + dir.resolve("etcd"),
                        "--listen-client-urls=" + etcd,
                        "--advertise-client-urls=" + etcd,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=default=" + peers));
        Path key = dir.resolve("key.pem");
        Path publicKey = dir.resolve("public.pem");
        Tool.runOrFail(dir, "openssl", "genrsa", "-out", key.toString(), "2048");
        Tool.runOrFail(dir, "openssl", "rsa", "-in", "" + key, "-pubout", "-out", "" + publicKey);
        Path tokens = Files.writeString(
                dir.resolve("tokens.csv"), TOKEN + ",admin,1,\"system:masters\"\n");
        start(
                "api",
                List.of(
                        "kube-apiserver",
                        "--etcd-servers=" + etcd,
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--secure-port=" + port,
                        "--cert-dir=" + dir.resolve("certificates"),
                        "--token-auth-file=" + tokens,
                        "--service-account-issuer=https://ringkv.test",
                        "--service-account-key-file=" + publicKey,
                        "--service-account-signing-key-file=" + key,
                        "--service-cluster-ip-range=10.0.0.0/24"));
        Await.until(
                "the API server answers",
                Duration.ofSeconds(90),
                () -> isListening() && kubectl("get", "namespace", "default").exitCode() == 0);
    }

    /** Cheaper than a run of kubectl. */
    private boolean isListening() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        }
    }

    Tool.Result kubectl(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "kubectl",
                "--server=https://127.0.0.1:" + port,
                "--insecure-skip-tls-verify",
                "--token=" + TOKEN));
        command.addAll(Arrays.asList(arguments));
        return Tool.run(dir, "", Tool.TIMEOUT, command);
    }

    Tool.Result helm(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "helm",
                "--kube-apiserver=https://127.0.0.1:" + port,
                "--kube-insecure-skip-tls-verify",
                "--kube-token=" + TOKEN));
        command.addAll(Arrays.asList(arguments));
        return Tool.run(dir, "", Tool.TIMEOUT, command);
    }

    /** Returns a part of the first container of a StatefulSet or a Job. */
    String container(String object, String jsonPath) {
        return kubectl(
                        "get",
                        object,
                        "-o=jsonpath=" + jsonPath.replace("@", ".spec.template.spec.containers[0]"))
                .assertSucceeded()
                .out();
    }

    /** Returns the variables of that container as NAME=VALUE. Those that the kubelet fills in are empty. */
    List<String> variables(String object) {
        return container(object, "{range @.env[*]}{.name}={.value}{\"\\n\"}{end}")
                .lines()
                .toList();
    }

    void stop() {
        RealServer.abort(processes);
    }

    @Override
    public void close() {
        stop();
    }
}
