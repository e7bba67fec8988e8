package io.ringkv.redis;

import io.ringkv.model.access.Login;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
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
import io.ringkv.redis.request.Permissions;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.ScriptOptions;
import io.ringkv.redis.request.Timeout;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.Objects;

/** Converts a request on keys from the text protocol to its typed form. The rest of the request path reads no options. */
public final class RequestParser {
    private static final String MALFORMED_ID =
            "a request id is a session from HELLO, a dash and a number,"
                    + " such as 1700000000000-9f3c-1; nothing was written";
    private static final String INVALID_SETTLED =
            "--settled needs a number below that of this request's --request-id;"
                    + " nothing was written";

    private final Limits limits;

    public RequestParser(Limits limits) {
        this.limits = limits;
    }

    /** Whether the request has a typed form. A Redis command without keys, such as {@code PUBLISH}, has none. */
    public static boolean accepts(Request request) {
        return request.verb().isData()
                && request.verb().supported()
                && !(request.invocation() instanceof Args args
                        && !args.command().isData());
    }

    /** @param login that of the user whose permissions the request's scripts get; null if they may do everything */
    public DataRequest parse(Request received, @Nullable Login login)
            throws InvalidRequestException {
        try {
            Request request = CallRequests.resolve(received, limits);
            Action action = actionOf(request, login);
            return new DataRequest(
                    action,
                    routeOf(request, action),
                    request.optionCount() == 0 ? Origin.DEFAULT : originOf(request),
                    request);
        } catch (IllegalArgumentException e) {
            throw InvalidRequestException.badArgument(String.valueOf(e.getMessage()));
        } catch (RespException e) {
            throw new InvalidRequestException(ErrorCode.COMMAND_FAILED, e.error());
        }
    }

    /** Returns a request of a text session with the options of the line that had its command. A {@code WATCH} has no level and no id. */
    static DataRequest inheritOptions(Request line, DataRequest request)
            throws InvalidRequestException {
        if (line.optionCount() == 0) {
            return request;
        }
        boolean isWatch = request.verb() == Verb.WATCH;
        Route route = request.route();
        Level level = isWatch ? route.level() : levelOf(line, route.level());
        Deduplication id = isWatch ? null : deduplicationOf(line, request.writes());
        Origin own = request.origin();
        return new DataRequest(
                request.action(),
                new Route(route.database(), level, route.scope(), false)
                        .with(timeoutOf(line, route.timeout())),
                new Origin(
                        id,
                        null,
                        line.option(Option.TRACE),
                        0,
                        own.touchesKeys(),
                        own.tracksKeys()));
    }

    private static Action actionOf(Request request, @Nullable Login login) {
        return switch (request.verb()) {
            case CALL -> new CommandAction(Args.of(request), isResp3(request));
            case EVAL -> scriptOf(request, login);
            case BATCH ->
                new BatchAction(
                        request.parts().stream()
                                .map(part -> actionOf(part, login))
                                .toList(),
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

    private static boolean isResp3(Request request) {
        return request.longOption(Option.RESP, 2) == 3;
    }

    private static ScriptAction scriptOf(Request eval, @Nullable Login login) {
        ScriptOptions options = new ScriptOptions(
                isResp3(eval), eval.has(Option.READ_ONLY), false, false, ScriptOptions.Report.NONE);
        Permissions permissions = login == null ? null : Permissions.of(login);
        return new ScriptAction(eval.key(), ScriptCall.of(eval), options, permissions, null);
    }

    private static VerbOptions optionsOf(Request verb) {
        String since = verb.option(Option.SINCE);
        return new VerbOptions(
                Condition.parse(verb.option(Option.IF)),
                verb.has(Option.GET),
                verb.has(Option.KEEP_TTL),
                Math.floorDiv(verb.nanosOption(Option.TTL, VerbOptions.ABSENT), 1_000_000),
                verb.longOption(Option.UNTIL, VerbOptions.ABSENT),
                verb.longOption(Option.AT, VerbOptions.ABSENT),
                verb.option(Option.BY),
                verb.option(Option.HAS),
                since == null ? null : Version.parse(since));
    }

    private static Route routeOf(Request request, Action action) {
        Timeout timeout = Timeout.defaultFor(action);
        // A verb on several slots is marked here, so that its connection keeps it in order.
        boolean crossesSlots = request.has(Option.CROSS_SLOT)
                || request.verb() != Verb.CALL
                        && action.keyCount() > 1
                        && !action.isIn(request.slot());
        if (request.optionCount() == 0 && timeout.factor() == 1 && !crossesSlots) {
            return Route.DEFAULT;
        }
        return new Route(
                request.database(),
                levelOf(request, Level.QUORUM),
                crossesSlots ? Route.Scope.CROSS_SLOT : Route.Scope.SLOT,
                false,
                false,
                request.has(Option.FORWARDED),
                request.longOption(Option.EPOCH, Route.NO_EPOCH),
                timeoutOf(request, timeout));
    }

    private static Level levelOf(Request request, Level otherwise) {
        String level = request.option(Option.LEVEL);
        return level == null ? otherwise : Level.valueOf(level.toUpperCase(Locale.ROOT));
    }

    private static Timeout timeoutOf(Request request, Timeout otherwise) {
        long nanos = request.nanosOption(Option.TIMEOUT, -1);
        return nanos < 0 ? otherwise : new Timeout(nanos, otherwise.factor());
    }

    private static Origin originOf(Request request) throws InvalidRequestException {
        return new Origin(
                deduplicationOf(request, request.writes()),
                null,
                request.option(Option.TRACE),
                0,
                !request.has(Option.NO_TOUCH));
    }

    /** A read stores no id, and so ignores an invalid one. */
    private static @Nullable Deduplication deduplicationOf(Request request, boolean writes)
            throws InvalidRequestException {
        String text = request.option(Option.REQUEST_ID);
        RequestId id = text == null ? null : RequestId.parse(text);
        long settled = request.longOption(Option.SETTLED, -1);
        boolean isMalformed = id == null && text != null;
        boolean isValid = !isMalformed && settled < (id == null ? 0 : id.number());
        if (!isValid && writes) {
            throw new InvalidRequestException(
                    ErrorCode.BAD_ARGUMENT, isMalformed ? MALFORMED_ID : INVALID_SETTLED);
        }
        return id != null && isValid ? new Deduplication(id, settled) : null;
    }
}
