package io.ringkv.protocol.view;

/**
 * A member of the coordinators' Raft group, and the address at which clients and nodes reach it.
 *
 * @param id its name in the metadata log, stable over restarts
 */
public record Coordinator(String id, String host, int port) {
    /**
     * Instructions for moving a coordinator to another address. The other coordinators keep using the address under
     * which they first saw its id.
     */
    public static final String RELOCATION_ADVICE =
            "start a new coordinator at the new address, with a new --id and an empty --data-dir; then:"
                    + " kv coordinators add ID=HOST:PORT, and kv coordinators remove the old id";

    /** Returns {@code host:port}, with an IPv6 host in brackets. */
    public String address() {
        return new Address(host, port).toString();
    }

    /** Whether both have the same address. */
    public boolean hasSameAddress(Coordinator other) {
        return port == other.port && KubernetesNames.isSameHost(host, other.host);
    }

    /**
     * Returns advice about this number of coordinators; empty for a good number.
     *
     * @param count at least 1
     */
    public static String adviceOn(long count) {
        return count % 2 == 1
                ? ""
                : count + " coordinators survive no more failures than " + (count - 1)
                        + "; an odd number is as safe, and cheaper";
    }

    @Override
    public String toString() {
        return id + " (" + address() + ")";
    }
}
