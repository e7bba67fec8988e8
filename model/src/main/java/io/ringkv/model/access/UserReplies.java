package io.ringkv.model.access;

import io.ringkv.model.actor.NodesOnly;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.List;

/** The replies about users, shared by nodes and coordinators. */
public final class UserReplies {
    private UserReplies() {}

    /** Lists all users, or the one that the request names. */
    public static Reply list(Catalog catalog, Request request) {
        List<Item> items = catalog.all().stream()
                .filter(user ->
                        request.arguments().isEmpty() || user.name().equals(request.argument(0)))
                .map(user -> Item.of("USER", user.name()).withText(user.rules()))
                .toList();
        return Reply.ok().withItems(items).with("users", catalog.version());
    }

    /** Returns the complete user table, including password hashes, which only another server may request. */
    public static Reply fullTable(Catalog catalog, boolean isForServer) {
        return isForServer
                ? Reply.ok().with("users", catalog.version()).withBlock(catalog.encode())
                : NodesOnly.refusal(Verb.GET_USERS);
    }
}
