package io.ringkv.node.core.backup;

import io.ringkv.node.core.cluster.ViewKeeper;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.scan.UnconfirmedParts;
import io.ringkv.node.core.serving.DataRequests;
import io.ringkv.node.core.takeover.RoleKeeper;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.function.Consumer;

/**
 * This node's part in a {@link Cut}, for the slots of which it is the primary. Writes are paused for a second at most,
 * whatever happens to the other nodes.
 */
final class OwnCut {
    private static final long HOLD_NANOS_MAX = 1_000_000_000L;
    private static final long CONFIRM_NANOS_MAX = 2_000_000_000L;
    private static final String NONE = "";

    private final Rules rules;
    private final ViewKeeper views;
    private final RoleKeeper roles;
    private final Rows rows;
    private final DataRequests data;
    private final UnconfirmedParts unconfirmed;
    private final FrozenParts parts;
    /** The id of the backup for which writes are paused. */
    private String holding = NONE;

    private long heldSince;

    OwnCut(
            Rules rules,
            ViewKeeper views,
            RoleKeeper roles,
            Rows rows,
            DataRequests data,
            UnconfirmedParts unconfirmed,
            FrozenParts parts) {
        this.rules = rules;
        this.views = views;
        this.roles = roles;
        this.rows = rows;
        this.data = data;
        this.unconfirmed = unconfirmed;
        this.parts = parts;
    }

    /** All nodes must have the same view. Otherwise a slot might be in no node's snapshot, or in two. */
    void request(long now, Request request, Consumer<Reply> answer) {
        String id = request.arguments().size() < 3 ? NONE : request.argument(1);
        String step = request.argument(0);
        if (step.equals(Cut.END)) {
            if (holding.equals(id)) {
                goOn(now);
            }
            parts.end(id);
            answer.accept(Reply.ok());
            return;
        }
        Reply refusal = refusal(request, id);
        if (refusal != null) {
            answer.accept(refusal);
            return;
        }
        long atMs = Long.parseLong(request.argument(2));
        if (step.equals(Cut.FREEZE)) {
            freeze(now, id, atMs, answer);
        } else if (!holding.isEmpty()) {
            answer.accept(Reply.error(
                    ErrorCode.UNAVAILABLE, "another backup is starting; try again"));
        } else if (step.equals(Cut.HOLD)) {
            hold(now, id);
            answer.accept(Reply.ok());
        } else {
            hold(now, id);
            freeze(now, id, atMs, reply -> {
                parts.end(id);
                answer.accept(reply);
            });
        }
    }

    private @Nullable Reply refusal(Request request, String id) {
        if (id.isEmpty() || !request.argument(2).matches("[0-9]{1,18}")) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT, "only nodes send this, with an id and a time");
        }
        return request.longOption(Option.EPOCH, -1) == views.epoch()
                ? unconfirmed.refusal()
                : Reply.error(ErrorCode.STALE_EPOCH, "the cluster view is changing; try again")
                        .with("epoch", views.epoch());
    }

    private void hold(long now, String id) {
        holding = id;
        heldSince = now;
        if (rules.keep(Rule.B3)) {
            data.holdWrites();
        }
    }

    /**
     * Writes resume at once. The snapshot is valid only when its rows are committed and majorities have confirmed the
     * terms (rule B4).
     */
    private void freeze(long now, String id, long atMs, Consumer<Reply> answer) {
        if (!holding.equals(id)) {
            answer.accept(Reply.error(
                    ErrorCode.UNAVAILABLE, "the write pause timed out before all nodes were ready"));
            return;
        }
        BitSet led = new BitSet(SlotSet.SLOTS);
        roles.all().forEach(role -> led.set(role.slot().number()));
        parts.add(now, id, new FrozenPart(rows.freeze(SlotSet.of(led)), atMs));
        Reply frozen = Reply.ok().with("held-us", (now - heldSince) / 1_000);
        unconfirmed.add(now, now + CONFIRM_NANOS_MAX, frozen, answer);
        goOn(now);
    }

    void tick(long now) {
        if (!holding.isEmpty() && now - heldSince >= HOLD_NANOS_MAX) {
            goOn(now);
        }
    }

    private void goOn(long now) {
        holding = NONE;
        data.letWrite(now);
    }
}
