package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.MAY_REPLICATE;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.NO_MULTI;
import static io.ringkv.redis.command.Flag.PUBSUB;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.STATEFUL;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Declaration.Channels;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;

import java.util.List;

/** The commands of publishers and subscribers. The client's node executes them, because it has all subscriptions. */
public final class PubSubCommands {
    public static final List<Command> ALL = CommandGroup.PUBSUB.of(
            publish("PUBLISH")
                    .summary(
                            "Sends a message to the subscribers of a channel, and returns their number."),
            publish("SPUBLISH").summary("Sends a message to the subscribers of a shard channel."),
            subscription("SUBSCRIBE channel...", -2)
                    .channels(Channels.ALL)
                    .summary("Receives the messages of channels."),
            subscription("PSUBSCRIBE pattern...", -2)
                    .channels(Channels.ALL_AS_PATTERNS)
                    .summary("Receives the messages of the channels that match patterns."),
            subscription("SSUBSCRIBE channel...", -2)
                    .channels(Channels.ALL)
                    .summary("Receives the messages of shard channels."),
            subscription("UNSUBSCRIBE [channel...]", -1).summary("Ends subscriptions to channels."),
            subscription("PUNSUBSCRIBE [pattern...]", -1)
                    .summary("Ends subscriptions to patterns."),
            subscription("SUNSUBSCRIBE [channel...]", -1)
                    .summary("Ends subscriptions to shard channels."),
            container(
                            "PUBSUB",
                            query("CHANNELS [pattern]", -2)
                                    .summary("Lists the channels that have subscribers."),
                            query("NUMSUB [channel...]", -2)
                                    .summary("Counts the subscribers of channels."),
                            query("NUMPAT", 2)
                                    .summary("Counts the patterns that have subscribers."),
                            query("SHARDCHANNELS [pattern]", -2)
                                    .summary("Lists the shard channels that have subscribers."),
                            query("SHARDNUMSUB [channel...]", -2)
                                    .summary("Counts the subscribers of shard channels."))
                    .flags(PUBSUB, LOADING, STALE)
                    .summary("Inspects the subscriptions of the cluster."));

    static final Declaration MONITOR = session("MONITOR", 1, PubSubCommands::changeSubscriptions)
            .flags(ADMIN, NOSCRIPT, LOADING, STALE, STATEFUL, NO_MULTI)
            .summary("Receives the commands of all clients.");

    private PubSubCommands() {}

    private static Declaration publish(String name) {
        return query(name + " channel message", 3)
                .channels(Channels.FIRST)
                .flags(PUBSUB, MAY_REPLICATE, LOADING, STALE, FAST);
    }

    private static Declaration query(String syntax, int arity) {
        return session(syntax, arity, call -> call.send(List.of(call.toNode()), ReplyHandlers.RAW));
    }

    private static Declaration subscription(String syntax, int arity) {
        return session(syntax, arity, PubSubCommands::changeSubscriptions)
                .flags(PUBSUB, NOSCRIPT, LOADING, STALE, STATEFUL);
    }

    /** RESP confirms each channel separately. The text protocol has one reply, the number of subscriptions. */
    private static void changeSubscriptions(Call call) throws RespException {
        ClientState client = call.client();
        call.sendAndPause(List.of(call.toNode()), ReplyHandlers.single((reply, out) -> {
            client.subscriptions(ClientState.Subscriptions.of(reply));
            if (client.usesText() && call.args().command().has(PUBSUB)) {
                out.integer(client.subscriptions().count());
            } else {
                ReplyHandlers.RAW.accept(reply, out);
            }
        }));
    }
}
