package io.ringkv.protocol.view;

/** A node that can serve clients, with the port on which it answers as a Redis Sentinel. */
public record Sentinel(String node, int port) {

    /** Parses the result of {@link #toString}, or throws IllegalArgumentException. */
    public static Sentinel parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException("not a node with a Sentinel port: " + text);
        }
        return new Sentinel(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    @Override
    public String toString() {
        return node + ":" + port;
    }
}
