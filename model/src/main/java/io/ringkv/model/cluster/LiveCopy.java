package io.ringkv.model.cluster;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Address;

import java.util.List;
import java.util.Locale;

/**
 * The status of a Redis that follows the cluster as a replica, on the node to which it is connected.
 *
 * @param offset the bytes of the replication stream that it has acknowledged
 * @param lagMs it has every write that the cluster had acknowledged this long ago
 * @param problem why it has stopped, or why its last attempt has failed; otherwise empty
 */
public record LiveCopy(
        String host,
        int port,
        State state,
        long offset,
        long sentOffset,
        long lagMs,
        String problem) {
    /** The section of {@code INFO} that lists them. */
    public static final String SECTION = "copies";

    public enum State {
        /** It is receiving or loading its snapshot. */
        LOADING,
        ONLINE,
        STOPPED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public String address() {
        return new Address(host, port).toString();
    }

    public Item toItem() {
        return Item.of("COPY", host)
                .with("port", port)
                .with("state", state.label())
                .with("offset", offset)
                .with("sent", sentOffset)
                .with("lag-ms", lagMs)
                .withText(problem);
    }

    /** Takes the reply to {@code INFO copies}. */
    public static List<LiveCopy> listOf(Reply info) {
        return info.items().stream()
                .filter(item -> item.word(0).equals("COPY"))
                .map(item -> new LiveCopy(
                        item.word(1),
                        (int) item.longField("port", 0),
                        State.valueOf(String.valueOf(item.field("state")).toUpperCase(Locale.ROOT)),
                        item.longField("offset", 0),
                        item.longField("sent", 0),
                        item.longField("lag-ms", 0),
                        item.line().text()))
                .toList();
    }
}
