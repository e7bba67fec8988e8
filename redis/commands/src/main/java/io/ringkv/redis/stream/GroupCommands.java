package io.ringkv.redis.stream;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;

/** {@code XGROUP}. */
public final class GroupCommands {
    public static final List<Command> ALL = CommandGroup.STREAM.of(container(
                    "XGROUP",
                    write(
                                    "CREATE key group id [MKSTREAM] [ENTRIESREAD count]",
                                    -5,
                                    GroupCommands::create)
                            .key(2, WRITE)
                            .flags(DENYOOM)
                            .summary(
                                    "Creates a group that starts after an id, or at the end for $."),
                    write("SETID key group id [ENTRIESREAD count]", -5, GroupCommands::setid)
                            .key(2, WRITE)
                            .summary("Sets the last delivered id of a group."),
                    write("DESTROY key group", 4, GroupCommands::destroy)
                            .key(2, WRITE)
                            .summary("Deletes a group."),
                    write("CREATECONSUMER key group consumer", 5, GroupCommands::createConsumer)
                            .key(2, WRITE)
                            .flags(DENYOOM)
                            .summary("Creates a consumer."),
                    write("DELCONSUMER key group consumer", 5, GroupCommands::deleteConsumer)
                            .key(2, WRITE)
                            .summary(
                                    "Deletes a consumer and returns how many entries it had pending."))
            .summary("Manages consumer groups."));

    private record Options(boolean createsStream, long entriesRead) {
        static Options parse(Args args, boolean allowsMkstream) throws RespException {
            boolean createsStream = false;
            long entriesRead = StreamValue.UNKNOWN;
            for (int i = 5; i < args.count(); i++) {
                if (allowsMkstream && args.is(i, "mkstream", 0)) {
                    createsStream = true;
                } else if (args.is(i, "entriesread", 1)) {
                    args.integer(++i);
                    entriesRead = args.integer(
                            i, -1, Long.MAX_VALUE, "value for ENTRIESREAD must be positive or -1");
                } else {
                    throw Streams.subcommandSyntax(args);
                }
            }
            return new Options(createsStream, entriesRead);
        }
    }

    private GroupCommands() {}

    private static StreamValue existing(Args args, Keyspace keys) throws RespException {
        StreamValue stream = keys.openStream(args.bytes(2));
        if (!stream.exists()) {
            throw new RespException(
                    "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM option to create an empty stream automatically.");
        }
        return stream;
    }

    private static void create(Args args, Keyspace keys, RespWriter out) throws RespException {
        Options options = Options.parse(args, true);
        StreamValue stream =
                options.createsStream ? keys.openStream(args.bytes(2)) : existing(args, keys);
        StreamId id = args.is(4, "$", 0) ? stream.lastId() : Streams.id(args, 4);
        if (stream.group(args.bytes(3)) != null) {
            throw new RespException("BUSYGROUP Consumer Group name already exists");
        }
        stream.createGroup(Streams.name(args, 3), id, options.entriesRead);
        out.ok();
    }

    private static void setid(Args args, Keyspace keys, RespWriter out) throws RespException {
        Options options = Options.parse(args, false);
        StreamValue stream = existing(args, keys);
        Streams.groupOfSubcommand(args, stream)
                .setPosition(
                        args.is(4, "$", 0)
                                ? stream.lastId()
                                : Streams.parseOrExtreme(args.text(4), 0),
                        options.entriesRead);
        out.ok();
    }

    private static void destroy(Args args, Keyspace keys, RespWriter out) throws RespException {
        ConsumerGroup group = existing(args, keys).group(args.bytes(3));
        if (group != null) {
            group.destroy();
        }
        out.integer(group != null);
    }

    private static void createConsumer(Args args, Keyspace keys, RespWriter out)
            throws RespException {
        ConsumerGroup group = Streams.groupOfSubcommand(args, existing(args, keys));
        boolean isNew = group.consumer(args.bytes(4)) == null;
        if (isNew) {
            group.touch(Streams.name(args, 4), keys.nowMs(), false);
        }
        out.integer(isNew);
    }

    private static void deleteConsumer(Args args, Keyspace keys, RespWriter out)
            throws RespException {
        ConsumerGroup group = Streams.groupOfSubcommand(args, existing(args, keys));
        ConsumerGroup.Member consumer = group.consumer(args.bytes(4));
        out.integer(consumer == null ? 0 : group.deleteConsumer(consumer));
    }
}
