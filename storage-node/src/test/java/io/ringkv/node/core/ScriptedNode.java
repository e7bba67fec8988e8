package io.ringkv.node.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.request.codec.ParsedLines;
import io.ringkv.node.core.request.codec.ReplyFrame;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.SearchPort;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.shared.SharedState;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.PermissionCache;
import io.ringkv.redis.request.VerbAction;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Node n1 on its own, with a test that plays its coordinator, its peers n2 and n3, and its clients, message by message.
 * Node nX has data id dX and incarnation X. Every step is an event loop turn of its own.
 */
public final class ScriptedNode implements NodeDisk {
    public static final long SECOND = 1_000_000_000L;
    public static final String KEY = "user:alice";
    public static final int SLOT = Slots.of(KEY.getBytes(StandardCharsets.UTF_8));

    private static final String COORDINATOR = "coordinator:5000";
    private static final long CLIENT = 1;

    public final ScriptedNetwork network = new ScriptedNetwork();
    public final MemoryStore store = new MemoryStore();
    public final RowReads reads = new RowReads();
    /** The events that the node has logged for operators. */
    public final List<String> journal = new ArrayList<>();

    public final ScriptedBackground background = new ScriptedBackground(this::turn);

    public final MemoryAccount memory;
    public final SharedState shared;
    public final NodeCore core;
    private final Deque<Runnable> diskEvents = new ArrayDeque<>();
    private long now = 1_000 * SECOND;
    private long sequences;
    private final Deque<Runnable> heldSyncs = new ArrayDeque<>();
    private boolean holdsSyncs;
    private boolean savesViews = true;
    private boolean markedSuspect;
    private View pushedView = View.none();
    private String corruptionReason = "";
    private long coordinatorMillis;

    public ScriptedNode() {
        this(StoreHealth.EMPTY);
    }

    public ScriptedNode(StoreHealth health) {
        this(health, Durability.OS);
    }

    ScriptedNode(StoreHealth health, Durability durability) {
        this(TestConfigs.of(List.of("coordinator"), "", durability, health));
    }

    public ScriptedNode(NodeConfig config) {
        memory = new MemoryBudget(config.bounds().memoryBytes()).openAccount();
        shared = new SharedState(memory.budget());
        core = NodeCore.create(
                config,
                new NodePorts(
                        network,
                        reads.of(store),
                        this,
                        () -> 1_700_000_000_000L + now / 1_000_000,
                        new SplittableRandom(1),
                        background,
                        noSearch(),
                        memory,
                        shared,
                        journal::add));
        turn(() -> core.start(now));
    }

    private static SearchPort noSearch() {
        Class<?>[] types = {SearchPort.class};
        return (SearchPort) Proxy.newProxyInstance(
                SearchPort.class.getClassLoader(), types, (port, method, arguments) -> {
                    throw new UnsupportedOperationException("this node has no search index");
                });
    }

    /** Returns a node that has joined, is connected to both peers, and holds this view. */
    public static ScriptedNode in(View view) {
        return new ScriptedNode().joined(view);
    }

    public ScriptedNode joined(View view) {
        register(view);
        connectPeer("n2");
        connectPeer("n3");
        return this;
    }

    /** Takes all memory that clients can get for a purpose, as another shard might. */
    public Reservation exhaust(Purpose purpose) {
        Reservation all = memory.budget().openAccount().reservation(purpose);
        all.add(memory.budget().limitAlone(purpose));
        return all;
    }

    // ---- time and turns

    public long now() {
        return now;
    }

    /** Runs the oldest background script to completion, and notifies the core. */
    public void runScript() {
        background.runNext();
        background.notifyFinished(now);
    }

    public void turn(Runnable input) {
        input.run();
        while (!diskEvents.isEmpty()) {
            diskEvents.remove().run();
        }
        core.endTurn(now);
        while (!diskEvents.isEmpty()) {
            diskEvents.remove().run();
        }
    }

    /** Lets time pass, with a tick every 10 ms. */
    public void seconds(double seconds) {
        long until = now + (long) (seconds * SECOND);
        while (now < until) {
            now += SECOND / 100;
            turn(() -> core.tick(now));
        }
    }

    /** Lets time pass before the next tick. */
    public void milliseconds(int millis) {
        now += millis * (SECOND / 1_000);
    }

    @Override
    public void saveCatalog(Catalog catalog) {
        diskEvents.add(() -> core.catalogSaved(now, catalog));
    }

    @Override
    public void saveView(View view) {
        if (savesViews) {
            diskEvents.add(() -> core.viewSaved(now, view.epoch()));
        }
    }

    @Override
    public void registered(long incarnation, boolean suspect) {
        markedSuspect = suspect;
    }

    /** Whether the disk was marked as suspect, because it is an older copy. */
    public boolean markedSuspect() {
        return markedSuspect;
    }

    @Override
    public void markSuspectAndExit(StoreException why) {
        corruptionReason = String.valueOf(why.getMessage());
    }

    /** Returns why the disk was marked as corrupt; empty if it was not. */
    public String corruptionReason() {
        return corruptionReason;
    }

    @Override
    public void sync(long batch) {
        Deque<Runnable> events = holdsSyncs ? heldSyncs : diskEvents;
        events.add(() -> core.synced(now, batch));
    }

    /** From now on, syncs do not complete until they are released. */
    void holdSyncs() {
        holdsSyncs = true;
    }

    /** Completes the held syncs. */
    void releaseSyncs() {
        holdsSyncs = false;
        diskEvents.addAll(heldSyncs);
        heldSyncs.clear();
        turn(() -> {});
    }

    // ---- the coordinator

    public long coordinator() {
        return network.openedTo(COORDINATOR);
    }

    public void register(View view) {
        register(view.epoch());
        push(view);
    }

    public void register(long epoch) {
        registerAs("whole", epoch);
    }

    /** Sets the coordinator's clock in the registration reply; 0 if it reports none. */
    void coordinatorClock(long millis) {
        coordinatorMillis = millis;
    }

    /** @param store the coordinator's verdict on this node's disk */
    public void registerAs(String store, long epoch) {
        turn(() -> core.connected(now, coordinator()));
        Reply reply = Reply.ok()
                .with("epoch", epoch)
                .with("store", store)
                .with("clock", coordinatorMillis);
        coordinatorReplies(toCoordinator(Verb.REGISTER_NODE), reply);
        pushedView = View.none();
    }

    /** The first view on a connection is the reply to the node's subscription; later ones are pushed as changes. */
    public void push(View view) {
        View before = pushedView;
        pushedView = view;
        if (before.epoch() == 0) {
            coordinatorReplies(
                    toCoordinator(Verb.SUBSCRIBE_VIEW), ViewReplies.view(view, before.epoch()));
            return;
        }
        Push push = Push.of("VIEW")
                .with("base", Long.toString(before.epoch()))
                .withBlock(ViewCodec.encodeChange(before, view));
        turn(() -> core.push(now, coordinator(), push));
    }

    /** The newest request of this kind to the coordinator. */
    public Request toCoordinator(Verb verb) {
        return newest(coordinator(), verb);
    }

    public void coordinatorReplies(Request request, Reply reply) {
        turn(() -> core.reply(now, coordinator(), reply.withTag(request.tag())));
    }

    // ---- peers

    /** The peer accepts our connection, and opens its own to us. */
    public void connectPeer(String id) {
        long out = to(id);
        turn(() -> core.connected(now, out));
        turn(() -> core.reply(
                now,
                out,
                Reply.ok()
                        .with("node", id)
                        .with("data-id", "d" + id.substring(1))
                        .with("incarnation", id.substring(1))
                        .with("format", Formats.CURRENT)
                        .withTag("h")));
        handshake(id, from(id));
    }

    void handshake(String id, long connection) {
        handshake(id, Long.parseLong(id.substring(1)), connection);
    }

    public Reply handshake(String id, long incarnation, long connection) {
        turn(() -> core.accepted(now, connection));
        return send(connection, Messages.hello(id, incarnation));
    }

    /** Our connection to the peer. */
    public long to(String id) {
        return network.openedTo(id + ":5000");
    }

    /** The peer's connection to us. */
    public static long from(String id) {
        return 100 + Long.parseLong(id.substring(1));
    }

    /** Sends a request from the peer, and returns the reply. */
    public Reply requestFrom(String id, Request request) {
        return send(from(id), request);
    }

    /** Sends a request from the peer without expecting an immediate reply. */
    void sendFrom(String id, Request request) {
        turn(() -> core.request(now, from(id), ++sequences, request));
    }

    /** Sends a request, and returns the reply, which must come in the same turn. */
    public Reply send(long connection, Request request) {
        int before = network.repliesOn(connection).size();
        turn(() -> core.request(now, connection, ++sequences, request));
        List<Reply> replies = network.repliesOn(connection);
        if (replies.size() == before) {
            throw new AssertionError("no answer to " + request);
        }
        return replies.get(replies.size() - 1);
    }

    /** Returns all requests with this verb that were sent to the peer. */
    public List<Request> sentTo(String id, Verb verb) {
        return network.requestsOn(to(id)).stream()
                .filter(request -> request.verb() == verb)
                .toList();
    }

    public Request newestTo(String id, Verb verb) {
        return newest(to(id), verb);
    }

    private Request newest(long connection, Verb verb) {
        return network.requestsOn(connection).stream()
                .filter(request -> request.verb() == verb)
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> new AssertionError("no " + verb + " was sent"));
    }

    public void replies(String id, Request request, Reply reply) {
        turn(() -> core.reply(now, to(id), reply.withTag(request.tag())));
    }

    /** A request in a frame. */
    public record Forward(long id, DataRequest request, Forwarded header) {
        public Verb verb() {
            return request.action().verb();
        }

        public String value() {
            return new String(((VerbAction) request.action()).operand(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the requests that were forwarded to the peer on the current connection, oldest first. */
    public List<Forward> forwardedTo(String id) {
        List<Forward> all = new ArrayList<>();
        for (Request sent : sentTo(id, Verb.FORWARD)) {
            RequestFrame frame = RequestFrame.of(sent, new PermissionCache());
            long number = frame.firstId();
            for (RequestFrame.Entry entry : frame.entries()) {
                all.add(new Forward(number++, entry.request(), entry.header()));
            }
        }
        return all;
    }

    public Forward newestForwardTo(String id) {
        List<Forward> all = forwardedTo(id);
        assertThat(all).as("the requests forwarded to " + id).isNotEmpty();
        return all.get(all.size() - 1);
    }

    public void replies(String id, Forward forward, Reply reply) {
        ReplyFrame frame = new ReplyFrame(List.of(new ReplyFrame.Entry(forward.id(), reply)), 0);
        turn(() -> core.push(now, to(id), frame.toPush()));
    }

    /** The peer forwards a request in this node's epoch. */
    public void forwardFrom(String id, Request.Builder request) {
        Forwarded header = new Forwarded(core.epoch(), 5 * SECOND, 0, 0, null, false);
        RequestFrame.Entry entry =
                new RequestFrame.Entry(ParsedLines.typed(request.build()), header);
        sendFrom(id, new RequestFrame(sequences, List.of(entry), 0).toRequest());
    }

    /** Returns the replies to the requests that the peer has forwarded. */
    public List<Reply> repliesForwardedTo(String id) {
        return network.pushes().stream()
                .filter(sent -> sent.connection() == from(id))
                .flatMap(sent ->
                        Objects.requireNonNull(ReplyFrame.of(sent.message(), new BinaryReplies()))
                                .entries()
                                .stream())
                .map(ReplyFrame.Entry::reply)
                .toList();
    }

    /** The peer acknowledges its stream up to this position. */
    public void acknowledges(String id, long position) {
        turn(() -> core.reply(now, to(id), Reply.ok().with("pos", position).withTag("s")));
    }

    /** The peer confirms the newest round that was sent to it. */
    public void confirms(String id) {
        Request confirm = newestTo(id, Verb.CONFIRM);
        replies(
                id,
                confirm,
                Reply.ok().with("round", Objects.requireNonNull(confirm.option(Option.ROUND))));
    }

    /** The peer reports that it has synced the transferred data to disk. */
    public void syncs(String id) {
        replies(id, newestTo(id, Verb.DIGEST), Reply.ok());
    }

    public void disconnect(long connection) {
        turn(() -> core.disconnected(now, connection));
    }

    /** The peer replies to TAKE_OVER with its promise and these slot reports. */
    public void promiseFrom(String id, SlotReport... reports) {
        Request takeOver = newestTo(id, Verb.TAKE_OVER);
        replies(
                id,
                takeOver,
                Reply.ok()
                        .with("epoch", core.epoch())
                        .withBlock(SlotReport.encode(List.of(reports))));
    }

    /** Completes term recovery with n2: n2 promises with an empty slot, and acknowledges the term bump. */
    public void becomesPrimary() {
        promiseFrom("n2", new SlotReport(SLOT, 0, 0, false, false, 0));
        acknowledges("n2", 1);
    }

    // ---- clients

    /** Sends a client request without waiting; the reply is added to {@link #clientReplies} when it comes. */
    public void client(Request.Builder request) {
        turn(() -> core.request(now, CLIENT, ++sequences, request.build()));
    }

    public void client(DataRequest request) {
        turn(() -> core.keyRequest(now, CLIENT, ++sequences, request));
    }

    /** Sends several requests in one turn. */
    public void pipeline(List<Request.Builder> requests) {
        turn(() -> requests.forEach(
                request -> core.request(now, CLIENT, ++sequences, request.build())));
    }

    public List<Reply> clientReplies() {
        return network.repliesOn(CLIENT);
    }

    public Reply lastClientReply() {
        return network.lastReplyOn(CLIENT);
    }

    /** From now on, new views are never reported as saved to disk. */
    void stopSavingViews() {
        savesViews = false;
    }
}
