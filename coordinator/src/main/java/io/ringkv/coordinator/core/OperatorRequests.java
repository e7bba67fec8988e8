package io.ringkv.coordinator.core;

import io.ringkv.coordinator.core.loss.ForcedRemoval;
import io.ringkv.coordinator.core.loss.LossAcceptance;
import io.ringkv.coordinator.core.loss.LossReport;
import io.ringkv.coordinator.core.loss.RaiseEpochHandler;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.Proposals;
import io.ringkv.coordinator.core.move.Rebalance;
import io.ringkv.coordinator.core.move.RingMembership;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Executes the changes that operators request from the leader: data placement, and the recovery of slots after data
 * loss.
 */
final class OperatorRequests {
    private static final String EPOCH = "epoch";

    private final Metadata metadata;
    private final Proposals proposals;
    private final RingMembership ringMembership;
    private final Rebalance rebalance;
    private final LossReport lossReport;
    private final LossAcceptance lossAcceptance;
    private final ForcedRemoval forcedRemoval;
    private final LongSupplier now;
    private final Consumer<String> journal;

    OperatorRequests(
            Metadata metadata,
            Proposals proposals,
            RingMembership ringMembership,
            Rebalance rebalance,
            LossReport lossReport,
            LossAcceptance lossAcceptance,
            ForcedRemoval forcedRemoval,
            LongSupplier now,
            Consumer<String> journal) {
        this.metadata = metadata;
        this.proposals = proposals;
        this.ringMembership = ringMembership;
        this.rebalance = rebalance;
        this.lossReport = lossReport;
        this.lossAcceptance = lossAcceptance;
        this.forcedRemoval = forcedRemoval;
        this.now = now;
        this.journal = journal;
    }

    void request(Request request, Consumer<Reply> respond) {
        proposals.submit(() -> decide(request), reply -> {
            if (reply.isOk() && !request.has(Option.PLAN)) {
                logAcceptedLoss(request, reply);
            }
            boolean isAboutLoss =
                    request.verb() == Verb.ACKNOWLEDGE_LOSS || request.verb() == Verb.ACCEPT_LOSS;
            respond.accept(isAboutLoss ? reply : withEpoch(reply));
        });
    }

    private Decision decide(Request request) {
        long epoch = metadata.view().epoch();
        Decision decision = request.longOption(Option.IF_EPOCH, epoch) == epoch
                ? change(request)
                : Decision.refused(
                        "the epoch is " + epoch + ", not "
                                + request.option(Option.IF_EPOCH)
                                + ": the cluster has changed since that plan, possibly by an earlier attempt of this request. Nothing was done now; check the status, then plan again");
        return request.has(Option.PLAN) ? rebalance.planned(decision) : decision;
    }

    private Decision change(Request request) {
        return switch (request.verb()) {
            case ACKNOWLEDGE_LOSS -> lossReport.acknowledge(request);
            case ACCEPT_LOSS -> lossAcceptance.accept(request);
            case RAISE_EPOCH -> RaiseEpochHandler.decide(metadata.view(), request.argument(0));
            case DRAIN ->
                request.has(Option.CANCEL)
                        ? ringMembership.cancelLeaving(request.argument(0))
                        : ringMembership.drain(now.getAsLong(), request.argument(0));
            case REMOVE_NODE ->
                request.has(Option.FORCE)
                        ? forcedRemoval.remove(now.getAsLong(), request)
                        : ringMembership.remove(
                                now.getAsLong(),
                                request.argument(0),
                                request.option(Option.DATA_ID));
            case SET_REPLICAS -> ringMembership.setReplicas(now.getAsLong(), request.argument(0));
            default -> rebalance.decide(request);
        };
    }

    /** Adds the epoch that a change produced; the reply to a plan already has the epoch of the plan. */
    private Reply withEpoch(Reply reply) {
        boolean needsEpoch = reply.isOk() && reply.field(EPOCH) == null;
        return needsEpoch ? reply.with(EPOCH, metadata.view().epoch()) : reply;
    }

    private void logAcceptedLoss(Request request, Reply reply) {
        if (request.verb() == Verb.ACCEPT_LOSS) {
            journal.accept("an operator accepted the loss of stores: " + reply.field("slots")
                    + " slots continue with the surviving stores");
        } else if (request.has(Option.FORCE)) {
            journal.accept("an operator removed " + request.argument(0) + " by force: "
                    + reply.field("at-risk") + " slots continue with the surviving stores");
        }
    }
}
