package io.ringkv.node.core.cluster.gossip;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * One message of {@code GOSSIP}, with the same content as request and as reply: the epoch of the sender's view and one
 * line for each of a few members, the sender first. Both are text, so that they can be typed by hand.
 *
 * @param from the sender
 */
public record GossipMessage(String from, long epoch, List<GossipEntry> entries) {
    /** The limit of entries in one message. Further ones are ignored. */
    static final int ENTRIES_MAX = 18;

    public GossipMessage {
        entries = List.copyOf(entries);
    }

    public Request request() {
        return Request.builder(Verb.GOSSIP)
                .option(Option.NODE, from)
                .option(Option.EPOCH, epoch)
                .value(block())
                .build();
    }

    public Reply reply() {
        return Reply.ok().with("node", from).with("epoch", epoch).withBlock(block());
    }

    /** @throws IllegalArgumentException if the request is unreadable */
    public static GossipMessage of(Request request) {
        String from = request.option(Option.NODE);
        return new GossipMessage(
                from == null ? "" : from,
                request.longOption(Option.EPOCH, 0),
                entries(request.requiredValue()));
    }

    /** @throws IllegalArgumentException if the reply is unreadable */
    public static GossipMessage of(Reply reply) {
        String from = reply.field("node");
        byte[] block = reply.block();
        return new GossipMessage(
                from == null ? "" : from,
                reply.longField("epoch", 0),
                block == null ? List.of() : entries(block));
    }

    private byte[] block() {
        List<String> lines = entries.stream().map(GossipEntry::line).toList();
        return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    }

    private static List<GossipEntry> entries(byte[] block) {
        return Arrays.stream(new String(block, StandardCharsets.UTF_8).split("\n", -1))
                .filter(line -> !line.isEmpty())
                .limit(ENTRIES_MAX)
                .map(GossipEntry::parse)
                .toList();
    }
}
