package io.ringkv.runtime.process;

import io.ringkv.model.access.AnonymousAccess;
import io.ringkv.model.cluster.Port;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The options of every server: where it listens, how others reach it, where its files are, and how it logs. A picocli
 * mixin of each server's command, which also adds the help options and the help footer.
 */
@Command(
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        footer = {
            "",
            "Every option can also be an environment variable (KV_DATA_DIR) or a line of --config",
            "(data-dir=...); the command line overrides the variable, which overrides the file."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:stopped by a signal",
            "1:failed to start, or failed while running",
            "2:usage"
        })
public final class ListenOptions {
    private static final String TLS_REQUIRED = "--tls-required";

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port to listen on; 0 takes a free one (default: 5000; for kv node:"
                    + " 5001).")
    @Nullable
    String port;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "Address to listen on (default: 127.0.0.1).")
    @Nullable
    String host;

    @Option(
            names = "--advertise",
            paramLabel = "HOST:PORT",
            description = "Where others reach this process (default: --host and --port).")
    @Nullable
    String advertise;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Data directory, not shared with any other process; created if missing.")
    @Nullable
    String dataDir;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description =
                    "File with the cluster secret, the same for all servers. Clients need none (default: a generated"
                            + " file that this user's servers on this machine share, ~/.local/state/ringkv/secret).")
    @Nullable
    String secretFile;

    @Option(
            names = "--anonymous",
            paramLabel = "nobody|local|anybody",
            description =
                    "Who may use the ports without a password, while the default user has none. The default, local, is Redis' protected mode.")
    @Nullable
    String anonymous;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "Properties file: port=5001 and so on. Flags and KV_... variables win over it.")
    @Nullable
    String config;

    @Option(
            names = "--log-format",
            paramLabel = "text|json",
            defaultValue = "text",
            description = "Log format: plain text, or one JSON document per line.")
    String logFormat = "text";

    @Option(
            names = "--slow-after",
            paramLabel = "TIME",
            defaultValue = "100ms",
            description =
                    "Requests that take longer are recorded for kv slowlog; 0 for all (default:"
                            + " ${DEFAULT-VALUE}).")
    String slowAfter = "100ms";

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            description =
                    "HTTP port for the status page, health checks, metrics and keys; 0 for none (default: --port +"
                            + " 2000, if it is free).")
    @Nullable
    String httpPort;

    @Option(
            names = "--http-host",
            paramLabel = "HOST",
            defaultValue = Address.LOOPBACK,
            description = "Address that the HTTP port listens on (default: ${DEFAULT-VALUE}).")
    String httpHost = Address.LOOPBACK;

    @Option(
            names = "--http-names",
            paramLabel = "NAME[,...]",
            description = "Public host names that the HTTP port also accepts in the Host header.")
    @Nullable
    String httpNames;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "Certificate chain (PEM). Clients can then speak TLS on the usual ports.")
    @Nullable
    String tlsCert;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "Private key (PEM, PKCS #8, not encrypted).")
    @Nullable
    String tlsKey;

    @Option(
            names = TLS_REQUIRED,
            description = "Reject plaintext connections, and use TLS to all other servers.")
    boolean tlsRequired;

    @Option(
            names = "--tls-client-ca",
            paramLabel = "FILE",
            description =
                    "CAs (PEM) whose client certificates authenticate users: CN is the user name.")
    @Nullable
    String tlsClientCa;

    /**
     * The TLS settings for client connections.
     *
     * @param certificate the file with the server's certificate chain
     * @param required whether plaintext connections are rejected
     * @param clientCas the file with the CAs of client certificates; null for none
     */
    public record Tls(
            Path certificate,
            Path key,
            boolean required,
            @Nullable Path clientCas,
            ClientCertificates clients) {
        public Tls(Path certificate, Path key, boolean required, @Nullable Path clientCas) {
            this(certificate, key, required, clientCas, ClientCertificates.LOGIN);
        }
    }

    /** What client certificates are used for. */
    public enum ClientCertificates {
        /** A client that has one is logged in as the user that it names. */
        LOGIN,
        /** Every client needs one, and logs in as usual. */
        REQUIRED,
        REQUIRED_LOGIN
    }

    /**
     * Where a server listens for HTTP.
     *
     * @param port 0 to disable HTTP; null for the default port if it is free
     * @param names further host names under which the port may be reached
     */
    public record Http(String host, @Nullable Integer port, List<String> names) {
        /**
         * Returns the settings for a second server in the same process. Only one of them can bind the requested HTTP
         * port.
         */
        Http forSecondServer() {
            return port == null || port == 0 ? this : new Http(host, null, names);
        }
    }

    /**
     * The values of these options.
     *
     * @param advertise null for the address that the server listens on
     * @param givenAnonymous null for the default
     * @param tls null if TLS is disabled for clients
     */
    public record Listen(
            String host,
            int port,
            @Nullable Address advertise,
            Path dataDir,
            ServerSecret serverSecret,
            @Nullable AnonymousAccess givenAnonymous,
            LogFormat logFormat,
            Duration slowAfter,
            Http http,
            @Nullable Tls tls) {
        public String secret() {
            return serverSecret.text();
        }

        public AnonymousAccess anonymous() {
            return Objects.requireNonNullElse(givenAnonymous, AnonymousAccess.LOCAL);
        }

        /** Returns the address to advertise, once the port is known. */
        public Address advertisedAddress(int boundPort) {
            return advertise == null ? new Address(host, boundPort) : advertise;
        }

        /**
         * Returns the settings for one role of a combined process, with its own port and a subdirectory.
         *
         * @param roleAddress the address to advertise, or null for the address that it listens on
         */
        public Listen forRole(String part, int rolePort, @Nullable Address roleAddress) {
            return new Listen(
                    host,
                    rolePort,
                    roleAddress,
                    dataDir.resolve(part),
                    serverSecret,
                    givenAnonymous,
                    logFormat,
                    slowAfter,
                    rolePort == port ? http : http.forSecondServer(),
                    tls);
        }
    }

    public Listen read(Problems problems, int defaultPort) {
        return read(problems, new Address(Address.LOOPBACK, defaultPort));
    }

    /** @param byDefault where the server listens unless the options say otherwise */
    public Listen read(Problems problems, Address byDefault) {
        return read(problems, byDefault, null);
    }

    /** @param dirByDefault the data directory if no option gives one; null if the option is required */
    public Listen read(Problems problems, Address byDefault, @Nullable String dirByDefault) {
        String host = this.host == null ? byDefault.host() : this.host;
        checkHost(problems, "--host", host);
        checkHost(problems, "--http-host", httpHost);
        List<String> names = httpNames == null ? List.of() : List.of(httpNames.split(",", -1));
        if (!names.stream().allMatch(name -> name.matches("[A-Za-z0-9._-]+"))) {
            problems.add("--http-names=" + httpNames + " is not a list of host names; write them"
                    + " without ports, such as kv.example.com,ringkv.shop");
        }
        Address advertised = advertise == null ? null : problems.address("--advertise", advertise);
        if (advertised != null && Address.isWildcard(advertised.host())) {
            problems.add("--advertise=" + advertise + " means every address, so clients cannot"
                    + " connect to it; give the address at which others reach this machine");
        }
        if (Address.isWildcard(host) && advertise == null) {
            problems.add("--host=" + host + " listens on every address, so others cannot be told"
                    + " which to use; add --advertise=HOST:PORT");
        }
        return new Listen(
                host,
                problems.number("--port", port == null ? "" + byDefault.port() : port, 0, 65_535),
                advertised,
                problems.directory("--data-dir", dataDir == null ? dirByDefault : dataDir),
                secretFile == null
                        ? ServerSecret.shared()
                        : ServerSecret.given(problems.secret("--secret-file", secretFile)),
                anonymous == null
                        ? null
                        : problems.enumValue("--anonymous", anonymous, AnonymousAccess.class),
                problems.enumValue("--log-format", logFormat, LogFormat.class),
                slowAfter.equals("0")
                        ? Duration.ZERO
                        : Duration.ofNanos(problems.nanos("--slow-after", slowAfter)),
                new Http(
                        httpHost,
                        httpPort == null
                                ? null
                                : problems.number("--http-port", httpPort, 0, Port.MAX),
                        names),
                tls(problems));
    }

    private @Nullable Tls tls(Problems problems) {

        if (tlsCert == null && tlsKey == null) {
            if (tlsRequired || tlsClientCa != null) {
                problems.add((tlsRequired ? TLS_REQUIRED : "--tls-client-ca")
                        + " needs a certificate of this server; give --tls-cert and --tls-key");
            }
            return null;
        }
        if (tlsCert == null || tlsKey == null) {
            problems.add("--tls-cert and --tls-key belong together; give both, or neither");
            return null;
        }
        return new Tls(
                problems.file("--tls-cert", tlsCert),
                problems.file("--tls-key", tlsKey),
                tlsRequired,
                tlsClientCa == null ? null : problems.file("--tls-client-ca", tlsClientCa));
    }

    private static void checkHost(Problems problems, String option, String host) {
        if (!host.matches("[A-Za-z0-9._:%*-]+")) {
            problems.add(option + "=" + host + " is not a host name or address; use letters,"
                    + " digits and . : -, such as 127.0.0.1");
        }
    }
}
