package io.ringkv.model.library;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.Arrays;

/** The {@code LIBRARIES} requests that coordinators execute. Malformed ones throw an IllegalArgumentException. */
public final class LibraryChange {
    private LibraryChange() {}

    public static Request restore(byte[] payload, Libraries.Policy policy) {
        return Request.builder(Verb.LIBRARIES)
                .argument("RESTORE")
                .argument(policy.name())
                .value(payload)
                .build();
    }

    /** Whether the request has this subcommand, and a second argument. */
    public static boolean is(Request request, String subcommand) {
        return request.argumentCount() == 2 && request.argument(0).equalsIgnoreCase(subcommand);
    }

    public static Libraries.Policy policy(Request request) {
        return Arrays.stream(Libraries.Policy.values())
                .filter(policy -> policy.name().equalsIgnoreCase(request.argument(1)))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE."));
    }

    /** Throws if the change is invalid whatever the libraries are. A valid one fits the limits of a coordinator. */
    public static void validate(Request request) {
        if (!is(request, "DELETE")
                || request.value() != null
                || !Libraries.isName(request.argument(1))) {
            Libraries unused = apply(Libraries.NONE, request);
        }
    }

    public static Libraries apply(Libraries before, Request request) {
        byte[] payload = request.value();
        if (payload == null && is(request, "DELETE")) {
            return before.without(request.argument(1));
        }
        if (payload != null && is(request, "RESTORE")) {
            Libraries.Policy policy = policy(request);
            return before.with(Libraries.decode(payload), policy);
        }
        throw new IllegalArgumentException(
                "ERR expected DUMP, DELETE, RESTORE or, at a storage node, LOAD;"
                        + " nothing was changed. See HELP LIBRARIES");
    }

    public static Reply refusal(RuntimeException cause) {
        return Reply.error(ErrorCode.COMMAND_FAILED, String.valueOf(cause.getMessage()));
    }
}
