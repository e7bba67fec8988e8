package io.ringkv.runtime;

import io.ringkv.model.access.Catalog;

/**
 * Makes a starting server treat its users as unknown, and so admit nobody, until it has those that its configuration
 * declares. Any thread may use this class.
 */
public final class CatalogGate {
    private volatile long versionMin;

    private final boolean setsPassword;

    private CatalogGate(long versionMin, boolean setsPassword) {
        this.setsPassword = setsPassword;
        this.versionMin = versionMin;
    }

    public static CatalogGate open() {
        return new CatalogGate(0, false);
    }

    /** @param setsPassword whether the declared users end anonymous access */
    public static CatalogGate closed(boolean setsPassword) {
        return new CatalogGate(Long.MAX_VALUE, setsPassword);
    }

    public boolean setsPassword() {
        return setsPassword;
    }

    /** Lets this version of the users pass, and all later ones. */
    public void openAt(long version) {
        versionMin = version;
    }

    public boolean isClosed() {
        return versionMin == Long.MAX_VALUE;
    }

    Catalog filter(Catalog received) {
        return received.version() >= versionMin ? received : Catalog.UNKNOWN;
    }
}
