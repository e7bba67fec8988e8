package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.InjectedFaults;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.SeaweedFs;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.options.ExitCode;
import io.ringkv.runtime.process.Version;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A real API server accepts the manifest and the chart of an unpacked archive, and servers with the options of their pods form
 * a cluster. No containers run here, so each pod is a process with its own address.
 */
@Tag("machine")
@Tag("packages")
class KubernetesTest {
    private static final Path RESOURCES =
            Tool.ROOT.resolve("testing/integration/src/test/resources/kubernetes");
    private static final int SERVERS = 3;
    private static final String DOMAIN = ".ringkv.shop.svc";
    private static final String SHORT_DOMAIN = ".ringkv";

    private static final String PASSWORD = "admin-password";
    private static final String SCRIPT = "{@.command[2]}";

    private static Path home;

    private final List<RealServer> processes = new ArrayList<>();
    private final InjectedFaults faults = new InjectedFaults();

    @TempDir
    private Path dir = Path.of("");

    @BeforeAll
    static void unpack(@TempDir Path parent) throws IOException {
        home = PackageTest.unpackInto(parent);
    }

    @BeforeEach
    void writeSecrets() throws IOException {
        Files.writeString(
                Files.createDirectories(dir.resolve("etc/ringkv")).resolve("secret"),
                "of-this-test-alone");
        Path users = Files.createDirectories(dir.resolve("etc/ringkv-users"));
        Files.writeString(users.resolve("password"), PASSWORD + "\n");
        Files.writeString(users.resolve("admin"), PASSWORD);
        Files.writeString(users.resolve("app"), "app-password\n");
    }

    @AfterEach
    void end() {
        RealServer.abort(processes);
    }

    private static String address(int pod) {
        return "127.0.9." + (pod + 1);
    }

    /** Returns a command's prefix that sets the variables as a kubelet would. The mounts are below the test's directory. */
    private List<String> environment(List<String> variables, String pod, String javaOptions) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String variable : variables) {
            String[] nameAndValue = variable.split("=", 2);
            String value = switch (nameAndValue[0]) {
                case "KV_ID" -> pod;
                case "NAMESPACE" -> "shop";
                case "RINGKV_PASSWORD" -> PASSWORD;
                default ->
                    Pattern.compile("\\$\\((\\w+)\\)")
                            .matcher(nameAndValue[1])
                            .replaceAll(name -> values.get(name.group(1)));
            };
            values.put(nameAndValue[0], value.startsWith("/") ? dir + value : value);
        }
        values.put("KV_JAVA_OPTS", Tool.SERVER_OPTIONS + " " + javaOptions);
        values.put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        List<String> command = new ArrayList<>(List.of("env"));
        values.forEach((name, value) -> command.add(name + "=" + value));
        return command;
    }

    private RealServer startPod(String pod, int number, List<String> environment, String script) {
        List<String> command = new ArrayList<>(environment);
        // Without containers, the pods share the network and the file system.
        command.addAll(List.of(
                "KV_HOST=" + address(number),
                "KV_HTTP_HOST=" + address(number),
                "KV_HTTP_PORT=7000",
                "KV_DATA_DIR=" + dir.resolve(pod),
                "sh",
                "-ec",
                script.replace("/etc/", dir + "/etc/")));
        RealServer process = new RealServer(pod, address(number), 5000, dir, command);
        processes.add(process);
        process.start();
        return faults.observe(process);
    }

    /** @param domain the DNS domain of the pods; in earlier manifests it lacks the namespace */
    private RealServer startServer(
            List<String> variables, String script, int number, String domain, String javaOptions) {
        String pod = "ringkv-" + number;
        return startPod(
                pod,
                number,
                environment(variables, pod, javaOptions).stream()
                        .map(word -> word.replace(DOMAIN, domain))
                        .toList(),
                script);
    }

    @Test
    void theManifestIsGeneratedFromTheChart() throws IOException {
        String generated = Tool.run(
                        dir,
                        "",
                        Tool.ROOT
                                .resolve("distribution/src/package/helm/manifest.sh")
                                .toString())
                .assertSucceeded()
                .out();
        assertThat(home.resolve("kubernetes/ringkv.yaml")).hasContent(generated);
        assertThat(generated)
                .contains("image: ringkv:" + Version.number())
                .doesNotContain("kind: Secret");
    }

    @Test
    void theChartGeneratesAPasswordOnceForEachRelease() throws IOException {
        try (ApiServer api = new ApiServer(dir)) {
            api.start();
            String chart = home.resolve("helm/ringkv").toString();
            List<String> passwords = new ArrayList<>();
            for (String release : List.of("one", "one", "two")) {
                api.helm("upgrade", "--install", release, chart).assertSucceeded();
                passwords.add(api.kubectl(
                                "get",
                                "secret",
                                release + "-password",
                                "-o=jsonpath={.data.password}")
                        .assertSucceeded()
                        .out());
            }
            assertThat(passwords.get(0)).isEqualTo(passwords.get(1)).isNotEqualTo(passwords.get(2));
        }
    }

    private String rendered(String release, String... options) {
        List<String> command = new ArrayList<>(
                List.of("helm", "template", release, home.resolve("helm/ringkv").toString()));
        command.addAll(List.of(options));
        return Tool.run(dir, "", Tool.TIMEOUT, command).assertSucceeded().out();
    }

    @Test
    void theChartAdaptsToThePlatform() {
        assertThat(rendered("ringkv", "--kube-version=1.33.0"))
                .contains("initialDelaySeconds: 35", "runAsUser: 10001");
        assertThat(rendered("ringkv", "--kube-version=1.34.0", "--set=userId=0"))
                .doesNotContain("initialDelaySeconds", "runAsUser", "fsGroup");
        assertThat(rendered("ringkv", "--set=nodes=2"))
                .contains("KV_PLACEMENT, value: spread")
                .doesNotContain("relaxed");
        assertThat(
                        rendered(
                                "ringkv",
                                "--set=memoryMi=8192,backups.destination=s3://b,serviceAccountName=backups"))
                .contains("KV_BACKUP_MEMORY_MIB, value: \"1200\"", "MaxDirectMemorySize=4560m");
    }

    @Test
    void aHealthyReleaseDoesNotSilenceTheAlertsOfAnother() throws IOException {
        String all = rendered("production", "--namespace=shop", "--set=prometheus.enabled=true");
        Files.writeString(
                dir.resolve("rules.yml"),
                all.substring(all.indexOf("  groups:")).split("---", 2)[0]);
        Files.copy(RESOURCES.resolve("two-releases-test.yml"), dir.resolve("test.yml"));

        Tool.run(dir, "", "promtool", "test", "rules", "test.yml").assertSucceeded();
    }

    @Test
    void aClusterOfTheEarlierManifestAcceptsTheNewOneAndTheChart() throws IOException {
        List<String> variables;
        String script;
        try (ApiServer api = new ApiServer(dir)) {
            api.start();
            api.kubectl("apply", "--filename=" + RESOURCES.resolve("before-the-chart.yaml"))
                    .assertSucceeded();
            List<String> earlier = api.variables("statefulset/ringkv");
            Tool.Result applied = api.kubectl(
                    "apply",
                    "--validate=strict",
                    "--filename=" + home.resolve("kubernetes/ringkv.yaml"));
            assertThat(applied.err()).isEmpty();
            assertThat(applied.out())
                    .contains("statefulset.apps/ringkv configured")
                    .doesNotContain("created");
            String chart = home.resolve("helm/ringkv").toString();
            assertThat(api.helm("install", "ringkv", chart, "--take-ownership").err())
                    .contains("would lock its clients out");
            api.helm(
                            "install",
                            "ringkv",
                            chart,
                            "--set=users.passwordSecret=ringkv-password",
                            "--take-ownership",
                            "--force-conflicts")
                    .assertSucceeded();
            script = api.container("statefulset/ringkv", SCRIPT);
            variables = api.variables("statefulset/ringkv");
            assertThat(variables).containsAll(earlier);
        }

        String inside = hosts("inside", names(DOMAIN) + names(SHORT_DOMAIN));
        List<RealServer> pods = new ArrayList<>();
        IntStream.range(0, SERVERS)
                .forEach(
                        pod -> pods.add(startServer(variables, script, pod, SHORT_DOMAIN, inside)));
        awaitHealthy(pods);
        try (Wire wire = pods.get(0).wire()) {
            assertThat(wire.call("PUT k v").isError()).isTrue();
            wire.call("AUTH " + PASSWORD);
            assertThat(wire.call("PUT k v").field("acks")).endsWith("/3");
        }

        // A majority restarts with the names from the manifests, while the metadata log still has
        // the short names.
        for (int pod = 1; pod < SERVERS; pod++) {
            pods.get(pod).kill9();
            pods.set(pod, startServer(variables, script, pod, DOMAIN, inside));
        }
        awaitHealthy(pods);

        pods.get(0).kill9();
        // Another namespace: only long names resolve, and the Service's first address is down.
        String service = address(0) + " ringkv.shop\n" + address(1) + " ringkv.shop\n";
        String outside = hosts("outside", service + names(DOMAIN));
        assertThat(kv(outside, "get", "k").out()).startsWith("v");
        Tool.Result backup = kv(outside, "backup", "create", "backups");
        assertThat(backup.exitCode()).as("%s", backup).isZero();
    }

    @Test
    void theChartSetsUpNodesTlsUsersSentinelsAndBackups() throws IOException {
        try (ApiServer api = new ApiServer(dir);
                SeaweedFs store = new SeaweedFs()) {
            api.start();
            String chart = home.resolve("helm/ringkv").toString();
            String values = "--values=" + RESOURCES.resolve("values.yaml");
            api.helm("lint", "--strict", chart, values).assertSucceeded();
            assertThat(api.helm("template", chart, "--set=servers=2").err()).contains("servers");
            api.kubectl("apply", "--filename=" + RESOURCES.resolve("prometheus-operator.yaml"))
                    .assertSucceeded();
            api.kubectl("wait", "--for=condition=established", "crd", "--all").assertSucceeded();
            String endpoint = "--set=backups.endpoint=http://127.0.0.1:" + store.port();
            Path rendered = Files.writeString(
                    dir.resolve("rendered.yaml"),
                    api.helm("template", "ringkv", chart, values, endpoint)
                            .assertSucceeded()
                            .out());
            api.kubectl("apply", "--validate=strict", "--filename=" + rendered).assertSucceeded();
            assertThat(api.kubectl("get", "prometheusrule", "ringkv", "-o=yaml").out())
                    .contains("RingkvBackupOld");
            List<String> ofServers = api.variables("statefulset/ringkv");
            List<String> ofNodes = api.variables("statefulset/ringkv-node");
            List<String> ofSetup = api.variables("job/ringkv-setup");
            String script = api.container("job/ringkv-setup", SCRIPT);
            String startServer = api.container("statefulset/ringkv", SCRIPT);
            // An idle API server still takes CPU.
            api.stop();

            writeCertificate();
            String names = hosts(
                    "names",
                    names(DOMAIN) + address(SERVERS) + " ringkv-node-0.ringkv-node.shop.svc\n"
                            + address(1) + " ringkv-client.shop.svc\n");
            for (int number = 0; number <= SERVERS; number++) {
                boolean isServer = number < SERVERS;
                String pod = isServer ? "ringkv-" + number : "ringkv-node-0";
                List<String> environment = environment(isServer ? ofServers : ofNodes, pod, names);
                SeaweedFs.CREDENTIALS.forEach((name, value) -> environment.add(name + "=" + value));
                startPod(pod, number, environment, isServer ? startServer : "exec kv node");
            }
            // As after an installation, and after an upgrade.
            for (int run = 0; run < 2; run++) {
                shell(environment(ofSetup, "", names), script).assertSucceeded();
            }
            assertFeaturesWork(environment(ofServers, "ringkv-0", names));
            assertThat(store.curl("?prefix=shop").assertSucceeded().out())
                    .contains("manifest.json");
        }
    }

    private void writeCertificate() throws IOException {
        Tool.runOrFail(Files.createDirectories(dir.resolve("etc/ringkv-tls")), "sh", "-ec", """
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ringkv -keyout tls.key -out tls.crt \\
                    -addext 'subjectAltName=DNS:*.ringkv.shop.svc,DNS:*.ringkv-node.shop.svc,DNS:ringkv-client.shop.svc'
                cp tls.crt ca.crt
                """);
    }

    private Tool.Result shell(List<String> environment, String script) {
        return Tool.run(
                dir,
                "",
                Duration.ofMinutes(4),
                Stream.concat(environment.stream(), Stream.of("sh", "-ec", script))
                        .toList());
    }

    private void assertFeaturesWork(List<String> inPod) {
        Await.until(
                "the cluster has all nodes",
                Tool.TIMEOUT,
                () -> shell(inPod, "kv status")
                        .out()
                        .matches("(?s)health=HEALTHY.*nodes=4 .*backup-age-s.*"));
        assertThat(shell(inPod, "kv backup schedule").out()).containsPattern("every +5m");
        String asApp = "RINGKV_USER=app RINGKV_PASSWORD=app-password kv put ";
        shell(inPod, asApp + "app:k v").assertSucceeded();
        assertThat(shell(inPod, asApp + "other v").exitCode()).isEqualTo(ExitCode.NOT_ALLOWED);
        assertThat(shell(inPod, "RINGKV_USER= RINGKV_PASSWORD= kv get app:k").exitCode())
                .isEqualTo(ExitCode.NOT_ALLOWED);
        Await.until(
                "a server may stop",
                Tool.TIMEOUT,
                () -> shell(inPod, "kv safe-to-stop $KV_ID").exitCode() == 0);
        assertThat(shell(
                                inPod,
                                "redis-cli --tls --insecure -h " + address(0)
                                        + " -p 26379 sentinel get-master-addr-by-name shop")
                        .out())
                .contains(DOMAIN);
        assertThat(shell(
                                inPod,
                                "REDISCLI_AUTH=$RINGKV_PASSWORD redis-cli --tls --insecure --user admin -h "
                                        + address(0) + " cluster slots")
                        .out())
                .contains("cluster support disabled");
        // The probes and the PodMonitor connect to the pod's address.
        for (String target : List.of(
                address(0) + ":7000/readyz",
                address(0) + ":7000/metrics",
                address(SERVERS) + ":7000/livez")) {
            shell(inPod, "curl -fsSk https://" + target).assertSucceeded();
        }
    }

    private static String names(String domain) {
        return IntStream.range(0, SERVERS)
                .mapToObj(pod -> address(pod) + " ringkv-" + pod + domain + "\n")
                .collect(Collectors.joining());
    }

    /** Returns the JVM option with which a process resolves these names only. */
    private String hosts(String file, String lines) throws IOException {
        return "-Djdk.net.hosts.file=" + Files.writeString(dir.resolve(file), lines);
    }

    private Tool.Result kv(String javaOptions, String... words) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "KV_JAVA_OPTS=" + javaOptions,
                "RINGKV_PASSWORD=" + PASSWORD,
                "XDG_CACHE_HOME=" + dir.resolve("cache-" + words[0]),
                home.resolve("bin/kv").toString(),
                "--server=ringkv.shop:5000"));
        command.addAll(List.of(words));
        return Tool.run(dir, "", Tool.TIMEOUT, command);
    }

    private void awaitHealthy(List<RealServer> pods) {
        for (RealServer pod : pods) {
            boolean isReady = Await.holdsWithin(Duration.ofSeconds(90), () -> {
                try (Wire wire = pod.wire(Duration.ofSeconds(2))) {
                    wire.call("AUTH " + PASSWORD);
                    String status = wire.call("STATUS").toString();
                    return status.contains("health=HEALTHY")
                            && status.contains("nodes=3 ")
                            && "SERVING".equals(wire.call("STATS").field("phase"));
                }
            });
            assertThat(isReady)
                    .as("%s is ready; its log: %s", pod.name(), pod.logText())
                    .isTrue();
        }
        faults.assertNoOthers();
        faults.end();
    }
}
