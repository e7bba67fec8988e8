package io.ringkv.coordinator.core.catalog;

import io.ringkv.coordinator.core.group.FormatUpgrade;
import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Proposals;
import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.User;
import io.ringkv.model.index.IndexChange;
import io.ringkv.model.legacy.ImpliedRules;
import io.ringkv.model.library.LibraryChange;
import io.ringkv.model.settings.AppliedLines;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Changes the users, the function libraries, the search indexes and the settings at the leader. The reply waits until the nodes enforce the change, see {@link CatalogPropagation}. */
public final class CatalogChanges {

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Proposals proposals;
    private final FormatUpgrade formatUpgrade;
    private final CatalogPropagation propagation;

    public CatalogChanges(
            Metadata metadata,
            NodeStates nodeStates,
            Proposals proposals,
            FormatUpgrade formatUpgrade,
            CatalogPropagation propagation) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.proposals = proposals;
        this.formatUpgrade = formatUpgrade;
        this.propagation = propagation;
    }

    public void change(long now, Request request, Consumer<Reply> onReply) {
        proposals.submit(() -> decide(request), reply -> {
            if (reply.isOk()) {
                propagation.awaitUsers(now, reply.longField("users", 0), reply, onReply);
            } else {
                onReply.accept(reply);
            }
        });
    }

    /** Serves {@code LIBRARIES}, {@code INDEXES} and {@code SET_CONFIG}. */
    public void changeShared(long now, Request request, Consumer<Reply> onReply) {
        if (request.verb() == Verb.LIBRARIES && !request.changes()) {
            onReply.accept(Reply.ok().withBlock(metadata.catalog().libraries().encode()));
            return;
        }
        proposals.submit(() -> decideShared(request), reply -> {
            if (reply.isOk()) {
                propagation.awaitAllUp(now, reply.longField("users", 0), reply, onReply);
            } else {
                onReply.accept(reply);
            }
        });
    }

    private Decision decideShared(Request request) {
        return switch (request.verb()) {
            case SET_CONFIG -> decideSetting(request);
            case INDEXES ->
                decide(catalog -> catalog.with(
                        IndexChange.of(request).applyTo(catalog.indexes(), catalog.version() + 1)));
            default ->
                decide(catalog -> catalog.with(LibraryChange.apply(catalog.libraries(), request)));
        };
    }

    /** @param change throws an IllegalArgumentException with the error for a Redis client */
    private Decision decide(UnaryOperator<Catalog> change) {
        try {
            Catalog next = change.apply(metadata.catalog());
            return new Decision(
                    List.of(new MetadataRecord.CatalogChanged(next)),
                    Reply.ok().with("users", next.version()));
        } catch (IllegalArgumentException e) {
            return Decision.replyOnly(LibraryChange.refusal(e));
        }
    }

    private Decision decideSetting(Request request) {
        try {
            Catalog next = withSetting(metadata.catalog(), request);
            requireCapacity(next.settings());
            requireEmptyForLoad(next.settings());
            if (metadata.view().format() < next.settings().format()) {
                return upgradePending();
            }
            Reply done = Reply.ok().with("users", next.version());
            return next.version() == metadata.catalog().version()
                    ? Decision.replyOnly(done)
                    : new Decision(List.of(new MetadataRecord.CatalogChanged(next)), done);
        } catch (IllegalArgumentException e) {
            return Decision.refused(e.getMessage() + "; nothing was changed");
        }
    }

    private static Catalog withSetting(Catalog catalog, Request request) {
        return catalog.with(
                AppliedLines.merge(catalog.settings(), catalog.settings().with(request)));
    }

    /**
     * A load may flush the cluster, so only one server can start one, and only if nothing was ever written. Writes are known
     * only from heartbeats, so that server also counts the keys once all nodes refuse clients.
     */
    private void requireEmptyForLoad(Settings next) {
        Settings current = metadata.catalog().settings();
        if (!next.isLoading() || next.loadingServer().equals(current.loadingServer())) {
            return;
        }
        if (current.isLoading()) {
            throw new IllegalArgumentException(
                    current.loadingServer() + " is loading its files of Redis");
        }
        if (metadata.writesSeen()
                || nodeStates.anyWrites()
                || !metadata.catalog().libraries().isEmpty()
                || !metadata.catalog().indexes().all().isEmpty()) {
            throw new IllegalArgumentException("the cluster has been written to");
        }
    }

    /** A node that joins later with a lower capacity does not keep other settings from changing. */
    private void requireCapacity(Settings next) {
        String wanted = next.find(Setting.MAXCLIENTS);
        if (wanted == null
                || wanted.equals(metadata.catalog().settings().find(Setting.MAXCLIENTS))) {
            return;
        }
        for (Member member : metadata.view().members()) {
            long capacity = nodeStates.of(member.id()).clientCapacity;
            if (member.isUp() && capacity > 0 && capacity < Long.parseLong(wanted)) {
                throw new IllegalArgumentException(
                        "maxclients: " + member.node() + " can take at most " + capacity
                                + " clients. Raise its limit on open files, or its heap");
            }
        }
    }

    private Decision upgradePending() {
        List<String> older = formatUpgrade.outdatedMembers();
        return Decision.replyOnly(Reply.error(
                ErrorCode.UNAVAILABLE,
                "this setting can be changed once every member runs this version; nothing was changed. "
                        + (older.isEmpty()
                                ? "Try again soon"
                                : "Not known to be upgraded: " + String.join(", ", older))));
    }

    private Decision decide(Request request) {
        List<String> arguments = IntStream.range(0, request.arguments().size())
                .mapToObj(request::argument)
                .toList();
        return request.verb() == Verb.SET_USER
                ? set(arguments.get(0), arguments.subList(1, arguments.size()))
                : delete(arguments);
    }

    private Decision set(String name, List<String> rules) {
        try {
            Catalog catalog = metadata.catalog();
            return changed(
                    metadata.view().format() < Formats.SAFE_DEFAULTS
                            ? catalog.with(name, rules)
                            : ImpliedRules.markedExplicit(
                                    ImpliedRules.addTo(catalog).with(name, rules)),
                    Reply.ok());
        } catch (BadRuleException e) {
            return Decision.refused(e.getMessage() + "; the user was not changed");
        }
    }

    private Decision delete(List<String> names) {
        if (names.contains(User.DEFAULT)) {
            return Decision.refused("the user " + User.DEFAULT
                    + " cannot be deleted, and nothing was changed; SET_USER " + User.DEFAULT
                    + " off rejects all clients that have not logged in");
        }
        Catalog before = metadata.catalog();
        Catalog after = before.without(names);
        Reply reply =
                Reply.ok().with("deleted", before.all().size() - after.all().size());
        return after.version() == before.version()
                ? Decision.replyOnly(reply.with("users", before.version()))
                : changed(after, reply);
    }

    private Decision changed(Catalog catalog, Reply reply) {
        if (metadata.catalog().hasUserAdmin() && !catalog.hasUserAdmin()) {
            return Decision.refused(
                    "nobody could change users any more, so nothing was changed. First make"
                            + " another administrator: SET_USER admin on ~* +@all >PASSWORD");
        }
        Reply done = reply.with("users", catalog.version());
        return new Decision(List.of(new MetadataRecord.CatalogChanged(catalog)), done);
    }
}
