package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.PUSH;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ListValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;

/** The commands that take elements from the ends of lists, and their blocking forms. */
public final class ListPopCommands {
    public static final List<Command> ALL = CommandGroup.LIST.of(
            write("LPOP key [count]", -2, (args, keys, out) -> pop(args, keys, out, true))
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .summary("Removes and returns the first elements."),
            write("RPOP key [count]", -2, (args, keys, out) -> pop(args, keys, out, false))
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .summary("Removes and returns the last elements."),
            write("LMPOP numkeys key... (LEFT|RIGHT) [COUNT count]", -4, ListPopCommands::lmpop)
                    .countedKeys(1, READ_WRITE)
                    .parsedBy(args -> MultiPop.parse(args, ValueType.LIST))
                    .summary("Removes and returns elements of the first list that has any."),
            write(
                            "LMOVE source destination (LEFT|RIGHT) (LEFT|RIGHT)",
                            5,
                            (args, keys, out) ->
                                    move(args, keys, out, isLeft(args, 3), isLeft(args, 4)))
                    .key(1, READ_WRITE)
                    .key(2, WRITE)
                    .flags(DENYOOM, PUSH)
                    .event("")
                    .summary("Moves an element from one list to another, and returns it."),
            write(
                            "RPOPLPUSH source destination",
                            3,
                            (args, keys, out) -> move(args, keys, out, false, true))
                    .key(1, READ_WRITE)
                    .key(2, WRITE)
                    .flags(DENYOOM, PUSH)
                    .event("")
                    .summary("Is the same as LMOVE with RIGHT LEFT."),
            blockingPop("BLPOP", true)
                    .summary(
                            "Removes and returns the first element of the first list that has one, or waits."),
            blockingPop("BRPOP", false)
                    .summary(
                            "Removes and returns the last element of the first list that has one, or waits."),
            write(
                            "BLMPOP timeout numkeys key... (LEFT|RIGHT) [COUNT count]",
                            -5,
                            ListPopCommands::lmpop)
                    .countedKeys(2, READ_WRITE)
                    .parsedBy(args -> MultiPop.parse(args, ValueType.LIST))
                    .blocking(new BlockingPop(ValueType.LIST, BlockingPop.Form.MULTIPLE))
                    .summary("Is like LMPOP, but waits for elements."),
            blockingMove("BLMOVE source destination (LEFT|RIGHT) (LEFT|RIGHT) timeout", 6)
                    .parsedBy(args -> {
                        isLeft(args, 3);
                        isLeft(args, 4);
                    })
                    .summary("Is like LMOVE, but waits for an element."),
            blockingMove("BRPOPLPUSH source destination timeout", 4)
                    .summary("Is the same as BLMOVE with RIGHT LEFT."));

    private ListPopCommands() {}

    private static Declaration blockingPop(String name, boolean left) {
        Handler.Data function = (args, keys, out) -> {
            args.blockMillis();
            for (byte[] key : args.keys()) {
                ListValue list = keys.openList(key);
                if (list.size() > 0) {
                    out.array(2);
                    out.bulk(key);
                    out.bulk(list.pop(left));
                    return;
                }
            }
            out.nilArray();
        };
        return write(name + " key... timeout", -3, function)
                .keysBeforeLast(READ_WRITE)
                .blocking(new BlockingPop(ValueType.LIST, BlockingPop.Form.SINGLE))
                .event(popEvent(left));
    }

    private static Declaration blockingMove(String syntax, int arity) {
        Handler.Data function = (args, keys, out) -> {
            args.blockMillis();
            boolean hasEnds = args.count() > 4;
            move(args, keys, out, hasEnds && isLeft(args, 3), !hasEnds || isLeft(args, 4));
        };
        return write(syntax, arity, function)
                .key(1, READ_WRITE)
                .key(2, WRITE)
                .flags(DENYOOM, PUSH)
                .blocking(new BlockingPop(ValueType.LIST, BlockingPop.Form.MOVE))
                .event("");
    }

    private static String popEvent(boolean left) {
        return left ? "lpop" : "rpop";
    }

    private static void pop(Args args, Keyspace keys, RespWriter out, boolean left)
            throws RespException {
        if (args.count() > 3) {
            throw RespException.wrongArity(args.name());
        }
        long count = args.count() == 3 ? args.notNegative(2) : 1;
        ListValue list = keys.openList(args.bytes(1));
        if (args.count() == 2) {
            out.bulkOrNil(list.size() == 0 ? null : list.pop(left));
        } else if (list.size() == 0) {
            out.nilArray();
        } else {
            popSeveral(list, left, count, out);
        }
    }

    private static void popSeveral(ListValue list, boolean left, long count, RespWriter out) {
        IndexRange range = new IndexRange(0, list.size()).limited(0, count, !left);
        out.array(range.size());
        list.range(range.from(), range.to(), !left).forEach(out::bulk);
        list.removeRange(range.from(), range.to());
    }

    private static void lmpop(Args args, Keyspace keys, RespWriter out) throws RespException {
        MultiPop pop = MultiPop.parse(args, ValueType.LIST);
        keys.event(popEvent(pop.fromStart()));
        for (byte[] key : args.keys()) {
            ListValue list = keys.openList(key);
            if (list.size() > 0) {
                out.array(2);
                out.bulk(key);
                popSeveral(list, pop.fromStart(), pop.count(), out);
                return;
            }
        }
        out.nilArray();
    }

    private static boolean isLeft(Args args, int i) throws RespException {
        if (!args.is(i, "left", 0) && !args.is(i, "right", 0)) {
            throw RespException.syntax();
        }
        return args.is(i, "left", 0);
    }

    private static void move(
            Args args, Keyspace keys, RespWriter out, boolean fromLeft, boolean toLeft)
            throws RespException {
        ListValue source = keys.openList(args.bytes(1));
        if (source.size() == 0) {
            out.nil();
            return;
        }
        byte[] element = source.pop(fromLeft);
        keys.openList(args.bytes(2)).push(toLeft, element);
        keys.addEvent(ValueType.LIST, toLeft ? "lpush" : "rpush", args.bytes(2));
        keys.addEvent(ValueType.LIST, popEvent(fromLeft), args.bytes(1));
        out.bulk(element);
    }
}
