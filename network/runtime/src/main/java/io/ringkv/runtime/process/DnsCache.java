package io.ringkv.runtime.process;

import java.security.Security;
import java.util.List;

/**
 * Shortens the JVM's DNS cache. A restarted container has a new address under its old name, and by default Java keeps the
 * old one for 30 s, and a failed look-up for 10 s.
 */
public final class DnsCache {
    private static final String SECONDS = "1";

    private DnsCache() {}

    /** Takes effect only before the first look-up of the process. A {@code -D} option of the same name overrides it. */
    public static void shorten() {
        for (String name :
                List.of("networkaddress.cache.ttl", "networkaddress.cache.negative.ttl")) {
            // The JDK reads the security property; the metadata log's gRPC reads the system
            // property.
            String seconds = System.getProperty(name, SECONDS);
            Security.setProperty(name, seconds);
            System.setProperty(name, seconds);
        }
    }
}
