package io.ringkv.options;

import io.ringkv.client.Credentials;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.Tls;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.text.WhiteSpace;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The connection options: servers, credentials and TLS. */
public final class ConnectionOptions {
    private static final String SERVER_DEFAULT = Address.LOOPBACK + ":" + Address.FIRST_PORT;
    private static final String USER = "--user";
    private static final String USER_VARIABLE = "RINGKV_USER";
    private static final String PASSWORD_FILE = "--password-file";
    private static final String PASSWORD_VARIABLE = "RINGKV_PASSWORD";
    private static final String DEFAULT_USER = "default";

    @Option(
            names = "--server",
            scope = ScopeType.INHERIT,
            paramLabel = "HOST:PORT[,...]",
            description = "Coordinators or nodes to connect to (default: $KV_SERVER, or "
                    + SERVER_DEFAULT + ").")
    private @Nullable String server;

    @Option(
            names = USER,
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description = "Logs in as this user (default: $" + USER_VARIABLE + ").")
    private @Nullable String user;

    @Option(
            names = PASSWORD_FILE,
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "A file with the user's password (default: $" + PASSWORD_VARIABLE + ").")
    private @Nullable Path passwordFile;

    @Mixin
    private final TlsOptions tls = new TlsOptions();

    /** Returns these options as arguments for another command line. */
    public List<String> toArguments() {
        List<String> all = new ArrayList<>();
        if (server != null) {
            all.add("--server=" + server);
        }
        if (user != null) {
            all.add(USER + "=" + user);
        }
        if (passwordFile != null) {
            all.add(PASSWORD_FILE + "=" + passwordFile);
        }
        all.addAll(tls.toArguments());
        return all;
    }

    /** Rejects a malformed option. {@code KV_SERVER} is validated only by the commands that connect. */
    public void validate(Map<String, String> environment) {
        Credentials unused = credentials(environment);
        Tls unusedToo = tls(environment);
        if (server != null) {
            servers(environment);
        }
    }

    /** Returns the user and the password; null if neither is given. */
    public @Nullable Credentials credentials(Map<String, String> environment) {
        String password =
                PasswordSource.read(PASSWORD_FILE, passwordFile, PASSWORD_VARIABLE, environment);
        if ("".equals(user)) {
            throw CommandException.usage(
                    USER + "= is empty; write " + USER + "=NAME, or leave it out");
        }
        String given = user == null ? environment.getOrDefault(USER_VARIABLE, "") : user;
        return given.isEmpty() && password.isEmpty()
                ? null
                : new Credentials(given.isEmpty() ? DEFAULT_USER : given, password);
    }

    /** Returns the request that logs in; null without credentials. */
    public @Nullable Request login(Map<String, String> environment) {
        Credentials credentials = credentials(environment);
        return credentials == null ? null : ProtocolAccess.login(credentials);
    }

    /** Returns the TLS configuration; null for plaintext. */
    public @Nullable Tls tls(Map<String, String> environment) {
        return tls.read(environment);
    }

    /** Returns the servers from the option, or else from the environment. */
    public List<Address> servers(Map<String, String> environment) {
        String variable = WhiteSpace.strip(environment.getOrDefault("KV_SERVER", ""));
        // Compose files may set the variable to an empty string, which counts as unset.
        String text = server != null ? server : variable.isEmpty() ? SERVER_DEFAULT : variable;
        try {
            return Arrays.stream(text.split(",", -1))
                    .map(WhiteSpace::strip)
                    .map(Address::parse)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(
                    (server == null ? "KV_SERVER: " : "--server: ") + e.getMessage());
        }
    }

    /**
     * Returns a client of these servers.
     *
     * @param name shown to the servers
     */
    public RingKvClient connect(
            String name, List<Address> servers, Map<String, String> environment) {
        return ProtocolAccess.connect(name, servers, login(environment), tls(environment));
    }
}
