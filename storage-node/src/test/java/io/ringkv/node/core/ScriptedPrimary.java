package io.ringkv.node.core;

import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RequestDecoder;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@link ScriptedNode} that is the primary of its slot in term 5. Clients send lines of the text protocol. Node n2
 * acknowledges only when the test says so, and n3 never does.
 */
public final class ScriptedPrimary {
    /** The time of day at which a scripted node starts, in milliseconds since 1970. */
    public static final long START_MS = 1_700_000_000_000L + 1_000_000;

    public final ScriptedNode node;

    private ScriptedPrimary(ScriptedNode node) {
        this.node = node;
    }

    private static ScriptedPrimary leading(ScriptedNode node) {
        node.joined(view(5, 5, "n1", "n1"));
        node.becomesPrimary();
        return new ScriptedPrimary(node);
    }

    public static ScriptedPrimary create() {
        return leading(new ScriptedNode());
    }

    /** @param millis the coordinator's clock when the node registers */
    public static ScriptedPrimary registeredAt(long millis) {
        ScriptedNode node = new ScriptedNode();
        node.coordinatorClock(millis);
        return leading(node);
    }

    public static ScriptedPrimary limitedTo(StoreLimit limit) {
        return leading(new ScriptedNode(TestConfigs.limited(limit)));
    }

    public static ScriptedPrimary withBounds(NodeBounds bounds) {
        return leading(new ScriptedNode(TestConfigs.of(
                List.of("coordinator"), "", Durability.OS, StoreHealth.EMPTY, bounds)));
    }

    /**
     * Returns a node that received these records as a replica, and is the primary since term 6. Its clock is back at
     * the start time.
     */
    public static ScriptedPrimary successorWith(List<ReplicatedRecord> records) {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2"));
        node.requestFrom("n2", Messages.termBump(0, 5, 0, 0));
        node.requestFrom("n2", Messages.replicate(1, records.toArray(ReplicatedRecord[]::new)));
        node.push(view(6, 6, "n1", "n2"));
        long digest = node.core.digest(ScriptedNode.SLOT);
        node.promiseFrom(
                "n2", new SlotReport(ScriptedNode.SLOT, 5, records.size(), false, false, digest));
        node.acknowledges("n2", 1);
        return new ScriptedPrimary(node);
    }

    /** Sends this line as a client. The reply may have to wait for n2. */
    public void send(String line) {
        ByteBuf bytes = Unpooled.copiedBuffer(line + "\n", StandardCharsets.UTF_8);
        assertThat(new RequestDecoder(Limits.DEFAULT).next(bytes))
                .isInstanceOfSatisfying(Request.class, request -> node.client(request.toBuilder()));
    }

    /** Sends this line, lets n2 acknowledge and confirm, and returns the reply. */
    public Reply execute(String line) {
        int before = node.clientReplies().size();
        send(line);
        acknowledgeAndConfirm();
        assertThat(node.clientReplies()).as(line).hasSize(before + 1);
        return node.lastClientReply();
    }

    /** Node n2 acknowledges all records that it was sent, and confirms the term. */
    public void acknowledgeAndConfirm() {
        acknowledgeAll();
        if (!node.sentTo("n2", Verb.CONFIRM).isEmpty()) {
            node.confirms("n2");
        }
    }

    /** Node n2 acknowledges all records that it was sent. */
    public void acknowledgeAll() {
        List<Request> sent = node.sentTo("n2", Verb.REPLICATE);
        if (!sent.isEmpty()) {
            Request newest = sent.get(sent.size() - 1);
            node.acknowledges(
                    "n2", newest.longOption(Option.POS, 0) + newest.longOption(Option.COUNT, 0));
        }
    }

    /** Returns the rows that n2 was sent, oldest first. */
    public List<Row> rows() {
        return records().stream().map(ReplicatedRecord::row).toList();
    }

    public List<ReplicatedRecord> records() {
        List<ReplicatedRecord> records = new ArrayList<>();
        for (Request sent : node.sentTo("n2", Verb.REPLICATE)) {
            ReplicatedRecord.Reader reader = new ReplicatedRecord.Reader(sent.requiredValue());
            while (reader.hasNext()) {
                records.add(reader.next());
            }
        }
        return records;
    }

    /** Lets time pass while the coordinator and both replicas keep replying. */
    public void runFor(int seconds) {
        for (int halfSeconds = 0; halfSeconds < 2 * seconds; halfSeconds++) {
            node.seconds(0.5);
            if (!node.sentTo("n2", Verb.CONFIRM).isEmpty()) {
                node.confirms("n2");
                node.confirms("n3");
            }
            node.coordinatorReplies(
                    node.toCoordinator(Verb.HEARTBEAT),
                    Reply.ok().with("epoch", node.core.epoch()));
        }
    }
}
