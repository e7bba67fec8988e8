package io.ringkv.node.core.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestConfigs;
import io.ringkv.node.core.TestViews;
import io.ringkv.node.core.config.Eviction;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

class AccessTimesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int SLOT = ScriptedNode.SLOT;
    private static final Key KEY = new Key(SLOT, new byte[] {1});
    private static final Key OTHER = new Key(SLOT, new byte[] {2});

    private final AccessTimes uses =
            new AccessTimes(TestConfigs.limited(new StoreLimit(1 << 20, Eviction.ALLKEYS_LRU)));

    @Test
    void the_key_that_was_used_later_has_the_higher_time() {
        for (long start : new long[] {-SECOND, 0, SECOND << 21, Long.MAX_VALUE / 2}) {
            uses.recordAccess(start, KEY);
            uses.recordAccess(start + SECOND, OTHER);
            long now = start + 2 * SECOND;
            assertThat(uses.of(now, SLOT, KEY))
                    .as("from " + start)
                    .isLessThan(uses.of(now, SLOT, OTHER));
            uses.recordAccess(now, KEY);
            assertThat(uses.of(now, SLOT, KEY))
                    .as("from " + start)
                    .isGreaterThan(uses.of(now, SLOT, OTHER));
        }
    }

    @Test
    void a_time_does_not_change_until_the_next_use() {
        uses.recordAccess(5 * SECOND, KEY);
        long time = uses.of(5 * SECOND, SLOT, KEY);
        for (int millis = 0; millis < 10; millis++) {
            long now = 3_000 * SECOND + millis * 1_000_000;
            assertThat(uses.of(now, SLOT, KEY)).as("after " + millis).isEqualTo(time);
        }
    }

    /** Otherwise a key that is read all the time would be evicted as soon as its slot returns to this node. */
    @Test
    void what_another_node_led_counts_as_used_when_this_one_took_it_over() {
        uses.recordAccess(SECOND, KEY);
        uses.recordAccess(3 * SECOND, OTHER);
        View led = TestViews.view(5, 5, "n1", "n1");
        View lost = TestViews.view(6, 6, "n2", "n1");
        uses.adopted(2 * SECOND, led, lost);
        assertThat(uses.of(4 * SECOND, SLOT, KEY)).isLessThan(uses.of(4 * SECOND, SLOT, OTHER));
        uses.adopted(4 * SECOND, lost, TestViews.view(7, 7, "n1", "n1"));
        assertThat(uses.of(4 * SECOND, SLOT, KEY)).isEqualTo(uses.of(4 * SECOND, SLOT, OTHER));
    }
}
