package io.ringkv.node.core.storage.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestConfigs;
import io.ringkv.node.core.TestViews;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

class AccessTimesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int SLOT = ScriptedNode.SLOT;
    private static final Key KEY = new Key(SLOT, new byte[] {1});
    private static final Key OTHER = new Key(SLOT, new byte[] {2});

    private final AccessTimes accessTimes =
            new AccessTimes(TestConfigs.limited(new StoreLimit(1 << 20, Eviction.ALLKEYS_LRU)));

    @Test
    void the_key_that_was_used_later_has_the_higher_time() {
        for (long start : new long[] {-SECOND, 0, SECOND << 21, Long.MAX_VALUE / 2}) {
            accessTimes.recordAccess(start, KEY);
            accessTimes.recordAccess(start + SECOND, OTHER);
            long now = start + 2 * SECOND;
            assertThat(accessTimes.of(now, KEY))
                    .as("from " + start)
                    .isLessThan(accessTimes.of(now, OTHER));
            accessTimes.recordAccess(now, KEY);
            assertThat(accessTimes.of(now, KEY))
                    .as("from " + start)
                    .isGreaterThan(accessTimes.of(now, OTHER));
        }
    }

    @Test
    void a_time_does_not_change_until_the_next_use() {
        accessTimes.recordAccess(5 * SECOND, KEY);
        long time = accessTimes.of(5 * SECOND, KEY);
        for (int millis = 0; millis < 10; millis++) {
            long now = 3_000 * SECOND + millis * 1_000_000;
            assertThat(accessTimes.of(now, KEY)).as("after " + millis).isEqualTo(time);
        }
    }

    /** Otherwise a key that is read all the time would be evicted as soon as its slot returns to this node. */
    @Test
    void the_keys_of_a_slot_count_as_accessed_when_this_node_becomes_its_primary() {
        accessTimes.recordAccess(SECOND, KEY);
        accessTimes.recordAccess(3 * SECOND, OTHER);
        View asPrimary = TestViews.view(5, 5, "n1", "n1");
        View asReplica = TestViews.view(6, 6, "n2", "n1");
        accessTimes.adopted(2 * SECOND, asPrimary, asReplica);
        assertThat(accessTimes.of(4 * SECOND, KEY)).isLessThan(accessTimes.of(4 * SECOND, OTHER));
        accessTimes.adopted(4 * SECOND, asReplica, TestViews.view(7, 7, "n1", "n1"));
        assertThat(accessTimes.of(4 * SECOND, KEY)).isEqualTo(accessTimes.of(4 * SECOND, OTHER));
    }
}
