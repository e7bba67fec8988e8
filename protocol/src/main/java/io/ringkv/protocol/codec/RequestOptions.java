package io.ringkv.protocol.codec;

import static io.ringkv.protocol.ErrorCode.SYNTAX;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.OptionKind;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.Set;

/**
 * Reads the options between the verb and the first argument, one at a time. Each is validated against the verb and
 * against its own kind. Options that announce a block are recorded even if the verb is unknown.
 */
final class RequestOptions {
    private final Words words;
    private final BlockLengths blocks;
    private @Nullable Verb verb;
    private Request.@Nullable Builder request;
    private final Set<Option> seen = EnumSet.noneOf(Option.class);
    private boolean ended;
    private boolean closes;

    RequestOptions(Words words, BlockLengths blocks) {
        this.words = words;
        this.blocks = blocks;
    }

    void start(@Nullable Verb newVerb, Request.@Nullable Builder newRequest) {
        verb = newVerb;
        request = newRequest;
        seen.clear();
        ended = false;
        closes = false;
    }

    void forgetRequest() {
        request = null;
    }

    /** Whether a lone {@code --} was read, so that all following words are arguments. */
    boolean ended() {
        return ended;
    }

    /** Whether the last error makes it impossible to find the next line, so that the connection must close. */
    boolean closes() {
        return closes;
    }

    /** Returns where an option's name ends: at its '=', at a space, or at the end of the line. */
    static int endOfName(byte[] line, int from, int end) {
        int to = from;
        while (to < end && line[to] != ' ' && line[to] != '=') {
            to++;
        }
        return to;
    }

    /** Reads the option that starts here, and returns its error or null. */
    @Nullable
    Reply readNext() {
        byte[] line = words.bytes();
        int from = words.at() + 2;
        int to = endOfName(line, from, words.end());
        words.moveTo(to);
        boolean hasValue = words.startsWith('=');
        if (from == to && !hasValue) {
            ended = true;
            return null;
        }
        if (hasValue) {
            words.moveTo(to + 1);
            if (!words.next()) {
                closes = true;
                return Reply.error(
                        SYNTAX,
                        "the quotes of --" + PrintableText.of(line, from, to)
                                + " are malformed, so it is not known whether a"
                                + " block follows, and the connection closes."
                                + " Write \\\" for a quote inside");
            }
        }
        return BlockLengths.announces(line, from, to)
                ? readBlockLength(line, from, to, hasValue)
                : check(line, from, to, hasValue ? words.text() : null);
    }

    private @Nullable Reply readBlockLength(byte[] line, int from, int to, boolean hasValue) {
        boolean bare = hasValue && !words.wasQuoted();
        long bytes = bare ? BlockLengths.parse(line, words.wordFrom(), words.wordTo()) : -1;
        Option known = Option.find(line, from, to);
        Reply problem = blocks.add(known, line, from, to, bytes);
        closes = problem != null;
        return problem != null || known != null ? problem : unknown(line, from, to);
    }

    private @Nullable Reply check(byte[] line, int from, int to, @Nullable String value) {
        Option option = Option.find(line, from, to);
        if (option == null) {
            return unknown(line, from, to);
        }
        if (verb == null || request == null) {
            return null;
        }
        if (!verb.supports(option)) {
            return Reply.error(
                    SYNTAX,
                    verb + " does not accept " + option + ". Write: "
                            + verb.help().syntax());
        }
        if (!seen.add(option)) {
            return Reply.error(SYNTAX, option + " is given twice. Send it once");
        }
        return request.tryOption(option, value)
                ? null
                : Reply.error(
                        SYNTAX,
                        option + " " + option.kind().expectation() + correctionHint(option, value));
    }

    private static String correctionHint(Option option, @Nullable String value) {
        if (value == null) {
            return "; write " + option + "=...";
        }
        return option.kind() == OptionKind.FLAG
                ? "; write " + option + " alone"
                : ", not '" + PrintableText.of(value) + "'";
    }

    private Reply unknown(byte[] line, int from, int to) {
        String help = verb == null ? "" : ". Write: " + verb.help().syntax();
        return Reply.error(
                SYNTAX,
                "there is no option --" + PrintableText.of(line, from, to) + help
                        + (verb == null ? "" : "; put -- before a word that starts with --"));
    }
}
