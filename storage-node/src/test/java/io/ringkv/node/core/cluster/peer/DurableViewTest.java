package io.ringkv.node.core.cluster.peer;

import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.Catalog;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.shared.SharedEpoch;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class DurableViewTest {
    private final List<Long> saving = new ArrayList<>();
    private final List<Long> adopted = new ArrayList<>();

    private DurableView durableView(long savedEpoch) {
        NodeDisk disk = new NodeDisk() {
            @Override
            public void registered(long incarnation, boolean doubtful) {
                throw new AssertionError("not part of this test");
            }

            @Override
            public void markSuspectAndExit(StoreException why) {
                throw new AssertionError("not part of this test", why);
            }

            @Override
            public void saveView(View view) {
                saving.add(view.epoch());
            }

            @Override
            public void saveCatalog(Catalog catalog) {
                throw new AssertionError("not part of this test");
            }

            @Override
            public void sync(long batch) {
                throw new AssertionError("a view is saved, not synced");
            }
        };
        DurableView durableView =
                new DurableView(disk, new SharedEpoch(), "", savedEpoch, Rules.ALL);
        durableView.listen((now, before, view) -> adopted.add(view.epoch()));
        return durableView;
    }

    private static void offer(DurableView durableView, View view) {
        durableView.offer(view);
    }

    @Test
    void a_view_is_adopted_only_once_it_is_on_the_disk() {
        DurableView durableView = durableView(0);
        offer(durableView, view(5, 5, "n1", "n1"));
        assertThat(durableView.epoch()).isZero();
        assertThat(saving).containsExactly(5L);
        durableView.saved(0, 5);
        assertThat(durableView.epoch()).isEqualTo(5);
        assertThat(adopted).containsExactly(5L);
    }

    @Test
    void older_and_duplicate_views_are_ignored() {
        DurableView durableView = durableView(0);
        offer(durableView, view(5, 5, "n1", "n1"));
        offer(durableView, view(5, 5, "n1", "n1"));
        offer(durableView, view(4, 4, "n1", "n1"));
        assertThat(saving).containsExactly(5L);
        assertThat(durableView.needsEpoch(5)).isFalse();
        assertThat(durableView.needsEpoch(6)).isTrue();
    }

    private static View withGap(View view, long from, long to) {
        return new View(
                view.clusterId(),
                view.clusterName(),
                view.epoch(),
                view.replicas(),
                view.virtualNodes(),
                view.members(),
                view.assignedSlots(),
                EpochGaps.NONE.with(from, to));
    }

    @Test
    void a_view_whose_history_lacks_an_epoch_seen_here_is_refused_however_new() {
        View outdated = withGap(view(900, 900, "n1", "n1"), 5, 899);
        DurableView durableView = durableView(0);
        offer(durableView, view(6, 6, "n1", "n1"));
        assertThat(durableView.isOutdated(outdated)).isTrue();
        offer(durableView, outdated);
        assertThat(durableView.needsEpoch(900))
                .as("a refused view is not requested again")
                .isFalse();
        assertThat(durableView(6).isOutdated(outdated)).as("after a restart").isTrue();
        assertThat(durableView(4).isOutdated(outdated)).isFalse();
        offer(durableView, withGap(view(901, 901, "n1", "n1"), 7, 900));
        assertThat(saving).containsExactly(6L, 901L);
    }

    @Test
    void views_are_adopted_one_after_the_other() {
        DurableView durableView = durableView(0);
        offer(durableView, view(5, 5, "n1", "n1"));
        offer(durableView, view(6, 6, "n1", "n1"));
        durableView.saved(0, 6);
        assertThat(adopted).containsExactly(5L, 6L);
    }

    @Test
    void requests_are_accepted_only_after_registration_and_with_the_promised_epoch() {
        DurableView durableView = durableView(6);
        offer(durableView, view(5, 5, "n1", "n1"));
        durableView.saved(0, 5);
        assertThat(durableView.accepting()).as("not registered").isFalse();
        durableView.registered(5);
        assertThat(durableView.accepting())
                .as("epoch 6 was promised before the restart")
                .isFalse();
        offer(durableView, view(6, 6, "n1", "n1"));
        durableView.saved(0, 6);
        assertThat(durableView.accepting()).isTrue();
    }

    @Test
    void the_epoch_of_the_registration_must_be_held_too() {
        DurableView durableView = durableView(0);
        durableView.registered(7);
        offer(durableView, view(6, 6, "n1", "n1"));
        durableView.saved(0, 6);
        assertThat(durableView.accepting()).isFalse();
    }
}
