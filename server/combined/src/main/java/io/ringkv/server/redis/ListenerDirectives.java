package io.ringkv.server.redis;

import io.ringkv.model.settings.RedisParameter;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Translates the directives that say where Redis listens into the options of the node's Redis ports. */
final class ListenerDirectives {
    private static final String DEFAULT_PORT = "6379";

    private final Directives directives;
    private final OptionDefaults options;
    private final Consumer<String> notes;

    ListenerDirectives(Directives directives, OptionDefaults options, Consumer<String> notes) {
        this.directives = directives;
        this.options = options;
        this.notes = notes;
    }

    void apply() {
        refuseIfOnlyMainPortIsOpen();
        Directive port = directives.take("port");
        port(port);
        bind(directives.takeLast("bind"));
        // Redis' default would otherwise outrank --anonymous.
        if (directives.has("protected-mode") || options.given("--anonymous") == null) {
            options.set(
                    "--redis-protected-mode",
                    directives.takeChoice("protected-mode", "yes", "no").equals("yes"),
                    null);
        }
        if (!admitsThisMachine(port)) {
            options.set("--anonymous", "nobody", null);
        }
        options.set("--unixsocket", directives.take("unixsocket"));
        Directive mode = directives.take("unixsocketperm");
        if (mode != null && !mode.value().equals("0")) {
            options.set("--unixsocketperm", mode);
        }
        tls(directives.take("tls-port"));
    }

    /**
     * Whether Redis would serve any program of this machine. If it relies on a socket's permissions, on client certificates
     * or on its addresses instead, RingKV's own ports must not be a way around them.
     */
    private boolean admitsThisMachine(@Nullable Directive port) {
        if (options.value("--redis-port").equals("0")) {
            return options.given("--port") != null && port == null;
        }
        String hosts = options.value("--redis-host");
        return hosts.isEmpty()
                || Stream.of(hosts.split(","))
                        .map(host -> host.replaceFirst("^-", ""))
                        .anyMatch(host -> Address.isLoopback(host)
                                || host.matches("\\*|0\\.0\\.0\\.0|::[*0]?"));
    }

    /** With {@code --port} and no Redis port, a directive that keeps other machines out would protect nothing. */
    private void refuseIfOnlyMainPortIsOpen() {
        String host = options.given("--host");
        if (options.given("--port") == null
                || options.given("--redis-port") != null
                || directives.has("port")
                || directives.has("tls-port")
                || host == null
                || Address.isLoopback(host)) {
            return;
        }
        directives
                .takeAll(directive ->
                        directive.name().equals("bind") && !directive.value().equals(host)
                                || directive.name().equals("protected-mode")
                                        && !directive.value().equalsIgnoreCase("no"))
                .forEach(
                        directive -> directives.refuse(
                                directive,
                                "applies only to the Redis port, and --port is the main port; write --redis-port instead"));
    }

    private void port(@Nullable Directive port) {
        String mainPort = options.given("--port");
        String redisPort = options.given("--redis-port");
        if ("0".equals(mainPort) && options.given("--coordinator-port") == null) {
            options.refuse(
                    "--port=0 gives the main port a free number; for no plaintext Redis port, write --redis-port=0 instead");
        } else if (port == null && mainPort == null) {
            options.set("--redis-port", DEFAULT_PORT, null);
        } else if (port == null && redisPort == null) {
            notes.accept(
                    "--port is the main port, which also serves Redis clients, but listens only on --host; bind and protected-mode apply to --redis-port");
        } else if (port != null
                && port.value().equals("0")
                && redisPort != null
                && !redisPort.equals("0")) {
            directives.refuse(
                    port,
                    "0 asks for no plaintext port, but --redis-port opens one; remove one of them");
        } else {
            options.set("--redis-port", port);
        }
    }

    private void bind(@Nullable Directive bind) {
        if (bind == null) {
            if (options.given("--host") == null) {
                options.set("--redis-host", "*,-::*", null);
            }
        } else if (bind.value().isBlank()) {
            directives.refuse(bind, "needs an address; for no TCP port, write port 0");
        } else {
            options.set("--redis-host", bind.value().strip().replaceAll("\\s+", ","), bind);
        }
    }

    private void tls(@Nullable Directive port) {
        if (port == null || port.value().equals("0")) {
            List<String> unused = directives
                    .takeAll(directive -> directive.name().startsWith("tls-")
                            && RedisParameter.exists(directive.name())
                            && !List.of("tls-replication", "tls-cluster")
                                    .contains(directive.name()))
                    .stream()
                    .map(Directive::name)
                    .distinct()
                    .toList();
            if (!unused.isEmpty()) {
                notes.accept("without a tls-port, these directives have no effect: "
                        + String.join(", ", unused));
            }
            return;
        }
        options.set("--redis-tls-port", port);
        options.set("--redis-tls-cert", directives.take("tls-cert-file"));
        options.set("--redis-tls-key", directives.take("tls-key-file"));
        Directive cas = directives.take("tls-ca-cert-file");
        String clients = directives.takeChoice("tls-auth-clients", "yes", "no", "optional");
        boolean logsIn =
                directives.takeChoice("tls-auth-clients-user", "off", "cn").equals("cn");
        if (clients.equals("no")) {
            return;
        }
        if ((cas == null || cas.value().isEmpty())
                && options.given("--redis-tls-client-ca") == null) {
            directives.refuse(
                    port,
                    "verifies the certificates of clients; give tls-ca-cert-file, or tls-auth-clients no");
        } else if (clients.equals("yes") || logsIn) {
            // An optional certificate that logs nobody in decides nothing.
            options.set("--redis-tls-client-ca", cas);
            options.set(
                    "--redis-tls-clients",
                    !logsIn ? "required" : clients.equals("yes") ? "required-login" : "login",
                    null);
        }
    }
}
