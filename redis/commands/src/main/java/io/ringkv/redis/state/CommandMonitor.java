package io.ringkv.redis.state;

import io.ringkv.model.actor.WallClock;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Describes the commands of a server's clients for {@code MONITOR}. */
public final class CommandMonitor {
    private static final int WORD_BYTES_MAX = 1_024;
    private static final int LINE_CHARS_MAX = 16 << 10;

    private final WallClock clock;
    private @Nullable Consumer<byte[]> receiver;

    public CommandMonitor(WallClock clock) {
        this.clock = clock;
    }

    /** @param lines null while nobody monitors */
    public void sendTo(@Nullable Consumer<byte[]> lines) {
        receiver = lines;
    }

    /** As in Redis, administrative commands are left out. */
    public void report(Args args, int database, String address) {
        if (receiver != null && !args.command().has(Flag.ADMIN)) {
            report(
                    args.command().has(Flag.SECRET) ? args.words().subList(0, 1) : args.words(),
                    database,
                    address);
        }
    }

    /** Reports a verb of the text protocol if it uses keys, and each part of a batch. */
    public void report(Request request, int database, String address) {
        if (receiver == null || !request.verb().isData()) {
            return;
        }
        List<byte[]> words = new ArrayList<>(request.arguments());
        words.add(0, request.verb().name().getBytes(StandardCharsets.US_ASCII));
        if (request.value() != null) {
            words.add(request.requiredValue());
        }
        int selected = request.has(Option.DB) ? request.database() : database;
        if (request.invocation() instanceof Args command) {
            report(command, selected, address);
        } else {
            report(words, selected, address);
        }
        request.parts().forEach(part -> report(part, selected, address));
    }

    private void report(List<byte[]> words, int database, String address) {
        send(describe(words, database, address));
    }

    public boolean isActive() {
        return receiver != null;
    }

    /** Sends a description with the current time, if a client runs {@code MONITOR}. */
    public void send(String description) {
        long millis = clock.millis();
        if (receiver != null) {
            receiver.accept(String.format(
                            Locale.ROOT, "%d.%03d000 %s", millis / 1000, millis % 1000, description)
                    .getBytes(StandardCharsets.UTF_8));
        }
    }

    public static String describe(List<byte[]> words, int database, String address) {
        StringBuilder line = new StringBuilder("[" + database + " " + address + "]");
        int next = 0;
        while (next < words.size() && line.length() < LINE_CHARS_MAX) {
            appendQuoted(words.get(next++), line);
        }
        if (next < words.size()) {
            line.append(" \"... (").append(words.size() - next).append(" more arguments)\"");
        }
        return line.toString();
    }

    private static void appendQuoted(byte[] word, StringBuilder line) {
        line.append(" \"");
        for (int i = 0; i < Math.min(word.length, WORD_BYTES_MAX); i++) {
            int escape = "\"\\\n\r\t".indexOf(word[i]);
            if (escape >= 0) {
                line.append('\\').append("\"\\nrt".charAt(escape));
            } else if (word[i] < ' ' || word[i] == 0x7f) {
                line.append("\\x").append(HexFormat.of().toHexDigits(word[i]));
            } else {
                line.append((char) word[i]);
            }
        }
        line.append(
                word.length > WORD_BYTES_MAX
                        ? "... (" + (word.length - WORD_BYTES_MAX) + " more bytes)\""
                        : "\"");
    }
}
