package io.ringkv.node.core.request.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;

class ReplyCacheTest {

    private static final long SESSION = 77;
    private static final int SLOT = 3;
    private static final long TERM = 5;
    private static final Reply REPLY = Reply.ok().withBlock(new byte[] {1});

    private static final class Replica {
        final SlotTable slots = SlotTable.load(new MemoryStore(), StoreHealth.EMPTY);
        final Slot slot = slots.get(SLOT);
        final MemoryAccount memory = new MemoryBudget(1 << 20).openAccount();
        final ReplyCache cache = new ReplyCache(slots, Rules.ALL, memory);

        void write(long number) {
            cache.addLogged(attempt(number), SLOT, false, REPLY, (any, reply) -> {});
        }

        @Nullable
        Reply retry(long number) {
            return cache.replyTo(attempt(number), slot);
        }
    }

    private final Replica primary = new Replica();

    @BeforeEach
    void startTerm() {
        primary.cache.startTerm(primary.slot, TERM, primary.slot.report(), List.of());
    }

    private static Attempt attempt(long number) {
        return new Attempt(SESSION, number, 1, TERM, TERM, false);
    }

    private static void assertUnknown(@Nullable Reply reply) {
        assertThat(reply).extracting(Reply::errorClass).isEqualTo(ErrorClass.UNKNOWN);
    }

    private Replica copyAt(long position) {
        Replica follower = new Replica();
        follower.slot.markSynced(TERM, position);
        follower.cache.apply(
                CacheUpdate.decode(primary.cache.copyOf(List.of(primary.slot)).encode()));
        return follower;
    }

    @Test
    void a_retry_is_executed_only_after_the_last_write_of_its_pipeline() {
        primary.write(2);
        assertThat(primary.retry(1)).isEqualTo(ReplyCache.OVERTAKEN);
        assertThat(primary.retry(2)).isEqualTo(REPLY);
        assertThat(primary.retry(3)).isNull();
    }

    @Test
    void a_follower_takes_the_replies_only_at_the_same_position() {
        primary.write(1);
        assertThat(copyAt(0).retry(1)).isEqualTo(REPLY);
        assertUnknown(copyAt(1).retry(1));
    }

    @Test
    void the_reply_to_a_discarded_write_is_not_replayed() {
        primary.write(1);
        SlotReport recovered = new SlotReport(SLOT, TERM + 1, 0, false, false, 0);
        primary.cache.startTerm(
                primary.slot,
                TERM + 2,
                recovered,
                List.of(new SlotReplies(SLOT, TERM + 1, 0, TERM, List.of())));
        assertThat(primary.retry(1)).isNull();
    }

    @Test
    void a_release_spares_the_open_requests_and_never_reopens_one() {
        LongStream.rangeClosed(1, 3).forEach(primary::write);
        primary.cache.release(new Released(SESSION, 2, BitSet.valueOf(new long[] {0b1})));
        primary.cache.release(new Released(SESSION, 3, BitSet.valueOf(new long[] {0b110})));
        assertUnknown(primary.retry(1));
        assertThat(primary.retry(2)).isEqualTo(REPLY);
        assertUnknown(primary.retry(3));
    }

    @Test
    void a_write_whose_reply_was_dropped_for_memory_is_executed_nowhere_again() {
        LongStream.rangeClosed(1, 5_000).forEach(primary::write);
        primary.cache.shrink();
        assertThat(primary.memory.used(Purpose.REPLY_CACHE)).isZero();
        assertUnknown(primary.retry(5_000));
        assertUnknown(copyAt(0).retry(5_000));
        assertThat(primary.retry(5_001)).isNull();
    }

    @Test
    void the_replies_for_a_dead_node_outlast_the_longest_timeout_and_then_expire() {
        primary.write(1);
        primary.cache.tick(0);
        primary.cache.tick(100_000_000_000L);
        assertThat(primary.memory.used(Purpose.REPLY_CACHE)).isPositive();
        primary.cache.tick(200_000_000_000L);
        assertThat(primary.memory.used(Purpose.REPLY_CACHE)).isZero();
    }
}
