package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.options.CommandException;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;

import java.nio.charset.StandardCharsets;

/** The options that select keys: by prefix, pattern, range or type. */
final class KeySelection {
    @CommandLine.Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "The key prefix (default: all keys).")
    private @Nullable String prefix;

    @CommandLine.Option(
            names = "--match",
            paramLabel = "PATTERN",
            description = "A pattern for whole keys: *, ?, [a-z].")
    private @Nullable String match;

    @CommandLine.Option(names = "--from", paramLabel = "KEY", description = "The first key.")
    private @Nullable String from;

    @CommandLine.Option(
            names = "--to",
            paramLabel = "KEY",
            description = "The end of the range (exclusive).")
    private @Nullable String to;

    @CommandLine.Option(
            names = "--after",
            paramLabel = "KEY",
            description = "Resumes after this key, where an earlier command stopped.")
    private @Nullable String after;

    @CommandLine.Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "Only string, hash, list, set, zset, stream, json or bloom keys.")
    private @Nullable String type;

    /** Returns the cursor for {@code --after}; empty to start at the first key. */
    String cursor() {
        return after == null ? "" : KeyText.of(KeyText.parse(after));
    }

    boolean hasPrefix() {
        return prefix != null;
    }

    boolean isEverything() {
        return prefix == null
                && match == null
                && from == null
                && to == null
                && after == null
                && type == null;
    }

    static void refuseEmpty(String what, @Nullable String given) {
        if (given != null && given.isEmpty()) {
            throw CommandException.usage(what + " is empty; leave it out for all keys");
        }
    }

    Request.Builder scan() {
        refuseEmpty("PREFIX", prefix);
        refuseEmpty("--match", match);
        refuseEmpty("--from", from);
        refuseEmpty("--to", to);
        refuseEmpty("--after", after);
        Request.Builder scan = Request.builder(Verb.SCAN).option(Option.PACKED);
        if (from != null || to != null) {
            if (prefix != null) {
                throw CommandException.usage(
                        "a PREFIX cannot be combined with --from or --to; leave one of the two out");
            }
            scan.option(Option.RANGE)
                    .argument(from == null ? "" : from)
                    .argument(to == null ? "" : to);
        } else if (prefix != null) {
            scan.argument(prefix);
        }
        if (type != null) {
            if (ValueType.named(type) == null) {
                throw CommandException.usage(
                        "--type=" + type
                                + " is none of string, hash, list, set, zset, stream, json, bloom; leave it out for all keys");
            }
            scan.option(Option.TYPE, type);
        }
        if (match != null) {
            scan.option(Option.MATCH, KeyText.of(match.getBytes(StandardCharsets.UTF_8)));
        }
        return scan;
    }
}
