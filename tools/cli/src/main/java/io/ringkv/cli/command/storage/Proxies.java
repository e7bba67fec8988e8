package io.ringkv.cli.command.storage;

import io.ringkv.options.CommandException;

import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Chooses a proxy by the variables that other tools use. The AWS library would ignore {@code HTTPS_PROXY}, and the domains and
 * subnets in {@code NO_PROXY}.
 */
final class Proxies {
    private static final int HTTP_PORT = 80;

    private Proxies() {}

    static ProxyConfiguration of(AwsEnvironment environment, URI target) {
        ProxyConfiguration.Builder configuration =
                ProxyConfiguration.builder().useEnvironmentVariablesValues(false);
        // Version 0.4.0 took only HTTP_PROXY, also for HTTPS.
        String proxy = "https".equals(target.getScheme())
                ? environment.variable("https_proxy", "HTTPS_PROXY", "http_proxy", "HTTP_PROXY")
                : environment.variable("http_proxy", "HTTP_PROXY");
        String exceptions =
                Objects.requireNonNullElse(environment.variable("no_proxy", "NO_PROXY"), "");
        if (proxy == null || isExcepted(exceptions, target)) {
            return configuration.build();
        }
        URI address = parse(proxy);
        int port = address.getPort() < 0 ? HTTP_PORT : address.getPort();
        configuration.endpoint(URI.create("http://" + address.getHost() + ":" + port));
        if (address.getUserInfo() != null) {
            String[] login = address.getUserInfo().split(":", 2);
            configuration.username(login[0]).password(login.length > 1 ? login[1] : "");
        }
        return configuration.build();
    }

    private static URI parse(String proxy) {
        try {
            URI address = URI.create(proxy.contains("://") ? proxy : "http://" + proxy);
            if (address.getHost() != null && "http".equalsIgnoreCase(address.getScheme())) {
                return address;
            }
        } catch (IllegalArgumentException e) {
            // Its message quotes the address, which may have a password.
        }
        throw CommandException.usage(
                "HTTPS_PROXY or HTTP_PROXY is not the address of a proxy without TLS; write http://HOST:PORT");
    }

    /** @param exceptions hosts, domains and subnets, separated by commas; or {@code *} */
    static boolean isExcepted(String exceptions, URI target) {
        String host = Objects.requireNonNullElse(target.getHost(), "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\\[\\]]", "");
        return Stream.of(exceptions.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .map(entry -> entry.replaceFirst("^\\*?\\.", ""))
                .anyMatch(entry -> entry.equals("*")
                        || ("." + host).endsWith("." + entry)
                        || ("." + host + ":" + target.getPort()).endsWith("." + entry)
                        || isInSubnet(host, entry));
    }

    private static boolean isInSubnet(String host, String entry) {
        if (!entry.matches("[^/]+/[0-9]{1,3}")) {
            return false;
        }
        String[] parts = entry.split("/", 2);
        try {
            byte[] address = bytesOf(host);
            byte[] subnet = bytesOf(parts[0]);
            return address.length == subnet.length
                    && new BigInteger(1, address).xor(new BigInteger(1, subnet)).bitLength()
                            <= Byte.SIZE * address.length - Integer.parseInt(parts[1]);
        } catch (UnknownHostException notAnAddress) {
            return false;
        }
    }

    /** In brackets, only an IPv6 literal is accepted, so that no name is resolved. One with IPv4 inside has four bytes. */
    private static byte[] bytesOf(String literal) throws UnknownHostException {
        return InetAddress.getByName("[" + (literal.contains(":") ? "" : "::ffff:") + literal + "]")
                .getAddress();
    }
}
