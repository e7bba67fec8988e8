package io.ringkv.redis;

import io.ringkv.protocol.DefaultTimeout;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.Condition;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Deduplication;
import io.ringkv.redis.request.InvalidRequestException;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.PermissionCache;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.ScriptOptions;
import io.ringkv.redis.request.Timeout;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;
import io.ringkv.redis.session.ScriptReport;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.Objects;

/** Converts a client's data request to its typed form. The rest of the request path reads no options. */
public final class RequestParser {
    private static final String MALFORMED_ID =
            "a request id is a session from HELLO, a dash and a number,"
                    + " such as 1700000000000-9f3c-1; nothing was written";
    private static final String INVALID_SETTLED =
            "--settled needs a number below that of this request's --request-id;"
                    + " nothing was written";

    private final Limits limits;
    private final PermissionCache permissions;

    public RequestParser(Limits limits, PermissionCache permissions) {
        this.limits = limits;
        this.permissions = permissions;
    }

    public DataRequest parse(Request received) throws InvalidRequestException {
        try {
            Request request = CallRequests.resolve(received, limits);
            return new DataRequest(
                    actionOf(request),
                    routeOf(request),
                    request.optionCount() == 0 ? Origin.DEFAULT : originOf(request));
        } catch (IllegalArgumentException e) {
            throw InvalidRequestException.badArgument(String.valueOf(e.getMessage()));
        } catch (RespException e) {
            throw new InvalidRequestException(ErrorCode.COMMAND_FAILED, e.error());
        }
    }

    private Action actionOf(Request request) {
        return switch (request.verb()) {
            case CALL -> commandOf(request);
            case EVAL -> scriptOf(request);
            case BATCH ->
                new BatchAction(
                        request.parts().stream().map(this::actionOf).toList(),
                        request.has(Option.EACH)
                                ? BatchAction.Mode.EACH
                                : BatchAction.Mode.ALL_OR_NOTHING);
            default -> verbOf(request);
        };
    }

    public static VerbAction verbOf(Request request) {
        return new VerbAction(
                request.verb(),
                request.key(),
                request.verb().hasDestination()
                        ? request.arguments().get(1)
                        : Objects.requireNonNullElse(request.value(), VerbAction.NO_OPERAND),
                request.optionCount() == 0 ? VerbOptions.NONE : optionsOf(request));
    }

    /** @param call its command must have been looked up */
    public static CommandAction commandOf(Request call) {
        return new CommandAction(Args.of(call), isResp3(call), call.option(Option.CURSOR));
    }

    private static boolean isResp3(Request request) {
        return request.longOption(Option.RESP, 2) == 3;
    }

    private ScriptAction scriptOf(Request eval) {
        String rules = eval.option(Option.RIGHTS);
        ScriptOptions options = new ScriptOptions(
                isResp3(eval),
                eval.has(Option.READ_ONLY),
                eval.has(Option.READ_KEYS),
                eval.has(Option.CHECK_OOM),
                ScriptReport.Scope.of(eval));
        return new ScriptAction(
                eval.key(),
                ScriptCall.of(eval),
                options,
                rules == null ? null : permissions.of(rules),
                null);
    }

    private static VerbOptions optionsOf(Request verb) {
        return new VerbOptions(
                Condition.parse(verb.option(Option.IF)),
                verb.has(Option.GET),
                verb.has(Option.KEEP_TTL),
                Math.floorDiv(verb.nanosOption(Option.TTL, VerbOptions.ABSENT), 1_000_000),
                verb.longOption(Option.UNTIL, VerbOptions.ABSENT),
                verb.longOption(Option.AT, VerbOptions.ABSENT),
                verb.option(Option.BY),
                verb.option(Option.HAS),
                sinceOf(verb));
    }

    /** Returns the log position that the request's condition names; null if there is none. */
    public static @Nullable Version sinceOf(Request request) {
        String since = request.option(Option.SINCE);
        return since == null ? null : Version.parse(since);
    }

    public static Route routeOf(Request request) {
        long factor = DefaultTimeout.factorFor(request);
        if (request.optionCount() == 0 && factor == 1) {
            return Route.DEFAULT;
        }
        String level = request.option(Option.LEVEL);
        return new Route(
                request.database(),
                level == null ? Level.QUORUM : Level.valueOf(level.toUpperCase(Locale.ROOT)),
                scopeOf(request),
                false,
                false,
                request.has(Option.FORWARDED),
                request.longOption(Option.EPOCH, Route.NO_EPOCH),
                new Timeout(request.nanosOption(Option.TIMEOUT, -1), factor));
    }

    private static Route.Scope scopeOf(Request request) {
        if (request.has(Option.CROSS_SLOT)) {
            return Route.Scope.CROSS_SLOT;
        }
        if (request.has(Option.SPLIT)) {
            return Route.Scope.SPLIT;
        }
        return request.has(Option.PER_PRIMARY) ? Route.Scope.PER_PRIMARY : Route.Scope.SLOT;
    }

    private static Origin originOf(Request request) throws InvalidRequestException {
        return new Origin(
                deduplicationOf(request),
                null,
                request.option(Option.TRACE),
                0,
                !request.has(Option.NO_TOUCH));
    }

    /** A read stores no id, and so ignores an invalid one. */
    private static @Nullable Deduplication deduplicationOf(Request request)
            throws InvalidRequestException {
        String text = request.option(Option.REQUEST_ID);
        RequestId id = text == null ? null : RequestId.parse(text);
        long settled = request.longOption(Option.SETTLED, -1);
        boolean isMalformed = id == null && text != null;
        boolean isValid = !isMalformed && settled < (id == null ? 0 : id.number());
        if (!isValid && request.writes()) {
            throw new InvalidRequestException(
                    ErrorCode.BAD_ARGUMENT, isMalformed ? MALFORMED_ID : INVALID_SETTLED);
        }
        return id != null && isValid ? new Deduplication(id, settled) : null;
    }
}
