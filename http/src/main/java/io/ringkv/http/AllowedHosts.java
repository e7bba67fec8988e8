package io.ringkv.http;

import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The names by which a browser may reach the port. The owner of a public name can point it at this machine, and a page
 * from there would pass for one of ours.
 */
final class AllowedHosts {
    private static final List<String> PRIVATE =
            List.of(".localhost", ".local", ".internal", ".lan", ".home.arpa", ".svc");

    private final List<String> given;

    /** The advertised name and those of {@code --http-names} are allowed whatever they are. */
    AllowedHosts(String advertised, List<String> names) {
        this.given = Stream.concat(Stream.of(advertised), names.stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** @param header the {@code Host} of the request; old programs send none, and browsers always do */
    boolean allow(@Nullable String header) {
        if (header == null) {
            return true;
        }
        String host = withoutPort(header).toLowerCase(Locale.ROOT);
        return given.contains(host)
                || !host.contains(".")
                || NetUtil.isValidIpV4Address(host)
                || PRIVATE.stream().anyMatch(host::endsWith);
    }

    private static String withoutPort(String header) {
        int colon = header.lastIndexOf(':');
        return colon < 0 || header.endsWith("]") ? header : header.substring(0, colon);
    }
}
