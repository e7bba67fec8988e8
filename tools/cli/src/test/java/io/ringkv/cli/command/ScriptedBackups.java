package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs {@code kv backup} against a one-node cluster with scripted replies. Only its key {@code a} exists. */
abstract class ScriptedBackups extends InProcessKv {
    static final long FUTURE_EXPIRY_MS = System.currentTimeMillis() + 3_600_000;

    @TempDir
    Path dir;

    final List<Reply> pages = new ArrayList<>();
    final ConcurrentLinkedQueue<Request> written = new ConcurrentLinkedQueue<>();
    long existingKeys;

    /** Returns the reply to a write, which may be a batch. */
    Function<Request, Reply> writeReply = write -> Reply.ok();

    final AtomicLong nowMs = new AtomicLong(System.currentTimeMillis());

    @BeforeEach
    void fill() {
        pages.add(page(0, entry("a", "1", Row.NEVER), entry("b\n", "\u0000", FUTURE_EXPIRY_MS)));
        pages.add(page(0));
        pages.add(page(3, entry("a", "3", Row.NEVER)).with("last", 1));
    }

    static Reply page(int database, ListedKey... keys) {
        return Reply.ok().with("db", database).withBlock(ListedKeys.encode(List.of(keys)));
    }

    static ListedKey entry(String key, String value, long expiryMs) {
        return new ListedKey(bytes(key), new Version(1, 1), expiryMs, bytes(value));
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private @Nullable Reply reply(Request request) {
        if (request.verb() == Verb.STATUS) {
            return Reply.ok().with("cross-slot", "relaxed");
        }
        if (request.verb() == Verb.COUNT) {
            return Reply.ok().with("keys", 0).with("db3", existingKeys);
        }
        if (List.of(Verb.PUT, Verb.BATCH, Verb.DELETE).contains(request.verb())) {
            // The library repeats a write whose reply is late, and a real node applies it once.
            String id = request.option(Option.REQUEST_ID);
            boolean isRetry = id != null
                    && List.copyOf(written).stream()
                            .anyMatch(earlier -> id.equals(earlier.option(Option.REQUEST_ID)));
            if (!isRetry) {
                written.add(request);
            }
            return writeReply.apply(request);
        }
        if (request.verb() == Verb.EXISTS) {
            return request.argument(0).equals("a") ? Reply.ok() : Reply.notFound();
        }
        if (request.verb() != Verb.BACKUP) {
            return null;
        }
        return switch (request.argument(0)) {
            case "BEGIN" ->
                Reply.ok()
                        .withItem(Item.of("NODE", "n1", server))
                        .with("backup", "b1")
                        .with("epoch", 3)
                        .with("at-ms", nowMs.addAndGet(1_000))
                        .with("held-us", 700)
                        .with("cross-slot", "strict")
                        .withBlock(Catalog.NONE.encode());
            case "SAVED" -> Reply.ok();
            default -> pages.get((int) request.longOption(Option.POS, 0));
        };
    }

    int run(String... args) throws IOException {
        out.reset();
        err.reset();
        return kvAgainst(this::reply, args);
    }

    Path createBackup(String... options) throws IOException {
        assertThat(run(Stream.concat(
                                Stream.of("backup", "create", dir.toString()), Stream.of(options))
                        .toArray(String[]::new)))
                .as(err())
                .isZero();
        return Path.of(out().strip());
    }

    static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }
}
