package io.ringkv.simulation.client;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.settings.WorkloadSettings;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One client's workload. It runs one random operation at a time, and records every outcome in the history. All values
 * are numbers, so each key can be a counter too. Some writes of some keys set a TTL.
 */
public final class SimClient implements RequestSender.Outcome {
    private static final int INCREMENTS_PERCENT = 4;
    private static final int APPENDS_PERCENT = 2;
    private static final int EXPIRES_PERCENT = 15;
    private static final int TTL_MILLIS_MAX = 3_000;

    /** Larger than all numbers that clients put, so that no two sums are equal by chance. */
    private static final long ADDED_MIN = 1_000_000_000L;

    private static final long ADDED_MAX = 1_000_000_000_000L;

    private final int id;
    private final World world;
    private final RequestSender sender;
    private final SplittableRandom random;
    /** The random stream for rare kinds of requests. */
    private final SplittableRandom rareRandom;

    private final Consumer<Operation> history;
    private final Consumer<IncrOrAppend> additions;
    private final WorkloadSettings workload;
    private final Map<String, String> lastSeen = new TreeMap<>();
    private final Map<String, String> valueOfVersion = new TreeMap<>();
    private long writes;
    private boolean inFlight;
    private Operation.Kind kind = Operation.Kind.GET;
    private String key = "";
    private @Nullable String input;
    private @Nullable String expect;
    private long called;
    private boolean usesExists;
    /** What the pending operation adds to the old value; null unless it is an increment or an append. */
    private @Nullable String added;

    private boolean isIncrement;

    /** @param additions receives the increments and appends whose reply did not include the new value */
    public SimClient(
            int id,
            World world,
            RequestSender sender,
            SplittableRandom random,
            WorkloadSettings workload,
            Consumer<Operation> history,
            Consumer<IncrOrAppend> additions) {
        this.workload = workload;
        this.id = id;
        this.world = world;
        this.sender = sender;
        this.random = random;
        this.rareRandom = world.stream("client" + id);
        this.history = history;
        this.additions = additions;
    }

    /** Whether clients may set a TTL on this key. All other keys must never expire. */
    public static boolean mayExpire(String key) {
        return key.hashCode() % 2 == 0;
    }

    /**
     * Whether no client deletes this key or makes a write conditional on its version. The key disappears only when it
     * expires, and {@link SimExpirer} changes its TTL. The names of keys in other databases contain spaces.
     */
    public static boolean onlyExpires(String key) {
        return key.startsWith("key") && key.indexOf(' ') < 0 && key.hashCode() % 4 == 0;
    }

    @Override
    public String toString() {
        return "client " + id + " waits for " + kind + " " + key;
    }

    public boolean idle() {
        return !inFlight;
    }

    /** Starts a random operation on the key, unless one is in flight. */
    public void operate(String onKey) {
        if (inFlight) {
            return;
        }
        begin(onKey);
        int rare = rareRandom.nextInt(100);
        if (rare < INCREMENTS_PERCENT + APPENDS_PERCENT) {
            add(rare < INCREMENTS_PERCENT);
            return;
        }
        int roll = random.nextInt(100);
        int puts = workload.mix().getPercent() + workload.mix().putPercent();
        if (roll < workload.mix().getPercent()) {
            get();
        } else if (roll < puts) {
            put(Operation.Kind.PUT, Request.builder(Verb.PUT));
        } else if (roll < puts + workload.mix().casPercent()) {
            compareAndSet();
        } else if (onlyExpires(key)) {
            get();
        } else {
            delete();
        }
    }

    /** Starts a get at the end of the run, when all faults are healed. */
    public void read(String onKey) {
        begin(onKey);
        get();
    }

    /** Starts a put at the end of the run. */
    public void write(String onKey) {
        begin(onKey);
        put(Operation.Kind.PUT, Request.builder(Verb.PUT));
    }

    /** Records a pending operation as unknown at the end of the run, because its request may have been applied. */
    public void abandon() {
        if (inFlight) {
            unknown();
        }
    }

    private void begin(String onKey) {
        key = onKey;
        input = null;
        expect = null;
        usesExists = false;
        added = null;
    }

    private void get() {
        kind = Operation.Kind.GET;
        usesExists = rareRandom.nextInt(10) == 0;
        Request.Builder request = Request.builder(usesExists ? Verb.EXISTS : Verb.GET);
        if (workload.levelAll().getPercent() > 0
                && random.nextInt(100) < workload.levelAll().getPercent()) {
            request.option(Option.LEVEL, "all");
        }
        send(request.argument(key), false);
    }

    private void compareAndSet() {
        String version = lastSeen.get(key);
        if (version == null || onlyExpires(key) || random.nextInt(4) == 0) {
            put(Operation.Kind.CAS, Request.builder(Verb.PUT).option(Option.IF, "absent"));
        } else {
            expect = valueOfVersion.get(key + "@" + version);
            put(Operation.Kind.CAS, Request.builder(Verb.PUT).option(Option.IF, version));
        }
    }

    /**
     * Deletes unconditionally, or only the value that was seen last. The latter is a compare-and-set from that value to
     * absent.
     */
    private void delete() {
        kind = Operation.Kind.DELETE;
        Request.Builder request = Request.builder(Verb.DELETE).argument(key);
        String version = lastSeen.get(key);
        if (version != null && rareRandom.nextInt(3) == 0) {
            kind = Operation.Kind.CAS;
            expect = valueOfVersion.get(key + "@" + version);
            request.option(Option.IF, version);
        }
        write(request);
    }

    private void add(boolean increment) {
        kind = Operation.Kind.CAS;
        isIncrement = increment;
        String operand = Long.toString(
                increment
                        ? rareRandom.nextLong(ADDED_MIN, ADDED_MAX)
                        : rareRandom.nextLong(100, 1_000));
        added = operand;
        write(
                increment
                        ? Request.builder(Verb.INCR).argument(key).option(Option.BY, operand)
                        : Request.builder(Verb.APPEND)
                                .argument(key)
                                .value(operand.getBytes(StandardCharsets.UTF_8)));
    }

    private void put(Operation.Kind newKind, Request.Builder request) {
        kind = newKind;
        input = Long.toString((id + 1) * 1_000_000L + ++writes);
        if (mayExpire(key) && rareRandom.nextInt(100) < EXPIRES_PERCENT) {
            request.option(Option.TTL, 1 + rareRandom.nextInt(TTL_MILLIS_MAX) + "ms");
        }
        write(request.argument(key).value(input.getBytes(StandardCharsets.UTF_8)));
    }

    private void write(Request.Builder request) {
        if (rareRandom.nextInt(100) < workload.levelAll().writePercent()) {
            request.option(Option.LEVEL, "all");
        }
        if (kind != Operation.Kind.CAS && rareRandom.nextInt(3) == 0) {
            request.option(Option.GET);
        }
        send(request, random.nextInt(100) < workload.ids().percent());
    }

    private void send(Request.Builder request, boolean withId) {
        called = world.now();
        inFlight = true;
        sender.submit(request.option(Option.TIMEOUT, "2s").build(), withId, this);
    }

    @Override
    public void replied(Reply reply) {
        String version = reply.field("v");
        if (added != null) {
            added(added, reply);
            return;
        }
        String output = null;
        byte[] block = reply.block();
        if (reply.status() == Status.VALUE && block != null) {
            output = new String(block, StandardCharsets.UTF_8);
        } else if (reply.isOk() && block != null) {
            // A write that returns the old value is recorded as a compare-and-set from that value.
            kind = Operation.Kind.CAS;
            expect = new String(block, StandardCharsets.UTF_8);
        }
        String written = reply.status() == Status.OK ? input : output;
        boolean conflict = reply.status() == Status.CONFLICT;
        if (version != null && written != null) {
            lastSeen.put(key, version);
            valueOfVersion.put(key + "@" + version, written);
        } else if (conflict || reply.status() == Status.NOT_FOUND) {
            lastSeen.remove(key);
        }
        if ("0".equals(reply.field("existed"))) {
            // The delete changed nothing, and has observed that the key is absent.
            kind = Operation.Kind.GET;
        } else if (usesExists && reply.isOk()) {
            // A reply that the key exists is the same observation as a failed compare-and-set that
            // expects the key to be absent.
            kind = Operation.Kind.CAS;
            conflict = true;
        }
        finish(conflict ? Operation.Status.CONFLICT : Operation.Status.OK, output);
    }

    private void added(String operand, Reply reply) {
        String value = reply.field("value");
        String version = reply.field("v");
        if (!reply.isOk() || version == null) {
            // The first attempt of a retried request was rejected, because the value was not a
            // number.
            finish(Operation.Status.FAIL, null);
        } else if (value == null) {
            finishWithoutValue(operand, Version.parse(version));
        } else {
            input = value;
            String before = new IncrOrAppend(id, key, operand, isIncrement, null, called, called)
                    .before(value);
            expect = "".equals(before) ? null : before;
            lastSeen.put(key, version);
            valueOfVersion.put(key + "@" + version, value);
            finish(Operation.Status.OK, null);
        }
    }

    private void finishWithoutValue(String operand, @Nullable Version version) {
        inFlight = false;
        additions.accept(new IncrOrAppend(
                id,
                key,
                operand,
                isIncrement,
                version,
                called,
                version == null ? Long.MAX_VALUE : world.now()));
    }

    @Override
    public void failed() {
        finish(Operation.Status.FAIL, null);
    }

    @Override
    public void unknown() {
        if (added != null) {
            finishWithoutValue(added, null);
            return;
        }
        finish(Operation.Status.UNKNOWN, null);
    }

    private void finish(Operation.Status status, @Nullable String output) {
        long returned = status == Operation.Status.UNKNOWN ? Long.MAX_VALUE : world.now();
        inFlight = false;
        history.accept(
                new Operation(id, kind, key, input, expect, output, status, called, returned));
    }
}
