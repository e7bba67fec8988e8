package io.ringkv.model.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

class MemoryBudgetTest {
    private static final long MIB = 1 << 20;
    private static final long TOTAL = 128 * MIB;

    private final MemoryBudget budget = new MemoryBudget(TOTAL);
    private final MemoryAccount shard = budget.openAccount();
    private final MemoryAccount otherShard = budget.openAccount();

    private static Reservation fill(MemoryAccount account, Purpose purpose) {
        Reservation reservation = account.reservation(purpose);
        for (boolean fits = true; fits; ) {
            fits = reservation.tryAdd(10_000);
        }
        return reservation;
    }

    private long used() {
        return Stream.of(Purpose.values()).mapToLong(budget::used).sum();
    }

    @Test
    void all_purposes_of_all_shards_together_stay_within_the_budget_and_none_starves() {
        List<Reservation> all = Stream.of(shard, otherShard)
                .parallel()
                .flatMap(account ->
                        Stream.of(Purpose.values()).map(purpose -> fill(account, purpose)))
                .toList();
        assertThat(used()).isBetween(TOTAL * 3 / 4, TOTAL);
        long unit = 32 << 10;
        long guaranteed = budget.reserveBytes() / Purpose.values().length / unit * unit;
        assertThat(Purpose.values()).allMatch(purpose -> budget.used(purpose) >= guaranteed);
        all.forEach(Reservation::releaseAll);
        assertThat(used()).isZero();
    }

    @Test
    void one_shard_may_take_what_the_others_do_not_use() {
        assertThat(fill(shard, Purpose.COMMANDS).bytes()).isGreaterThan(TOTAL * 3 / 4);
        assertThat(fill(otherShard, Purpose.COMMANDS).bytes()).isZero();
    }

    @Test
    void only_small_requests_use_the_reserve() {
        fill(shard, Purpose.REQUESTS);
        Reservation requests = otherShard.reservation(Purpose.REQUESTS);
        assertThat(requests.admits(MemoryBudget.SMALL_BYTES)).isTrue();
        assertThat(requests.admits(MemoryBudget.SMALL_BYTES + 1)).isFalse();
        shard.reservation(Purpose.REPLICATION).add(TOTAL);
        assertThat(requests.admits(1)).isFalse();
    }

    @Test
    void one_large_item_may_exceed_the_limit_of_its_purpose_but_not_the_budget() {
        Reservation input = shard.reservation(Purpose.INPUT);
        assertThat(input.tryAdd(TOTAL)).isFalse();
        assertThat(input.tryAdd(budget.limit(Purpose.INPUT) + MIB)).isTrue();
        assertThat(input.tryAdd(MIB)).isFalse();
    }

    @Test
    void the_shard_that_holds_most_must_shrink_when_others_need_the_memory() {
        Reservation small = shard.reservation(Purpose.TRACKED_KEYS);
        small.add(MIB);
        Reservation large = fill(otherShard, Purpose.TRACKED_KEYS);
        assertThat(large.mustShrink()).isFalse();
        fill(shard, Purpose.REQUESTS);
        assertThat(large.mustShrink()).isTrue();
        assertThat(small.mustShrink()).isFalse();
    }

    @Test
    void a_shard_that_stops_releases_everything_once() {
        Reservation inBackground = fill(shard, Purpose.COMMANDS);
        shard.close();
        inBackground.releaseAll();
        assertThat(used()).isZero();
    }
}
