package io.ringkv.redis.request;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import java.util.List;

/**
 * Turns a typed request into one of the text protocol, with what a session in {@code kv} must tell its server, and what the slow log shows.
 * The server's own connection decides the rest, such as permissions, order and splitting.
 */
final class TextRequests {
    private TextRequests() {}

    static Request of(DataRequest request) {
        Request.Builder text = of(request.action());
        Verb verb = request.isFlush() ? Verb.DELETE_ALL : request.verb();
        String trace = request.origin().trace();
        if (trace != null) {
            text.option(Option.TRACE, trace);
        }
        if (request.route().level() == Level.ONE && verb.supports(Option.LEVEL)) {
            text.option(Option.LEVEL, "one");
        }
        if (!request.origin().touchesKeys() && verb.supports(Option.NO_TOUCH)) {
            text.option(Option.NO_TOUCH);
        }
        if (request.isCrossSlot() && verb.supports(Option.CROSS_SLOT)) {
            text.option(Option.CROSS_SLOT);
        }

        return text.build().in(request.database());
    }

    private static Request.Builder of(Action action) {
        if (action instanceof VerbAction verb) {
            Request.Builder text = Request.builder(verb.verb()).argument(verb.key());
            Version since = verb.options().since();
            if (verb.verb().hasDestination()) {
                return text.argument(verb.operand());
            }
            text.value(verb.verb().shape().block() ? verb.operand() : null);
            return since == null ? text : text.option(Option.SINCE, since.toString());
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
        List<Request> parts =
                action.parts().stream().map(part -> of(part).build()).toList();
        return action instanceof BatchAction batch && batch.isFlush()
                ? Request.builder(Verb.DELETE_ALL)
                : Request.builder(Verb.BATCH).option(Option.EACH).parts(parts);
    }
}
