package io.ringkv.coordinator.core.group;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.RegistrationValidator;
import io.ringkv.coordinator.core.move.Moves;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.model.cluster.Port;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.KubernetesNames;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Handles {@code ADD_COORDINATOR}, {@code REMOVE_COORDINATOR} and {@code LIST_COORDINATORS}. It allows one change at a
 * time, and none that would leave the group without a running majority.
 */
public final class CoordinatorMembers {
    private final MetadataLog log;
    private final Metadata metadata;
    private final Moves moves;
    private final CandidateCheck candidateCheck;
    private final Consumer<String> journal;
    private final List<Consumer<Reply>> callbacks = new ArrayList<>();
    /** The last known address of each id, also for former coordinators. */
    private final Map<String, Coordinator> lastAddresses = new LinkedHashMap<>();

    private @Nullable Request pendingChange;
    private long number;

    public CoordinatorMembers(
            MetadataLog log,
            Metadata metadata,
            Moves moves,
            CandidateCheck candidateCheck,
            Consumer<String> journal) {
        this.log = log;
        this.metadata = metadata;
        this.moves = moves;
        this.candidateCheck = candidateCheck;
        this.journal = journal;
    }

    /** Records the addresses of the coordinators while there is a leader, when the member list is reliable. */
    public void tick(LogGroup group) {
        if (group.hasLeader()) {
            group.members().forEach(one -> lastAddresses.put(one.id(), one));
        }
    }

    /**
     * Handles {@code LIST_COORDINATORS}. Without a leader, a coordinator knows only its own role.
     */
    public Reply list() {
        LogGroup group = log.group();
        Reply reply = Reply.ok();
        for (Coordinator one : group.members()) {
            Item item = Item.of("COORDINATOR", one.id(), one.address())
                    .with("role", role(one.id(), group));
            String disk = group.disk(one.id());
            reply = reply.withItem(disk.isEmpty() ? item : item.with("disk", disk));
        }
        return reply.with("leader", group.hasLeader() ? group.leader() : "-");
    }

    private static String role(String id, LogGroup group) {
        if (!group.hasLeader()) {
            return id.equals(group.self()) ? "follower" : "unknown";
        }
        return group.unreachable().contains(id)
                ? "away"
                : id.equals(group.leader()) ? "leader" : "follower";
    }

    /**
     * Changes the members; only the leader can do this. A change that has already happened succeeds at once. A retry
     * waits for the pending change.
     */
    public void change(long now, Request request, Consumer<Reply> onReply) {
        if (isPending(request)) {
            callbacks.add(onReply);
            return;
        }
        Reply known = pendingChange == null ? checkChange(request) : busy();
        if (known != null) {
            onReply.accept(known);
            return;
        }
        pendingChange = request;
        callbacks.add(onReply);
        long changeNumber = ++number;
        if (request.verb() == Verb.ADD_COORDINATOR) {
            LogMember added = member(request);
            candidateCheck.start(now, added, info -> {
                if (info.isOk()) {
                    String disk = info.field("disk");
                    log.add(changeNumber, added.withDisk(disk == null ? "" : disk));
                } else {
                    complete(info);
                }
            });
        } else {
            log.remove(changeNumber, request.argument(0));
        }
    }

    private boolean isPending(Request request) {
        return pendingChange != null
                && pendingChange.verb() == request.verb()
                && argumentsOf(pendingChange).equals(argumentsOf(request));
    }

    private static List<String> argumentsOf(Request request) {
        return IntStream.range(0, request.arguments().size())
                .mapToObj(request::argument)
                .toList();
    }

    private static Reply busy() {
        return Reply.error(
                ErrorCode.UNAVAILABLE,
                "another change of the coordinators is in progress; nothing was changed. Try again when it has finished");
    }

    private @Nullable Reply checkChange(Request request) {
        return request.verb() == Verb.ADD_COORDINATOR
                ? checkAddition(request)
                : checkRemoval(request.argument(0));
    }

    private @Nullable Reply checkAddition(Request request) {
        Reply invalid = RegistrationValidator.coordinatorRefusal(request);
        if (invalid != null) {
            return invalid;
        }
        Coordinator added = member(request).coordinator();
        List<Coordinator> members = log.group().members();
        if (members.stream()
                .anyMatch(one -> one.id().equals(added.id()) && one.hasSameAddress(added))) {
            return Reply.ok().with("coordinators", members.size());
        }
        for (Coordinator one : members) {
            if (one.id().equals(added.id()) || one.hasSameAddress(added)) {
                return refused(one + " is a coordinator already; remove it first, or give the new"
                        + " one an id and an address of its own");
            }
        }
        Coordinator before = lastAddresses.get(added.id());
        return before == null || before.hasSameAddress(added)
                ? null
                : refused(added.id() + " was a coordinator at " + before.address()
                        + ", where the others would"
                        + " look for it; nothing was changed. To move it, "
                        + Coordinator.RELOCATION_ADVICE);
    }

    private @Nullable Reply checkRemoval(String id) {
        LogGroup group = log.group();
        boolean known = group.members().stream().anyMatch(one -> one.id().equals(id));
        if (!known && lastAddresses.containsKey(id)) {
            // The reply to an earlier attempt may have been lost.
            return Reply.ok().with("coordinators", group.members().size());
        }
        if (!known) {
            return Reply.error(
                    ErrorCode.NOT_FOUND_NODE,
                    "there is no coordinator " + id + "; see: kv coordinators list");
        }
        int remaining = group.members().size() - 1;
        if (remaining == 0) {
            return refused(id + " is the only coordinator, and a cluster needs one; add another one"
                    + " first");
        }
        int reachable =
                remaining - group.unreachable().size() + (group.unreachable().contains(id) ? 1 : 0);
        if (reachable <= remaining / 2) {
            return Reply.error(
                    ErrorCode.UNAVAILABLE,
                    "without " + id + " only " + reachable + " of " + remaining
                            + " coordinators would be reachable, and none could lead; nothing was"
                            + " changed. Start the unreachable ones first, or remove them");
        }
        boolean hostsNeededNode = !group.unreachable().contains(id)
                && group.members().stream()
                        .anyMatch(one -> one.id().equals(id) && hasNeededNode(one));
        if (hostsNeededNode) {
            return Reply.error(
                    ErrorCode.UNAVAILABLE,
                    id + " also runs a node with data, which would stop with it; nothing was"
                            + " changed. Drain it first: kv drain " + id);
        }
        if (id.equals(group.self())) {
            log.transferLeadership();
            return Reply.error(
                    ErrorCode.UNAVAILABLE,
                    id + " leads, and transfers its leadership first; nothing was changed yet. Try"
                            + " again");
        }
        return null;
    }

    /** Whether the same process runs a node with data. Such a process has both roles under one id and on one host. */
    private boolean hasNeededNode(Coordinator one) {
        Member node = metadata.view().member(one.id());
        return node != null
                && node.state() != MemberState.REMOVED
                && KubernetesNames.isSameHost(node.host(), one.host())
                && !moves.slotsNeeding(node.id()).isEmpty();
    }

    private static Reply refused(String reason) {
        return Reply.error(ErrorCode.BAD_ARGUMENT, reason);
    }

    private static LogMember member(Request request) {
        int port = Integer.parseInt(request.argument(2));
        int logPort = request.arguments().size() > 3
                ? Integer.parseInt(request.argument(3))
                : port + Port.LOG_OFFSET;
        return new LogMember(
                new Coordinator(request.argument(0), request.argument(1), port), logPort);
    }

    /** @param problem the reason for a failure; empty if the change succeeded */
    public void changed(long finishedNumber, String problem) {
        Request request = pendingChange;
        if (request == null || finishedNumber != number) {
            return;
        }
        boolean adds = request.verb() == Verb.ADD_COORDINATOR;
        String id = request.argument(0);
        if (problem.isEmpty()) {
            journal.accept("the coordinators have " + (adds ? "added " : "removed ") + id);
            complete(Reply.ok().with("coordinators", log.group().members().size()));
        } else {
            journal.accept("the coordinators have not " + (adds ? "added " : "removed ") + id + ": "
                    + problem);
            complete(Reply.error(
                    ErrorCode.UNAVAILABLE,
                    adds
                            ? id
                                    + " responds, but could not catch up with the others' log; nothing"
                                    + " was changed. Can the other coordinators reach its port "
                                    + member(request).logPort() + ", and can it reach theirs?"
                            : "the other coordinators did not agree to remove " + id
                                    + "; try again"));
        }
    }

    private void complete(Reply reply) {
        pendingChange = null;
        List<Consumer<Reply>> all = List.copyOf(callbacks);
        callbacks.clear();
        all.forEach(one -> one.accept(reply));
    }
}
