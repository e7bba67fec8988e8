package io.ringkv.search.lucene;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ringkv.search.command.Plan;
import io.ringkv.search.document.Document;
import io.ringkv.search.index.ScanIndex;
import io.ringkv.search.index.Segment;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.schema.VectorOptions;
import io.ringkv.search.vector.Metric;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;

class GraphTest {
    private static final int DIMENSIONS = 8;
    private static final int COUNT = GraphPlanner.DOCUMENTS_MIN + 100;

    private final Random random = new Random(1);
    private final ScanIndex exact = new ScanIndex(ScanIndex.Commit.EMPTY, commit -> {});

    @TempDir
    Path directory;

    private Fixture fixture;
    private LuceneIndex index;

    @BeforeEach
    void open() {
        use(Metric.L2, 30, Fixture.HEAP_BYTES);
    }

    @AfterEach
    void close() {
        index.close();
    }

    private void use(Metric metric, int buildCandidates, long heapBytes) {
        String common = " TYPE FLOAT32 DIM " + DIMENSIONS + " DISTANCE_METRIC " + metric;
        fixture = new Fixture("SCHEMA v VECTOR HNSW 10" + common + " M 8 EF_CONSTRUCTION "
                + buildCandidates + " flat VECTOR FLAT 6" + common + " tag TAG");
        index = fixture.open(directory, heapBytes);
    }

    private float[] vector() {
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = (float) (3 * random.nextGaussian());
        }
        return vector;
    }

    private void put(IntStream keys) {
        for (int key : keys.toArray()) {
            byte[] blob = Fixture.blob(vector());
            Document document = fixture.hash(
                    "key" + key, blob, blob, Fixture.bytes(key % 4 == 0 ? "rare" : "common"));
            index.put(document);
            exact.put(document);
        }
    }

    private void remove(IntStream keys) {
        keys.mapToObj(key -> Fixture.bytes("key" + key)).forEach(key -> {
            index.remove(key);
            exact.remove(key);
        });
    }

    private void settle() {
        Fixture.commit(index, 1);
        Fixture.awaitMerges(index);
        index.releaseMemory();
    }

    private List<Integer> graphSizes(int field) {
        try (Snapshot snapshot = index.snapshot()) {
            return snapshot.segments().stream()
                    .filter(segment -> segment.graph(fixture.schema.fields().get(field)) != null)
                    .map(Segment::size)
                    .toList();
        }
    }

    @Test
    void a_merge_waits_until_the_disk_has_room_for_it() {
        fixture.spareDiskBytes = () -> 1_000;
        put(IntStream.range(0, COUNT));
        settle();
        settle();
        assertThat(index.awaitsDiskSpace()).isTrue();
        assertThat(graphSizes(0)).isEmpty();

        fixture.spareDiskBytes = () -> Long.MAX_VALUE;
        settle();

        assertThat(index.awaitsDiskSpace()).isFalse();
        assertThat(graphSizes(0)).containsExactly(COUNT);
    }

    @Test
    void a_merge_whose_space_is_taken_meanwhile_stops_and_is_repeated() {
        fixture.spareDiskBytes =
                () -> Thread.currentThread().getName().equals("search-merge") ? 0 : Long.MAX_VALUE;
        put(IntStream.range(0, COUNT));
        settle();
        assertThat(graphSizes(0)).isEmpty();

        fixture.spareDiskBytes = () -> Long.MAX_VALUE;
        settle();

        assertThat(graphSizes(0)).containsExactly(COUNT);
    }

    private double recall(String filter) {
        int found = 0;
        for (int i = 0; i < 20; i++) {
            Plan plan = fixture.plan(filter + "=>[KNN 10 @v $v EF_RUNTIME 40]", "", vector());
            List<String> nearest = Fixture.search(exact, plan);
            found += (int) Fixture.search(index, plan).stream()
                    .filter(nearest::contains)
                    .count();
        }
        return found / 200.0;
    }

    @ParameterizedTest
    @EnumSource(names = {"L2", "IP"})
    void a_graph_finds_most_neighbors_with_a_filter_and_deletions_and_after_reopening(
            Metric metric) {
        close();
        use(metric, 40, Fixture.HEAP_BYTES);
        put(IntStream.range(0, COUNT));
        settle();
        assertThat(graphSizes(0)).containsExactly(COUNT);
        assertThat(graphSizes(1)).isEmpty();
        assertThat(recall("*")).isGreaterThan(0.9);
        remove(IntStream.range(0, 500));
        assertThat(recall("(@tag:{common})")).isGreaterThan(0.9);
        assertThat(recall("(@tag:{rare})")).isEqualTo(1);
        Fixture.commit(index, 2);
        close();
        use(metric, 40, Fixture.HEAP_BYTES);
        assertThat(graphSizes(0)).containsExactly(COUNT);
        assertThat(recall("*")).isGreaterThan(0.9);
    }

    @Test
    void a_search_gives_up_after_its_visits() {
        put(IntStream.range(0, COUNT));
        settle();
        try (Snapshot snapshot = index.snapshot()) {
            Segment.VectorGraph graph = Objects.requireNonNull(
                    snapshot.segments().get(0).graph(fixture.schema.fields().get(0)));
            assertThat(graph.nearest(vector(), 10, document -> document % 2 == 0, 20))
                    .isNull();
            int[] found = Objects.requireNonNull(
                    graph.nearest(vector(), 10, document -> document % 2 == 0, COUNT));
            assertThat(IntStream.of(found)).hasSize(10).allMatch(document -> document % 2 == 0);
        }
    }

    @Test
    void an_idle_index_takes_many_overwrites_into_its_graph_but_not_a_few() {
        put(IntStream.range(0, COUNT));
        settle();
        put(IntStream.range(COUNT - 800, COUNT + 400));
        settle();
        assertThat(graphSizes(0)).containsExactly(COUNT);
        settle();
        assertThat(graphSizes(0)).containsExactly(COUNT + 400);
        assertThat(recall("*")).isGreaterThan(0.9);
        put(IntStream.range(2 * COUNT, 2 * COUNT + 10));
        settle();
        settle();
        assertThat(graphSizes(0)).containsExactly(COUNT + 400);
    }

    @Test
    @Tag("thorough")
    void a_graph_of_which_little_is_left_becomes_flat() {
        put(IntStream.range(0, COUNT));
        settle();
        remove(IntStream.range(100, COUNT));
        settle();
        settle();
        assertThat(graphSizes(0)).isEmpty();
        assertThat(recall("*")).isEqualTo(1);
    }

    @Test
    void a_graph_that_is_being_built_counts_as_heap_and_ends_when_the_index_closes() {
        close();
        use(Metric.L2, 3_200, Fixture.HEAP_BYTES);
        put(IntStream.range(0, 3 * COUNT));
        index.releaseMemory();
        await().atMost(Duration.ofMinutes(1)).until(() -> index.heapBytes() > 100L * COUNT);
        index.close();
        Fixture.awaitMerges(index);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_graph_waits_while_another_index_builds_one(boolean closesMeanwhile) {
        fixture.graphTurn.acquireUninterruptibly();
        put(IntStream.range(0, COUNT));
        index.releaseMemory();
        await().atMost(Duration.ofMinutes(1)).until(fixture.graphTurn::hasQueuedThreads);
        assertThat(index.heapBytes()).isLessThan(100L * COUNT);
        assertThat(recall("*")).isEqualTo(1);

        if (closesMeanwhile) {
            index.close();
            Fixture.awaitMerges(index);
        } else {
            fixture.graphTurn.release();
            settle();
            assertThat(graphSizes(0)).containsExactly(COUNT);
        }
        assertThat(fixture.graphTurn.availablePermits()).isEqualTo(closesMeanwhile ? 0 : 1);
    }

    @Test
    @Tag("thorough")
    void a_graph_is_not_built_again_in_a_heap_that_has_become_too_small() {
        put(IntStream.range(0, 20_000));
        settle();
        settle();
        assertThat(graphSizes(0)).containsExactly(20_000);
        Fixture.commit(index, 2);
        close();
        use(Metric.L2, 30, 5 << 20);
        remove(IntStream.range(0, 6_000));
        settle();
        settle();
        assertThat(graphSizes(0)).isEmpty();
        assertThat(recall("*")).isEqualTo(1);
    }

    @Test
    @Tag("thorough")
    void graphs_stay_within_the_heap() {
        close();
        use(Metric.L2, 30, 5 << 20);
        put(IntStream.range(0, 30_000));
        IntStream.range(0, 4).forEach(i -> settle());
        assertThat(graphSizes(0)).hasSizeBetween(3, 7).allMatch(size -> size < 10_000);
    }

    @Test
    @Tag("thorough")
    void recall_lasts_while_all_vectors_are_replaced_several_times() {
        put(IntStream.range(0, 20_000));
        settle();
        for (int round = 0; round < 20; round++) {
            put(random.ints(5_000, 0, 20_000));
            settle();
            assertThat(graphSizes(0)).hasSizeLessThan(4);
        }
        assertThat(recall("*")).isGreaterThan(0.95);
    }

    @Test
    void vectors_may_have_the_most_dimensions() {
        close();
        fixture =
                new Fixture("SCHEMA v VECTOR HNSW 6 TYPE FLOAT32 DISTANCE_METRIC COSINE DIM 32768");
        index = fixture.open(directory);
        float[] vector = new float[VectorOptions.DIMENSIONS_MAX];
        index.put(fixture.hash("zero", Fixture.blob(vector)));
        vector[vector.length - 1] = 2;
        index.put(fixture.hash("last", Fixture.blob(vector)));
        index.releaseMemory();
        assertThat(Fixture.search(index, fixture.plan("*=>[KNN 2 @v $v]", "", vector)))
                .containsExactly("last", "zero");
    }
}
