package io.ringkv.http;

import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The host names that the port accepts, as a defence against DNS rebinding: the owner of a public name can point it at
 * this machine, and a page from that name would then count as same-origin.
 */
final class AllowedHosts {
    private static final List<String> PRIVATE_SUFFIXES =
            List.of(".local", ".internal", ".lan", ".home.arpa", ".svc");

    private final List<String> configuredNames;

    /** The advertised name and those of {@code --http-names} are always allowed. */
    AllowedHosts(String advertised, List<String> names) {
        this.configuredNames = Stream.concat(Stream.of(advertised), names.stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** @param header the request's {@code Host}; old clients may omit it, but browsers never do */
    boolean allow(@Nullable String header) {
        if (header == null || cannotBeRebound(header)) {
            return true;
        }
        String host = withoutPort(header).toLowerCase(Locale.ROOT);
        return !host.contains(".") || PRIVATE_SUFFIXES.stream().anyMatch(host::endsWith);
    }

    /** The other allowed names belong to the local network, on which any machine may claim them. */
    boolean cannotBeRebound(@Nullable String header) {
        if (header == null) {
            return true;
        }
        String host = withoutPort(header).toLowerCase(Locale.ROOT);
        return configuredNames.contains(host)
                || host.equals("localhost")
                || host.endsWith(".localhost")
                || NetUtil.isValidIpV4Address(host)
                || NetUtil.isValidIpV6Address(host);
    }

    private static String withoutPort(String header) {
        int colon = header.lastIndexOf(':');
        return colon < 0 || header.endsWith("]") ? header : header.substring(0, colon);
    }
}
