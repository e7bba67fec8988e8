package io.ringkv.cli.command.check;

import io.ringkv.cli.command.output.Report;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** A server's reply to {@code INFO process}. Fields that its platform lacks are unknown. */
record ServerProcessInfo(String version, String jvm, String uptime, long clock, long filesMax) {
    static ServerProcessInfo of(Reply info) {
        Map<String, String> fields = new HashMap<>();
        for (Item item : info.items()) {
            fields.put(item.word(0), item.word(1));
        }
        return new ServerProcessInfo(
                fields.getOrDefault("version", "unknown"),
                fields.getOrDefault("jvm", "unknown"),
                fields.getOrDefault("uptime", "unknown"),
                number(fields.get("clock")),
                number(fields.get("files-max")));
    }

    private static long number(@Nullable String text) {
        return text != null && Report.cell(text) instanceof Long number ? number : -1;
    }

    String summary() {
        return "version " + version + ", up " + uptime;
    }
}
