package io.ringkv.protocol.view;

/**
 * A node that can serve clients, with the port on which it answers as a Redis Sentinel.
 *
 * @param replicaPort the port on which it answers as a Redis replica; 0 for none
 */
public record Sentinel(String node, int port, int replicaPort) {
    /** Parses the result of {@link #toString}, or throws IllegalArgumentException. */
    public static Sentinel parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException("not a node with a Sentinel port: " + text);
        }
        int at = text.lastIndexOf('@', colon);
        return new Sentinel(
                text.substring(0, at < 0 ? colon : at),
                Integer.parseInt(text.substring(colon + 1)),
                at < 0 ? 0 : Integer.parseInt(text, at + 1, colon, 10));
    }

    /** Released clients parse views too. They take the replica port for a part of the id, which they do not use. */
    @Override
    public String toString() {
        return node + (replicaPort == 0 ? "" : "@" + replicaPort) + ":" + port;
    }
}
