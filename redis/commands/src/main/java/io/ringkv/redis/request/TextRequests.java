package io.ringkv.redis.request;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.Objects;

/**
 * Turns a typed request into one of the text protocol: for a client that runs a session of its own, for an actor without data, and for the
 * slow log. It omits what only a server's own connections may decide, such as permissions, order and splitting.
 */
final class TextRequests {
    private TextRequests() {}

    static Request of(DataRequest request) {
        Request.Builder text = of(request.action()).tag(request.tag());
        Route route = request.route();
        RequestId id = request.id();
        add(text, Option.DB, route.database() == 0 ? -1 : route.database());
        add(text, Option.EPOCH, route.epoch() == Route.NO_EPOCH ? -1 : route.epoch());
        add(text, Option.FORWARDED, route.followsRedirects());
        add(text, Option.TRACE, request.trace());
        if (route.timeout().isExplicit()) {
            text.option(Option.TIMEOUT, route.timeout().nanos() / 1_000_000 + "ms");
        }
        if (request.isFlush() || request.verb() == Verb.WATCH) {
            return text.build();
        }
        if (route.level() != Level.QUORUM) {
            text.option(Option.LEVEL, route.level().name().toLowerCase(Locale.ROOT));
        }
        if (id != null && request.verb().supports(Option.REQUEST_ID)) {
            add(text.option(Option.REQUEST_ID, id.toString()), Option.SETTLED, request.settled());
        }
        add(text, Option.NO_TOUCH, !request.origin().touchesKeys());
        add(
                text,
                Option.CROSS_SLOT,
                request.isCrossSlot() && request.verb().supports(Option.CROSS_SLOT));
        return text.build();
    }

    private static Request.Builder of(Action action) {
        if (action instanceof VerbAction verb) {
            return ofVerb(verb);
        }
        if (action instanceof CommandAction command) {
            Request.Builder call = Request.call(command.args()).toBuilder();
            return command.resp3() ? call.option(Option.RESP, 3) : call;
        }
        if (action instanceof ScriptAction script) {
            Request.Builder eval = Request.builder(Verb.EVAL)
                    .argument(script.key())
                    .option(Option.RESP, script.options().resp3() ? 3 : 2)
                    .parsedValue(script.call());
            return script.options().readOnly() ? eval.option(Option.READ_ONLY) : eval;
        }
        if (action instanceof BatchAction batch && batch.isFlush()) {
            return Request.builder(Verb.DELETE_ALL);
        }
        Request.Builder text = Request.builder(Verb.BATCH);
        add(
                text,
                Option.EACH,
                !(action instanceof BatchAction batch
                        && batch.mode() == BatchAction.Mode.ALL_OR_NOTHING));
        return text.parts(action.parts().stream().map(part -> of(part).build()).toList());
    }

    private static Request.Builder ofVerb(VerbAction verb) {
        Request.Builder text = Request.builder(verb.verb()).argument(verb.key());
        VerbOptions options = verb.options();
        add(text, Option.IF, options.condition().text());
        add(text, Option.GET, options.returnsOldValue());
        add(text, Option.KEEP_TTL, options.keepsTtl());
        add(text, Option.TTL, options.hasTtl() ? options.ttlMs() + "ms" : null);
        add(text, Option.UNTIL, options.untilMs());
        add(text, Option.AT, options.offset());
        add(text, Option.BY, options.increment());
        add(text, Option.HAS, options.expiryConditions());
        add(text, Option.SINCE, Objects.toString(options.since(), null));
        if (verb.verb().hasDestination()) {
            return text.argument(verb.operand());
        }
        return verb.verb().shape().block() ? text.value(verb.operand()) : text;
    }

    private static void add(Request.Builder text, Option flag, boolean isSet) {
        if (isSet) {
            text.option(flag);
        }
    }

    /** @param number negative for none */
    private static void add(Request.Builder text, Option option, long number) {
        add(text, option, number < 0 ? null : Long.toString(number));
    }

    private static void add(Request.Builder text, Option option, @Nullable String value) {
        if (value != null) {
            text.option(option, value);
        }
    }
}
