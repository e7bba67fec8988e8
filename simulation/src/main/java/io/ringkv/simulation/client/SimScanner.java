package io.ringkv.simulation.client;

import io.ringkv.model.keys.KeyRange;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * A client that lists all keys, page by page, and sometimes counts them. A page reads each key of its range, so the
 * history gets a read for each key: of its value, of its existence only, or of its absence.
 */
public final class SimScanner extends RequestClient implements RequestSender.Outcome {
    /** The client id in the history; distinct from the ids of the workload clients. */
    private static final int CLIENT = -2;

    /** The keys besides the workload's: three accounts, one lock, two counters, six keys of transactions and three of strict clients. */
    private static final int OTHER_KEYS = 15;

    private static final long PAUSE_NANOS_MAX = 1_500_000_000L;

    private final SplittableRandom countRandom;
    private final List<String> keys;
    private final Consumer<Operation> history;
    private boolean backwards;
    private boolean withValues;
    private boolean usesNumericCursor;
    /** The range that the pending page reads. */
    private KeyRange range = KeyRange.ALL;

    private String cursor = "";
    private long called;
    private IntSupplier moreKeys = () -> 0;
    private boolean isCounting;

    /** @param keys all keys that clients use */
    public SimScanner(
            World world, RequestSender sender, List<String> keys, Consumer<Operation> history) {
        super(world, sender, world.stream("scanner"), PAUSE_NANOS_MAX);
        this.countRandom = world.stream("counts");
        this.keys = keys;
        this.history = history;
    }

    @Override
    protected void sendNext() {
        if (!cursor.isEmpty()) {
            page();
        } else if (countRandom.nextInt(4) == 0) {
            count();
        } else {
            begin();
            page();
        }
    }

    /** Allows for the keys of a client that creates more during the run. */
    public void expectMoreKeys(IntSupplier keysMax) {
        moreKeys = keysMax;
    }

    private void count() {
        isCounting = true;
        Request.Builder count = Request.builder(Verb.COUNT).option(Option.TIMEOUT, "2s");
        submit((backwards ? count.option(Option.SAMPLE) : count).build(), false, this);
    }

    private void checkCount(long found) {
        if (found < 0 || found > keys.size() + OTHER_KEYS + moreKeys.getAsInt()) {
            throw new SafetyViolation("COUNT returned an impossible number: " + found + " keys");
        }
    }

    private void begin() {
        backwards = random.nextBoolean();
        withValues = random.nextBoolean();
        usesNumericCursor = random.nextInt(4) == 0;
        cursor = usesNumericCursor ? KeyText.NUMERIC_CURSOR_PREFIX + "0" : "";
        range = KeyRange.ALL;
    }

    private void page() {
        Request.Builder scan = Request.builder(Verb.SCAN)
                .option(Option.PACKED)
                .option(Option.LIMIT, 1 + random.nextInt(4))
                .option(Option.TIMEOUT, "2s")
                .option(Option.CURSOR, cursor);
        if (backwards) {
            scan.option(Option.REVERSE);
        }
        if (withValues) {
            scan.option(Option.VALUES).option(Option.TYPE, "string");
        }
        called = world.now();
        submit(scan.build(), false, this);
    }

    @Override
    public void replied(Reply page) {
        if (isCounting) {
            isCounting = false;
            checkCount(page.longField("keys", -1));
            return;
        }
        byte[] block = page.block();
        Map<String, ListedKey> listed = new LinkedHashMap<>();
        for (ListedKey listedKey : ListedKeys.decode(block == null ? new byte[0] : block)) {
            if (listed.put(text(listedKey.key()), listedKey) != null
                    || !range.contains(listedKey.key())) {
                throw new SafetyViolation(
                        "the scan has returned " + text(listedKey.key()) + " before");
            }
        }
        String next = page.field("cursor");
        byte[] through = next == null || usesNumericCursor ? null : KeyText.parse(next);
        KeyRange rest = through == null ? null : range.beyond(through, backwards);
        for (String key : keys) {
            byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
            ListedKey found = listed.get(key);
            boolean covered = range.contains(bytes)
                    && (rest == null || !rest.contains(bytes))
                    && !usesNumericCursor;
            if (found != null || covered) {
                history.accept(observed(key, found));
            }
        }
        cursor = next == null ? "" : next;
        range = rest == null ? KeyRange.ALL : rest;
    }

    private Operation observed(String key, @Nullable ListedKey found) {
        byte[] value = found == null ? null : found.value();
        return found != null && value == null
                ? Operation.exists(CLIENT, key, called, world.now())
                : Operation.read(
                        CLIENT, key, value == null ? null : text(value), called, world.now());
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void failed() {
        isCounting = false;
    }

    @Override
    public void unknown() {
        throw new SafetyViolation("a scan changes nothing, so its outcome is known");
    }
}
