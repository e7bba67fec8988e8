package io.ringkv.redis.session;

import io.ringkv.protocol.Option;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.ScriptAction;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers which scripts of a connection use undeclared keys in other slots. Their later runs are cross-slot transactions from the start, which
 * saves a round trip and lets them share a batch. With {@code relaxed}, a pipeline waits for the first run to learn that.
 */
final class ScriptRoutes {
    private static final int SCRIPTS_MAX = 128;

    /** Whether a script has left its slot, by the hash of its source, digest or function name. */
    private final Map<Integer, Boolean> leavesSlot = new LinkedHashMap<>(0);

    /** The keys of databases 1-15 share a slot, and a cluster client's script cannot leave its slot. */
    private static boolean appliesTo(ClientState client) {
        return client.database() == 0 && !client.clusterMode();
    }

    void send(Call call, ScriptAction action) {
        ClientState client = call.client();
        ReplyHandler handler = ScriptReport.handler(call.session());
        DataRequest eval = KeyRouting.requestOf(action, Route.Scope.SLOT, client);
        if (!appliesTo(client)) {
            call.session().send(eval, handler);
            return;
        }
        int script = Arrays.hashCode(call.bytes(1));
        Boolean leaves = leavesSlot.get(script);
        if (Boolean.TRUE.equals(leaves) || !call.args().isInOneSlot(0)) {
            call.session().send(eval.with(Route.Scope.CROSS_SLOT), handler);
            return;
        }
        if (call.session().isPreparingExec()) {
            // Only the whole transaction reports whether it has crossed slots.
            call.session().send(eval, handler);
            return;
        }

        ReplyHandler observer = (reply, out) -> {
            if (!reply.isError()) {
                remember(script, reply.field(Option.CROSS_SLOT.wireName()) != null);
            }
            return handler.accept(reply, out);
        };
        if (leaves == null && !client.isStrict()) {
            call.sendAndPause(List.of(eval), observer);
        } else {
            call.session().send(eval, observer);
        }
    }

    private void remember(int script, boolean hasLeft) {
        leavesSlot.merge(script, hasLeft, Boolean::logicalOr);
        if (leavesSlot.size() > SCRIPTS_MAX) {
            leavesSlot.remove(leavesSlot.keySet().iterator().next());
        }
    }
}
