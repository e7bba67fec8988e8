package io.ringkv.node.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Shards;
import io.ringkv.model.keys.Glob;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.message.Topic;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class SharedSubscriptionsTest {
    private final MemoryBudget budget = new MemoryBudget(1L << 30);
    private final SharedSubscriptions shared = new SharedSubscriptions(budget);

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Topic pattern(String text) {
        return new Topic(Topic.Kind.PATTERN, bytes(text));
    }

    private static List<Topic> patterns(String template, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> pattern(template.replace("#", Integer.toString(i))))
                .toList();
    }

    @Test
    void more_shards_take_no_more_memory() {
        List<Topic> topics = patterns("room:#:*", 1_000);
        topics.forEach(topic -> shared.set(0, topic, "n2", 1));
        long ofOneShard = budget.used(Purpose.SUBSCRIPTIONS);
        IntStream.range(1, Shards.MAX)
                .forEach(shard -> topics.forEach(topic -> shared.set(shard, topic, "n2", 1)));
        assertThat(budget.used(Purpose.SUBSCRIPTIONS)).isPositive().isEqualTo(ofOneShard);
        IntStream.range(0, Shards.MAX).forEach(shared::forget);
        assertThat(budget.used(Purpose.SUBSCRIPTIONS)).isZero();
        assertThat(shared.patterns().candidates(bytes("room:1:a"))).isEmpty();
    }

    @Test
    void a_shard_keeps_what_it_knows_when_another_loses_its_link() {
        Topic topic = pattern("a*");
        assertThat(shared.set(0, topic, "n2", 1)).isOne();
        assertThat(shared.set(1, topic, "n2", 1)).isOne();
        assertThat(shared.set(1, topic, "n2", 2)).isZero();
        assertThat(shared.set(1, topic, "n2", 0)).isEqualTo(-1);
        assertThat(shared.find(topic))
                .isEqualTo(new SharedSubscriptions.Entry(
                        topic, List.of(new SharedSubscriptions.Count("n2", 1, 1))));
    }

    @ParameterizedTest
    @CsvSource({
        "__keyspace@*__:session:#, __keyspace@0__:session:777",
        "room:#:*, room:777:join",
        "*:user:#:*, shop:user:777:cart"
    })
    void a_message_is_compared_with_few_of_many_patterns(String template, String channel) {
        List<Topic> topics = patterns(template, 20_000);
        assertThat(shared.patterns().admits(topics)).isTrue();
        topics.forEach(topic -> shared.set(0, topic, "n2", 1));
        assertThat(shared.patterns().candidates(bytes(channel)))
                .contains(topics.get(777))
                .hasSizeLessThan(50);
    }

    @Test
    void patterns_without_literal_text_are_limited() {
        assertThat(shared.patterns().admits(patterns("[#]*", 10_000))).isTrue();
        assertThat(shared.patterns().admits(patterns("[#]*", 10_001))).isFalse();
    }

    private static String text(SplittableRandom random, String alphabet) {
        return random.ints(random.nextInt(12), 0, alphabet.length())
                .mapToObj(i -> alphabet.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    @Test
    void the_index_finds_every_matching_pattern_in_the_order_of_subscription() {
        SplittableRandom random = new SplittableRandom(1);
        List<Topic> topics = Stream.generate(() -> pattern(text(random, "aaaabb**?[]^-\\")))
                .distinct()
                .limit(1_000)
                .toList();
        topics.forEach(topic -> shared.set(0, topic, "n2", 1));
        for (int i = 0; i < 1_000; i++) {
            byte[] channel = bytes(text(random, "aaaaaabbb*]-\\"));
            Predicate<Topic> matches = topic -> new Glob(topic.bytes()).matches(channel);
            assertThat(shared.patterns().candidates(channel).stream()
                            .filter(matches)
                            .toList())
                    .isEqualTo(topics.stream().filter(matches).toList());
        }
    }
}
