package io.ringkv.redis.types;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.call.BlockTimeout;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Blocking;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** How the blocking commands on lists and sorted sets wait. */
public record BlockingPop(ValueType type, Form form) implements Blocking {
    public enum Form {
        /** Keys, then the timeout, as in {@code BLPOP}. */
        SINGLE,
        /** The timeout, then the arguments of {@link MultiPop}. */
        MULTIPLE,
        /** A source and a destination; the timeout is last. */
        MOVE
    }

    private record Elements(ValueType type) implements Need {
        @Override
        public long available(Keyspace keys, byte[] key) throws RespException {
            return type == ValueType.LIST
                    ? keys.openList(key).size()
                    : keys.openSortedSet(key).size();
        }
    }

    @Override
    public long timeoutMillis(Args args) throws RespException {
        args.command().parser().parse(args);
        return BlockTimeout.parseSeconds(args.bytes(form == Form.MULTIPLE ? 1 : args.count() - 1));
    }

    @Override
    public List<byte[]> waitedKeys(Args args) {
        return form == Form.MOVE ? args.keys().subList(0, 1) : args.keys();
    }

    @Override
    public Need need(Args args, int index) {
        return new Elements(type);
    }

    @Override
    public Args forKey(Args args, int index) {
        int firstKey = form == Form.MULTIPLE ? 3 : 1;
        List<byte[]> words = new ArrayList<>(args.words().subList(0, firstKey));
        if (form == Form.MULTIPLE) {
            words.set(2, WholeNumber.text(1));
        }
        words.add(args.keys().get(index));
        words.addAll(args.from(firstKey + args.keys().size()));
        return new Args(args.command(), words);
    }

    @Override
    public List<byte[]> undo(Args args, RespValue reply) {
        if (form == Form.MOVE) {
            return List.of();
        }
        List<RespValue> parts = reply.elements();
        List<byte[]> words = new ArrayList<>();
        if (type == ValueType.LIST) {
            boolean left = form == Form.SINGLE
                    ? args.name().equals("blpop")
                    : args.is(3 + args.keys().size(), "left", 0);
            List<RespValue> taken =
                    form == Form.SINGLE ? parts.subList(1, 2) : parts.get(1).elements();
            words.addAll(List.of(ascii(left ? "LPUSH" : "RPUSH"), parts.get(0).bytes()));
            for (int i = taken.size() - 1; i >= 0; i--) {
                words.add(taken.get(i).bytes());
            }
            return words;
        }
        // A member that was added again meanwhile keeps its new score.
        words.addAll(List.of(ascii("ZADD"), parts.get(0).bytes(), ascii("NX")));
        List<List<RespValue>> members = form == Form.SINGLE
                ? List.of(parts.subList(1, 3))
                : parts.get(1).elements().stream().map(RespValue::elements).toList();
        members.forEach(member ->
                words.addAll(List.of(member.get(1).bytes(), member.get(0).bytes())));
        return words;
    }

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }
}
