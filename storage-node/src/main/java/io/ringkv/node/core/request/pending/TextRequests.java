package io.ringkv.node.core.request.pending;

import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.VerbAction;

/** Turns a forwarded request into one of the text protocol, with only what the slow log shows. */
public final class TextRequests {
    private TextRequests() {}

    public static Request of(DataRequest request, Forwarded header) {
        Request.Builder text =
                of(request.action()).option(Option.FORWARDED).option(Option.EPOCH, header.epoch());
        String trace = request.origin().trace();
        return (trace == null ? text : text.option(Option.TRACE, trace)).build();
    }

    private static Request.Builder of(Action action) {
        if (action instanceof VerbAction verb) {
            Request.Builder text = Request.builder(verb.verb()).argument(verb.key());
            if (verb.verb().hasDestination()) {
                return text.argument(verb.operand());
            }
            return verb.verb().shape().block() ? text.value(verb.operand()) : text;
        }
        if (action instanceof CommandAction command) {
            return Request.call(command.args()).toBuilder();
        }
        if (action instanceof ScriptAction script) {
            return Request.builder(Verb.EVAL).argument(script.key()).parsedValue(script.call());
        }
        return action instanceof BatchAction batch && batch.isFlush()
                ? Request.builder(Verb.DELETE_ALL)
                : Request.builder(Verb.BATCH)
                        .parts(action.parts().stream()
                                .map(part -> of(part).build())
                                .toList());
    }
}
