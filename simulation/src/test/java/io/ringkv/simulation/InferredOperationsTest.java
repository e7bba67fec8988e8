package io.ringkv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Disk;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.check.StoredRow;
import io.ringkv.simulation.client.IncrOrAppend;
import io.ringkv.simulation.client.SimClient;
import io.ringkv.simulation.history.Linearizability;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.history.Operation.Kind;
import io.ringkv.simulation.history.Operation.Status;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** Which histories with expiries, evictions, increments and appends are linearizable. Times are in milliseconds. */
class InferredOperationsTest {
    private static final String EXPIRING = "key1";
    private static final String PERSISTENT = "key0";
    private static final long CLOCK_ERROR_MS = 5;
    private static final long NEVER = Long.MAX_VALUE;

    private final Invariants invariants = new Invariants(NodeBounds.DEFAULT, false, broken -> {});
    private final List<Operation> history = new ArrayList<>();
    private final List<IncrOrAppend> additions = new ArrayList<>();
    private long sequence;
    private boolean evicts;

    private void stored(String key, String value, long expiryMs) {
        byte[] bytes = key.getBytes(UTF_8);
        stored(
                bytes,
                Row.put(
                        Slots.of(bytes),
                        bytes,
                        nextVersion(),
                        null,
                        expiryMs,
                        value.getBytes(UTF_8)));
    }

    private void stored(byte[] key, Row row) {
        invariants.stored(new StoredRow(new Disk("n1", "d1"), Slots.of(key), key, row, false));
    }

    private Version nextVersion() {
        return new Version(5, ++sequence);
    }

    private void evict(String key) {
        byte[] bytes = key.getBytes(UTF_8);
        stored(bytes, Row.tombstone(Slots.of(bytes), bytes, nextVersion(), null));
    }

    /** Records a put that takes one millisecond, and stores its value with this expiry. */
    private void put(String key, String value, long at, long expiryMs) {
        stored(key, value, expiryMs);
        add(Kind.PUT, key, value, null, null, at);
    }

    private void get(String key, @Nullable String output, long at) {
        add(Kind.GET, key, null, null, output, at);
    }

    private void add(
            Kind kind,
            String key,
            @Nullable String input,
            @Nullable String expect,
            @Nullable String output,
            long at) {
        history.add(new Operation(
                1,
                kind,
                key,
                input,
                expect,
                output,
                Status.OK,
                at * 1_000_000,
                (at + 1) * 1_000_000));
    }

    private boolean isLinearizable() {
        List<Operation> fullHistory = new ArrayList<>(history);
        fullHistory.addAll(new InferredOperations(invariants.storedValues(), CLOCK_ERROR_MS, evicts)
                .operations(additions));
        return Linearizability.check(fullHistory).isEmpty();
    }

    @Test
    void an_expired_value_is_gone_or_still_there_but_never_comes_back() {
        assertThat(SimClient.mayExpire(EXPIRING)).isTrue();
        put(EXPIRING, "1", 0, 100);
        get(EXPIRING, "1", 110);
        get(EXPIRING, null, 120);
        assertThat(isLinearizable()).isTrue();
        get(EXPIRING, "1", 130);
        assertThat(isLinearizable()).isFalse();
    }

    @Test
    void a_value_does_not_expire_before_its_time() {
        put(EXPIRING, "1", 0, 100);
        get(EXPIRING, null, 97);
        assertThat(isLinearizable()).as("within the clock error").isTrue();
        get(EXPIRING, null, 90);
        assertThat(isLinearizable()).isFalse();
    }

    @Test
    void an_expiry_deletes_only_its_own_value() {
        put(EXPIRING, "1", 0, 100);
        put(EXPIRING, "2", 50, Row.NEVER);
        get(EXPIRING, null, 120);
        assertThat(isLinearizable()).isFalse();
    }

    @Test
    void a_key_that_clients_give_no_ttl_must_not_expire() {
        assertThat(SimClient.mayExpire(PERSISTENT)).isFalse();
        put(PERSISTENT, "1", 0, 100);
        get(PERSISTENT, null, 120);
        assertThat(isLinearizable()).isFalse();
    }

    @Test
    void an_evicted_value_is_absent_and_never_comes_back() {
        put(PERSISTENT, "1", 0, Row.NEVER);
        evict(PERSISTENT);
        get(PERSISTENT, null, 10);
        assertThat(isLinearizable()).as("in a store without a limit").isFalse();
        evicts = true;
        assertThat(isLinearizable()).isTrue();
        get(PERSISTENT, "1", 20);
        assertThat(isLinearizable()).isFalse();
    }

    @Test
    void an_eviction_does_not_explain_the_loss_of_a_later_value() {
        evicts = true;
        put(PERSISTENT, "1", 0, Row.NEVER);
        evict(PERSISTENT);
        put(PERSISTENT, "2", 10, Row.NEVER);
        get(PERSISTENT, null, 20);
        assertThat(isLinearizable()).isFalse();
    }

    @Test
    void a_counter_that_loses_an_increment_is_reported() {
        put(PERSISTENT, "1", 0, Row.NEVER);
        stored(PERSISTENT, "11", Row.NEVER);
        additions.add(new IncrOrAppend(
                1, PERSISTENT, "10", true, new Version(5, 2), 10_000_000, 11_000_000));
        add(Kind.CAS, PERSISTENT, "111", "11", null, 20);
        assertThat(isLinearizable()).isTrue();
        add(Kind.CAS, PERSISTENT, "1011", "11", null, 30);
        assertThat(isLinearizable()).as("111 was lost").isFalse();
    }

    @Test
    void an_increment_of_unknown_outcome_explains_only_values_that_it_can_have_produced() {
        put(PERSISTENT, "1", 0, Row.NEVER);
        additions.add(new IncrOrAppend(1, PERSISTENT, "10", true, null, 10_000_000, NEVER));
        get(PERSISTENT, "1", 20);
        assertThat(isLinearizable()).as("no disk stored the increment").isTrue();
        stored(PERSISTENT, "11", Row.NEVER);
        get(PERSISTENT, "11", 30);
        assertThat(isLinearizable()).isTrue();
        stored(PERSISTENT, "21", Row.NEVER);
        get(PERSISTENT, "21", 40);
        assertThat(isLinearizable()).as("it was applied twice").isFalse();
    }

    @Test
    void appended_text_follows_the_old_value() {
        put(PERSISTENT, "1", 0, Row.NEVER);
        stored(PERSISTENT, "1777", Row.NEVER);
        additions.add(new IncrOrAppend(
                1, PERSISTENT, "777", false, new Version(5, 2), 10_000_000, 11_000_000));
        get(PERSISTENT, "1777", 20);
        assertThat(isLinearizable()).isTrue();
        get(PERSISTENT, "1", 30);
        assertThat(isLinearizable()).isFalse();
    }
}
