package io.ringkv.integration.faults;

import io.lettuce.core.RedisClient;

import org.redisson.Redisson;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Java clients of {@link SentinelClientsTest}. */
final class SentinelWriter {

    private SentinelWriter() {}

    public static void main(String[] arguments) throws InterruptedException {
        String name = arguments[0];
        BiConsumer<String, String> set = connect(
                name,
                Stream.of(System.getenv("SENTINEL_HOSTS").split(",", -1))
                        .map(host -> host + ":26379")
                        .toList());
        long number = 1;
        while (true) {
            try {
                set.accept(name + ":" + number, Long.toString(number));
                System.out.println("done " + number++);
            } catch (RuntimeException e) {
                System.out.println("failed: " + e);
            }
            Thread.sleep(100);
        }
    }

    private static BiConsumer<String, String> connect(String name, List<String> sentinels) {
        if (name.equals("jedis")) {
            return RedisSentinelClient.builder()
                    .masterName("mymaster")
                    .sentinels(
                            sentinels.stream().map(HostAndPort::from).collect(Collectors.toSet()))
                    .build()::set;
        }
        if (name.equals("lettuce")) {
            return RedisClient.create(
                            "redis-sentinel://" + String.join(",", sentinels) + "#mymaster")
                    .connect()
                    .sync()::set;
        }
        Config config = new Config().setCodec(StringCodec.INSTANCE);
        sentinels.forEach(address -> config.useSentinelServers()
                .setMasterName("mymaster")
                .addSentinelAddress("redis://" + address));
        var redisson = Redisson.create(config);
        return (key, value) -> redisson.getBucket(key).set(value);
    }
}
