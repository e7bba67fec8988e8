package io.ringkv.node.core.replication.primary;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;

import org.junit.jupiter.api.Test;

class PendingWritesTest {
    private final PendingWrites pending = new PendingWrites(Level.QUORUM);

    private void add(Level level, long... sequences) {
        byte[] key = {'k'};
        Operation operation = new Operation(
                1,
                1,
                new DataRequest(
                        new VerbAction(Verb.PUT, key, key, VerbOptions.NONE),
                        new Route(0, level, Route.Scope.SLOT, false),
                        Origin.DEFAULT),
                new Key[] {new Key(0, key)},
                0,
                0,
                null,
                null,
                null,
                null);
        for (long sequence : sequences) {
            pending.add(
                    new PendingWrite(operation, new Version(1, sequence), sequence, Reply.ok()));
        }
    }

    @Test
    void retried_writes_are_sorted_in_among_newer_ones() {
        add(Level.ALL, 3, 5, 1, 4, 5, 6);

        assertThat(pending.removeAll())
                .extracting(PendingWrite::sequence)
                .containsExactly(1L, 3L, 4L, 5L, 5L, 6L);
        assertThat(pending.isEmpty()).isTrue();
    }

    @Test
    void a_write_at_level_all_does_not_block_writes_at_quorum() {
        add(Level.ALL, 1);
        add(Level.QUORUM, 2, 3);

        assertThat(pending.poll(2).sequence()).isEqualTo(2);
        assertThat(pending.poll(2)).isNull();
        pending.removeIf(write -> write.sequence() == 3);

        assertThat(pending.firstSequenceAt(Level.QUORUM)).isEqualTo(Long.MAX_VALUE);
        assertThat(pending.firstSequenceAt(Level.ALL)).isEqualTo(1);
        assertThat(pending.isEmpty()).isFalse();
    }
}
