package io.ringkv.protocol.codec;

import static io.ringkv.protocol.ErrorCode.SYNTAX;
import static io.ringkv.protocol.ErrorCode.TOO_LARGE;
import static io.ringkv.protocol.ErrorCode.UNKNOWN_COMMAND;
import static io.ringkv.protocol.ErrorCode.UNSUPPORTED;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Tags;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Parses one request line into a request that lacks only its blocks, or into the error to send after skipping the
 * blocks. Parsing continues after an error, because only all options together say which blocks follow. The first error
 * is reported. An instance is reused for all lines.
 */
final class RequestLine {
    /** The memory that an empty argument uses. */
    private static final int ARGUMENT_BYTES = 64;

    private final Limits limits;
    private final Predicate<String> isRedisCommand;
    private final Words words = new Words();
    private final BlockLengths blocks;
    private final RequestOptions options;
    private @Nullable String tag;
    private @Nullable Verb verb;
    private Request.@Nullable Builder request;
    private @Nullable Reply error;
    private boolean closes;
    private int arguments;
    private int length;
    private boolean hasInlineValue;

    /** Whether the line has options, and so is meant as the verb. */
    private boolean hasOptions;

    RequestLine(Limits limits, Predicate<String> isRedisCommand) {
        this.isRedisCommand = isRedisCommand;
        this.limits = limits;
        blocks = new BlockLengths(limits);
        options = new RequestOptions(words, blocks);
    }

    void read(byte[] bytes, int from, int to) {
        read(bytes, from, to, false);
        if (verb != null && request != null && hasArgumentsOfRedisCommand(verb, request)) {
            read(bytes, from, to, true);
        }
    }

    /** Whether the line makes no sense as this verb, but may as the Redis command of the same name. */
    private boolean hasArgumentsOfRedisCommand(Verb named, Request.Builder line) {
        boolean fitsOnlyCommand = switch (named) {
            case EXPIRE, EXISTS, WATCH, COPY, PING, SCAN, EVAL ->
                arguments > named.shape().max();
            case SCRIPT ->
                arguments == 2
                        && error == null
                        && line.build().argument(0).equalsIgnoreCase("LOAD");
            case SLOWLOG ->
                arguments > 1
                        || arguments == 1
                                && error == null
                                && line.build().argument(0).matches("[A-Za-z]+");
            default -> false;
        };
        return fitsOnlyCommand && !hasOptions && isRedisCommand.test(named.name());
    }

    private void read(byte[] bytes, int from, int to, boolean asRedisCommand) {
        words.start(bytes, from, to);
        blocks.clear();
        tag = null;
        verb = null;
        request = null;
        error = null;
        closes = false;
        arguments = 0;
        length = to - from;
        hasInlineValue = false;
        checkControlBytes(bytes, from, to);
        readTag();
        readVerb(asRedisCommand);
        hasOptions = words.more() && words.startsWithDashes();
        readOptions();
        if (!closes && verb != null) {
            readArguments(verb);
        } else if (!closes) {
            skipRest();
        }
        if (error == null && verb != null) {
            recordError(withCallHint(
                    verb, RequestChecks.check(verb, blocks, limits, arguments, hasInlineValue)));
        }
    }

    /** A verb with too many arguments may be meant as the Redis command of that name. */
    private @Nullable Reply withCallHint(Verb knownVerb, @Nullable Reply problem) {
        return problem != null
                        && problem.isError(SYNTAX)
                        && knownVerb != Verb.GET
                        && arguments > knownVerb.shape().max()
                        && isRedisCommand.test(knownVerb.name())
                ? Reply.error(
                        SYNTAX, problem.text() + ". For the Redis command, write CALL before it")
                : problem;
    }

    BlockLengths blocks() {
        return blocks;
    }

    /** Returns the approximate memory used by the request, without the contents of its blocks. */
    long heldBytes() {
        return 2L * length + (long) ARGUMENT_BYTES * (1 + arguments + blocks.count());
    }

    /** Returns the error reply, with the request's tag, or null if the request is valid. */
    @Nullable
    Reply error() {
        return error == null ? null : error.withTag(tag);
    }

    /** Whether the connection must close, because the start of the next line cannot be found after the error. */
    boolean closes() {
        return closes;
    }

    /** Whether the line is a rejected BATCH. The requests that follow it must not be executed one by one. */
    boolean isRejectedBatch() {
        return error != null && verb == Verb.BATCH;
    }

    @Nullable
    String tag() {
        return tag;
    }

    /** Returns the request without its blocks. Call this once, and only after a line without error. */
    Request.Builder takeRequest() {
        Request.Builder builder = request;
        // Drop the references, so that no value stays in memory between two lines.
        request = null;
        options.forgetRequest();
        if (builder == null) {
            throw new IllegalStateException("the line had an error");
        }
        return builder;
    }

    private void fail(ErrorCode code, String text) {
        recordError(Reply.error(code, text));
    }

    private void recordError(@Nullable Reply newError) {
        error = error == null ? newError : error;
    }

    private void close(Reply newError) {
        error = newError;
        closes = true;
    }

    private void checkControlBytes(byte[] bytes, int from, int to) {
        for (int i = Words.skipVisible(bytes, from, to);
                i < to;
                i = Words.skipVisible(bytes, i + 1, to)) {
            byte b = bytes[i];
            if (!WordWriter.isPlain(b)) {
                fail(
                        SYNTAX,
                        "byte " + (i - from + 1) + " of the line is " + PrintableText.control(b)
                                + ", which is not allowed in a line. Send a key or value that contains it in a block"
                                + " (--key-length=n, --length=n), or write it as \\xHH inside quotes");
                return;
            }
        }
    }

    private void readTag() {
        if (!words.more() || !words.startsWith('@')) {
            return;
        }
        words.moveTo(words.at() + 1);
        words.bare();
        int length = words.wordTo() - words.wordFrom();
        boolean valid = length > 0 && length <= Tags.CHARS_MAX;
        for (int i = words.wordFrom(); valid && i < words.wordTo(); i++) {
            valid = Tags.isTagByte(words.bytes()[i]);
        }
        if (valid) {
            tag = new String(words.bytes(), words.wordFrom(), length, StandardCharsets.ISO_8859_1);
        } else {
            fail(
                    SYNTAX,
                    "a tag is 1 to " + Tags.CHARS_MAX
                            + " of A-Z a-z 0-9 . _ : - after the @; this reply has no tag");
        }
    }

    private void readVerb(boolean asRedisCommand) {
        if (!words.more()) {
            fail(SYNTAX, "a verb is missing after the tag. HELP lists the verbs");
            return;
        }
        words.bare();
        verb = Verb.find(words.bytes(), words.wordFrom(), words.wordTo());
        if (verb == null && words.text().equalsIgnoreCase("EXIT")) {
            verb = Verb.QUIT;
        }
        if ((verb == null || !verb.supported() || asRedisCommand)
                && isRedisCommand.test(words.text())) {
            verb = Verb.CALL;
            request = Request.builder(verb).tag(tag).argument(words.copy());
            arguments = 1;
            return;
        }
        if (verb == null) {
            fail(
                    UNKNOWN_COMMAND,
                    RequestChecks.unknownVerb(
                            words.text(), words.wordFrom(), words.wordTo(), words.bytes()));
            return;
        }
        request = Request.builder(verb).tag(tag);
        if (!verb.supported()) {
            fail(
                    UNSUPPORTED,
                    verb + " is part of the protocol, but this build does not support it yet."
                            + " HELP lists the supported verbs");
        }
    }

    private void readOptions() {
        options.start(verb, request);
        while (!options.ended() && words.more() && words.startsWithDashes()) {
            Reply problem = options.readNext();
            if (options.closes() && problem != null) {
                close(problem);
                return;
            }
            recordError(problem);
        }
    }

    private void readArguments(Verb knownVerb) {
        while (words.more() && !closes) {
            if (arguments == limits.argumentsMax()) {
                recordError(Reply.error(
                                TOO_LARGE,
                                "more than " + arguments + " arguments. Send several requests")
                        .with("max", limits.argumentsMax()));
                skipRest();
                return;
            }
            if (refuseStrayOption() || !readArgument(knownVerb)) {
                return;
            }
            if (knownVerb.shape().rest()) {
                readInlineValue();
                return;
            }
        }
    }

    private boolean readArgument(Verb knownVerb) {
        if (!words.next()) {
            fail(
                    SYNTAX,
                    "a quoted word needs its closing quote and then a space or the end of the line, and supports only the escapes \\n \\r \\t \\0 \\\" \\\\ \\xHH. A value is taken as typed, without quotes");
            skipRest();
            return false;
        }
        arguments++;
        if (error == null && request != null) {
            byte[] argument = words.copy();
            boolean isKey = knownVerb.hasDestination()
                    || arguments == 1 && knownVerb.shape().keyed() && !blocks.hasKey();
            recordError(isKey ? RequestChecks.checkKey(argument.length, limits) : null);
            request.argument(argument);
        }
        return true;
    }

    /**
     * Skips the rest of a rejected line. An option there may announce a block, whose bytes must not be parsed as
     * requests.
     */
    private void skipRest() {
        while (words.more() && !options.ended()) {
            int from = words.at() + 2;
            if (words.startsWithDashes() && announcesBlock(from)) {
                Reply cause = Objects.requireNonNull(error);
                close(Reply.error(
                        SYNTAX, cause.text() + ". A block may follow, so the connection closes"));
                return;
            }
            words.bare();
        }
    }

    private boolean announcesBlock(int from) {
        int to = RequestOptions.endOfName(words.bytes(), from, words.end());
        return BlockLengths.announces(words.bytes(), from, to);
    }

    /** Reads the value of a one-line PUT: everything after the one space that ends the key. */
    private void readInlineValue() {
        int from = words.at() + 1;
        int to = words.end();
        if (from >= to || words.more() && refuseStrayOption()) {
            return;
        }
        hasInlineValue = true;
        if (error == null && request != null && !blocks.hasValue()) {
            recordError(RequestChecks.checkValue(to - from, limits));
            request.value(Arrays.copyOfRange(words.bytes(), from, to));
        }
    }

    /**
     * Rejects an option after the first argument, which would otherwise be read as data. If the option announces a
     * block, the connection also closes, because the block's bytes must not be parsed as requests.
     */
    private boolean refuseStrayOption() {
        if (arguments == 0 || options.ended() || !words.startsWithDashes()) {
            return false;
        }
        int from = words.at() + 2;
        int to = RequestOptions.endOfName(words.bytes(), from, words.end());
        String option = "--" + PrintableText.of(words.bytes(), from, to);
        String text = option
                + " comes after the key or an argument. Options go between the verb and the first"
                + " argument; write -- there to send a word that starts with --";
        if (announcesBlock(from)) {
            close(Reply.error(SYNTAX, text + ". A block may follow, so the connection closes"));
        } else {
            fail(SYNTAX, text);
        }
        return true;
    }
}
