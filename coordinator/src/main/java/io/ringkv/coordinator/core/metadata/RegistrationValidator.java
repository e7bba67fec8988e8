package io.ringkv.coordinator.core.metadata;

import io.ringkv.hashing.Shards;
import io.ringkv.model.cluster.Port;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;

/**
 * Validates the arguments of a registration before they enter the log and the views. A value that cannot be parsed
 * would stop every process that reads it, at each start.
 */
public final class RegistrationValidator {
    private static final Pattern ID_PATTERN = Pattern.compile("[A-Za-z0-9._:-]{1,128}");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._:%\\[\\]-]{1,255}");
    private static final Pattern ZONE = Pattern.compile("[A-Za-z0-9._:/=-]{0,128}");
    private static final long WEIGHT_MAX = 1_000;

    private RegistrationValidator() {}

    /** Returns null if the registration is valid. */
    public static @Nullable Reply refusal(Request registration) {
        String problem = problemIn(registration);
        return problem == null
                ? null
                : Reply.error(
                        ErrorCode.BAD_ARGUMENT,
                        problem
                                + "; nothing was registered. As in: REGISTER_NODE n1 10.0.0.1 5001");
    }

    /** Returns null if the arguments of {@code ADD_COORDINATOR} are valid. */
    public static @Nullable Reply coordinatorRefusal(Request request) {
        boolean invalid = !ID_PATTERN.matcher(request.argument(0)).matches()
                || !HOST.matcher(request.argument(1)).matches();
        for (int i = 2; i < request.arguments().size(); i++) {
            invalid |= !Port.isPort(request.argument(i));
        }
        return invalid
                ? Reply.error(
                        ErrorCode.BAD_ARGUMENT,
                        "a coordinator has an id, a host, a port, and the port of its log, if that is"
                                + " not 1000 above; nothing was changed. As in: ADD_COORDINATOR c2"
                                + " 10.0.0.2 5000")
                : null;
    }

    private static @Nullable String problemIn(Request request) {
        if (request.arguments().size() != 3) {
            return "a node registers with its id, its host and its port";
        }
        String id = request.argument(0);
        if (!ID_PATTERN.matcher(Shards.nodeOf(id)).matches() || !Shards.hasValidIndex(id)) {
            return "a node id is 1 to 128 letters, digits and . _ : -";
        }
        if (!HOST.matcher(request.argument(1)).matches()) {
            return "this is not a host name or address";
        }
        if (!Port.isPort(request.argument(2))) {
            return "a port is a number from 1 to " + Port.MAX;
        }
        String dataId = request.option(Option.DATA_ID);
        if (dataId != null && !ID_PATTERN.matcher(dataId).matches()) {
            return "a data id is 1 to 128 letters, digits and . _ : -";
        }
        return zoneOrWeightProblem(request);
    }

    /** Returns the error in a zone or a weight; null if there is none. */
    public static @Nullable String zoneOrWeightProblem(Request request) {
        String zone = request.option(Option.ZONE);
        if (zone != null && !ZONE.matcher(zone).matches()) {
            return "a zone is up to 128 letters, digits and . _ : / = -";
        }
        long weight = request.longOption(Option.WEIGHT, 1);
        return weight < 1 || weight > WEIGHT_MAX
                ? "a weight is a number from 1 to " + WEIGHT_MAX
                : null;
    }
}
