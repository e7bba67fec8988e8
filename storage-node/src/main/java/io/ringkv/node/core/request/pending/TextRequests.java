package io.ringkv.node.core.request.pending;

import io.ringkv.model.request.OptionWriter;
import io.ringkv.node.core.request.model.Action;
import io.ringkv.node.core.request.model.BatchAction;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.model.Level;
import io.ringkv.node.core.request.model.Origin;
import io.ringkv.node.core.request.model.Permissions;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.request.model.ScriptAction;
import io.ringkv.node.core.request.model.ScriptOptions;
import io.ringkv.node.core.request.model.VerbAction;
import io.ringkv.node.core.request.model.VerbOptions;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.session.ScriptReport;

import java.util.List;
import java.util.Locale;

/** Writes a typed request in the text protocol again, as its client could have sent it, for the slow log. */
final class TextRequests {
    private TextRequests() {}

    static Request of(DataRequest request, Forwarded header) {
        return builderOf(request)
                .option(Option.FORWARDED)
                .option(Option.TIMEOUT, header.timeoutMs() + "ms")
                .option(Option.EPOCH, header.epoch())
                .build();
    }

    private static Request.Builder builderOf(DataRequest request) {
        Route route = request.route();
        Origin origin = request.origin();
        return of(request.action())
                .positive(Option.DB, route.database())
                .value(
                        Option.LEVEL,
                        route.level() == Level.QUORUM
                                ? null
                                : route.level().name().toLowerCase(Locale.ROOT))
                .flag(Option.LAST_COMMIT, route.reportsLastCommit())
                .flag(Option.PER_PRIMARY, request.isPerPrimary())
                .value(Option.REQUEST_ID, request.id())
                .number(Option.SETTLED, request.settled())
                .value(Option.TRACE, origin.trace())
                .flag(Option.NO_TOUCH, !origin.touchesKeys())
                .builder();
    }

    private static OptionWriter of(Action action) {
        if (action instanceof VerbAction verb) {
            return ofVerb(verb);
        }
        if (action instanceof CommandAction command) {
            return new OptionWriter(Request.call(command.args()).toBuilder())
                    .number(Option.RESP, command.resp3() ? 3 : -1)
                    .value(Option.CURSOR, command.cursor());
        }
        if (action instanceof ScriptAction script) {
            return ofScript(script);
        }
        BatchAction batch = (BatchAction) action;
        if (batch.isFlush()) {
            return new OptionWriter(Request.builder(Verb.DELETE_ALL))
                    .flag(Option.ALL_DATABASES, batch.mode() == BatchAction.Mode.FLUSH_ALL);
        }
        List<Request> parts =
                batch.parts().stream().map(part -> of(part).builder().build()).toList();
        return new OptionWriter(Request.builder(Verb.BATCH).parts(parts))
                .flag(Option.EACH, batch.mode() == BatchAction.Mode.EACH);
    }

    private static OptionWriter ofVerb(VerbAction action) {
        Request.Builder verb = Request.builder(action.verb()).argument(action.key());
        if (action.verb().hasDestination()) {
            verb.argument(action.operand());
        } else if (action.verb().shape().block()) {
            verb.value(action.operand());
        }
        VerbOptions options = action.options();
        return new OptionWriter(verb)
                .value(Option.IF, options.condition().text())
                .flag(Option.GET, options.returnsOldValue())
                .flag(Option.KEEP_TTL, options.keepsTtl())
                .value(Option.TTL, options.hasTtl() ? options.ttlMs() + "ms" : null)
                .number(Option.UNTIL, options.untilMs())
                .number(Option.AT, options.offset())
                .value(Option.BY, options.increment())
                .value(Option.HAS, options.expiryConditions())
                .value(Option.SINCE, options.since());
    }

    private static OptionWriter ofScript(ScriptAction script) {
        ScriptOptions options = script.options();
        Permissions permissions = script.permissions();
        return new OptionWriter(Request.builder(Verb.EVAL)
                        .argument(script.key())
                        .parsedValue(script.call()))
                .number(Option.RESP, options.resp3() ? 3 : -1)
                .flag(Option.READ_ONLY, options.readOnly())
                .flag(Option.READ_KEYS, options.reportsReadKeys())
                .flag(Option.CHECK_OOM, options.checksOom())
                .value(
                        Option.REPORT,
                        options.report() == ScriptReport.Scope.NONE
                                ? null
                                : options.report().text())
                .value(Option.RIGHTS, permissions == null ? null : permissions.rules());
    }
}
