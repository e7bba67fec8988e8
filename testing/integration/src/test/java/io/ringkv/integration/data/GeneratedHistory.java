package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.commands.RandomCommands;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Writes random commands on all data types to a Redis, with short and long TTLs, scripts, and several databases. */
final class GeneratedHistory {
    static final List<Integer> DATABASES = List.of(0, 3, 15);

    private static final int SHORT_TTL_MS_MAX = 150;

    /** KEY is a random key, DB a database, SOON a short TTL, and LATER a deadline that outlasts the test. */
    private static final List<String> TEMPLATES = List.of(
            "SELECT DB",
            "SET KEY 1 PX SOON",
            "SET KEY 2 PXAT LATER",
            "SET KEY 3 KEEPTTL",
            "PSETEX KEY SOON 4",
            "GETEX KEY PX SOON",
            "INCR KEY",
            "INCRBYFLOAT KEY 0.5",
            "HINCRBYFLOAT KEY DB 0.25",
            "RPUSH KEY SOON",
            "XADD KEY MAXLEN ~ 2 LIMIT 200 * LIMIT 1",
            "XTRIM KEY MINID ~ 1 LIMIT 200",
            "PEXPIRE KEY SOON",
            "PEXPIRE KEY SOON LT",
            "PEXPIREAT KEY LATER GT",
            "PEXPIREAT KEY 4000000020000 GT",
            "PERSIST KEY",
            "RENAME KEY KEY",
            "COPY KEY KEY db DB REPLACE",
            "MOVE KEY DB",
            "EVAL redis.call('restore',ARGV[2],ARGV[3],redis.call('dump',ARGV[1]),'REPLACE') 0 KEY KEY SOON",
            "EVAL redis.call('set',ARGV[1],redis.call('time')[2])redis.call('select',ARGV[2])redis.call('sadd',ARGV[1],1) 0 KEY DB");

    private final SplittableRandom random;
    private final RandomCommands commands;
    private final int port;

    /** A whole minute, to which the comparison rounds. */
    private final long laterMs = (System.currentTimeMillis() / 60_000 + 60) * 60_000;

    private int database = 3;

    GeneratedHistory(long seed, int port) throws IOException {
        random = new SplittableRandom(seed);
        commands = new RandomCommands(seed);
        this.port = port;
    }

    /** Returns once every short TTL has run out, so that the data no longer changes. */
    void write(int count) {
        try (RespWire wire = new RespWire(port)) {
            // A replica that is attached meanwhile gets this write without a SELECT.
            wire.call("SELECT", "" + database);
            wire.call("INCR", "batches");
            int refused = 0;
            for (int i = 0; i < count; i++) {
                refused += wire.call(random.nextBoolean() ? commands.next() : fromTemplate(i))
                                .startsWith("-")
                        ? 1
                        : 0;
            }
            assertThat(refused).as("commands that Redis refused").isLessThan(count / 2);

            wire.call("SET", "timer", "", "PX", "" + SHORT_TTL_MS_MAX);
            Await.until(
                    "the short TTLs run out",
                    Tool.TIMEOUT,
                    () -> wire.call("EXISTS", "timer").equals(":0\r\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The keys change over time, so that later commands do not overwrite the effects of all earlier ones. */
    private List<String> fromTemplate(int step) {
        List<String> words = new ArrayList<>();
        for (String word : TEMPLATES.get(random.nextInt(TEMPLATES.size())).split(" ", -1)) {
            words.add(
                    switch (word) {
                        case "KEY" -> "key" + (step / 20 + random.nextInt(3));
                        case "DB" -> "" + DATABASES.get(random.nextInt(DATABASES.size()));
                        case "SOON" -> "" + random.nextInt(1, SHORT_TTL_MS_MAX);
                        case "LATER" -> "" + laterMs;
                        default -> word;
                    });
        }
        if (words.get(0).equals("SELECT")) {
            database = Integer.parseInt(words.get(1));
        }
        return words;
    }
}
