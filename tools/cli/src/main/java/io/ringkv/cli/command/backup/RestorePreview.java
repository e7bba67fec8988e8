package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.transfer.content.RequestPipeline;
import io.ringkv.client.RingKvClient;
import io.ringkv.hashing.Slots;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Finds out which keys of a running cluster a restore would overwrite. */
final class RestorePreview implements RequestPipeline.ReplyHandler {
    private static final int NAMED_KEYS_MAX = 20;

    private record Asked(int database, String key) {}

    private final Deque<Asked> inFlight = new ArrayDeque<>();
    private final long[] selected = new long[Slots.DATABASES];
    private final long[] existing = new long[Slots.DATABASES];
    private final List<Asked> named = new ArrayList<>();

    private RestorePreview() {}

    static RestorePreview of(CommonOptions options, BackupChain backup, RestoreScope scope)
            throws IOException {
        RestorePreview preview = new RestorePreview();
        RequestPipeline pipeline = new RequestPipeline(options.requestTimeout(), preview);
        long now = System.currentTimeMillis();
        try (RingKvClient client = ClusterClient.connect(options, "kv-restore")) {
            backup.forEach(scope::hasDatabase, new BackupChain.Entries() {
                @Override
                public void string(int database, Request put) {
                    ask(database, put.key(), BackupChain.expiryMs(put));
                }

                @Override
                public void part(int database, CollectionPart part) {
                    if (part.isFirst()) {
                        ask(database, part.key(), part.expiryMs());
                    }
                }

                private void ask(int database, byte[] key, long expiryMs) {
                    if (scope.hasKey(key) && BackupChain.isLive(expiryMs, now)) {
                        preview.inFlight.add(new Asked(database, KeyText.of(key)));
                        pipeline.sendUnordered(
                                client.database(database), Request.of(Verb.EXISTS, key, null));
                    }
                }
            });
            pipeline.finish();
        }
        return preview;
    }

    @Override
    public void onReply(Reply reply) {
        if (reply.isError()) {
            throw new CommandException(ExitCode.of(reply), reply.text() + "; no key was restored");
        }
        Asked asked = inFlight.remove();
        selected[asked.database]++;
        if (reply.isOk()) {
            existing[asked.database]++;
            if (named.size() < NAMED_KEYS_MAX) {
                named.add(asked);
            }
        }
    }

    @Override
    public void onFailure(int exitCode, String why) {
        throw new CommandException(exitCode, why + "; no key was restored");
    }

    long selected() {
        return LongStream.of(selected).sum();
    }

    long overwritten() {
        return LongStream.of(existing).sum();
    }

    Report report() {
        Report report = new Report(
                "databases", List.of("database", "keys", "new", "overwritten", "such-as"));
        for (int database = 0; database < Slots.DATABASES; database++) {
            int number = database;
            if (selected[number] > 0) {
                report.row(
                        number,
                        selected[number],
                        selected[number] - existing[number],
                        existing[number],
                        named.stream()
                                .filter(key -> key.database == number)
                                .map(Asked::key)
                                .collect(Collectors.joining(" ")));
            }
        }
        return report;
    }
}
