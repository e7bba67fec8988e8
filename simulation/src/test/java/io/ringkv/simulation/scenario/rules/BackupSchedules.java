package io.ringkv.simulation.scenario.rules;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The schedule of {@link RuleScheduleTest} for backups. */
final class BackupSchedules {
    private static final int TRIES = 60;

    private BackupSchedules() {}

    /**
     * One primary has taken its snapshot, and the request reaches another primary much later. Meanwhile a client writes
     * to the first, and then to the second.
     */
    static void aPrimaryTakesItsSnapshotLate(RuleFixture fixture) {
        Script script = fixture.script;
        String lateKey = script.keyOf(fixture.third);
        for (int i = 0; i < TRIES; i++) {
            Supplier<@Nullable Reply> pendingBackup = script.begin(
                    fixture.primary,
                    Request.builder(Verb.BACKUP).argument("BEGIN").build());
            script.seconds(i * 0.0001);
            script.cut(fixture.primary, fixture.third);
            script.seconds(0.005);
            String value = "value" + i;
            fixture.put(fixture.primary, value);
            Supplier<@Nullable Reply> second = script.begin(fixture.third, put(lateKey, value));
            script.seconds(0.1);
            script.heal();
            script.waitFor(
                    "both replies", () -> pendingBackup.get() != null && second.get() != null);
            Reply backup = pendingBackup.get();
            if (backup != null && !backup.isError()) {
                Map<String, String> values = read(script, backup);
                if (value.equals(values.get(lateKey))
                        && !value.equals(values.get(RuleFixture.KEY))) {
                    script.violated("a backup has the second write without the first: " + values);
                }
            }
        }
    }

    private static Request put(String key, String value) {
        return Request.builder(Verb.PUT)
                .argument(key)
                .value(value.getBytes(StandardCharsets.UTF_8))
                .build();
    }

    static Map<String, String> read(Script script, Reply backup) {
        Map<String, String> values = new TreeMap<>();
        for (Item nodeItem : backup.items()) {
            SimHost node = script.cluster().nodes().stream()
                    .filter(host -> host.name().equals(nodeItem.word(1)))
                    .findFirst()
                    .orElseThrow();
            Reply page = Reply.ok();
            for (int number = 0; page.field("last") == null; number++) {
                page = script.call(
                        node,
                        Request.builder(Verb.BACKUP)
                                .option(Option.POS, number)
                                .argument("READ")
                                .argument(String.valueOf(backup.field("backup")))
                                .build());
                byte[] block = page.block();
                for (ListedKey listedKey : ListedKeys.decode(block == null ? new byte[0] : block)) {
                    values.put(text(listedKey.key()), text(listedKey.value()));
                }
            }
        }
        return values;
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }
}
