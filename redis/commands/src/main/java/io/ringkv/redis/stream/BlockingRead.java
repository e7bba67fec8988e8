package io.ringkv.redis.stream;

import io.ringkv.redis.call.BlockTimeout;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Blocking;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;

/** How {@code XREAD} and {@code XREADGROUP} wait. */
final class BlockingRead implements Blocking {
    private static final int PENDING_CHECKED_MAX = 128;

    /** Every reader gets the same entries. */
    private record EntriesAfter(StreamId id) implements Need {
        @Override
        public long available(Keyspace keys, byte[] key) throws RespException {
            StreamValue stream = keys.openStream(key);
            return stream.countThrough(id) < stream.size() ? Long.MAX_VALUE : 0;
        }
    }

    /** Each entry goes to one consumer of the group. */
    private record Undelivered(String groupName, long claimIdleMs) implements Need {
        @Override
        public long available(Keyspace keys, byte[] key) throws RespException {
            StreamValue stream = keys.openStream(key);
            ConsumerGroup group = stream.group(groupName.getBytes(StandardCharsets.ISO_8859_1));
            if (group == null) {
                throw RespException.noSuchKey();
            }
            long undelivered = stream.size() - stream.countThrough(group.lastDelivered());
            return undelivered > 0 || claimIdleMs < 0
                    ? undelivered
                    : hasIdleEntry(stream, group, keys.nowMs()) ? 1 : 0;
        }

        /** Runs on the event loop, so it looks only at the first entries. Each is acknowledged or becomes idle soon. */
        private boolean hasIdleEntry(StreamValue stream, ConsumerGroup group, long nowMs) {
            return StreamSupport.stream(group.claimCandidates().spliterator(), false)
                    .limit(PENDING_CHECKED_MAX)
                    .anyMatch(pending -> pending.idleMs(nowMs) >= claimIdleMs
                            && stream.get(pending.id()) != null);
        }

        @Override
        public boolean dependsOnTime() {
            return claimIdleMs >= 0;
        }

        @Override
        public boolean failsWaiters() {
            return true;
        }
    }

    @Override
    public boolean waits(Args args) {
        return BlockTimeout.OPTION.waits(args.words());
    }

    @Override
    public long timeoutMillis(Args args) throws RespException {
        return new ReadCommands(args).blockMillis();
    }

    @Override
    public Need need(Args args, int index) throws RespException {
        ReadCommands read = new ReadCommands(args);
        byte[] group = read.group();
        return group == null
                ? new EntriesAfter(Streams.parse(args.text(idIndex(args, index)), 0))
                : new Undelivered(
                        new String(group, StandardCharsets.ISO_8859_1), read.claimIdleMs());
    }

    private static int idIndex(Args args, int keyIndex) {
        return args.count() - args.keys().size() + keyIndex;
    }

    @Override
    public Args forKey(Args args, int index) {
        List<byte[]> words = new ArrayList<>(
                args.words().subList(0, args.count() - 2 * args.keys().size()));
        words.add(args.keys().get(index));
        words.add(args.bytes(idIndex(args, index)));
        return new Args(args.command(), words);
    }

    @Override
    public Args forAllKeys(Args args, List<Args> resolved) {
        List<byte[]> words = new ArrayList<>(args.words().subList(0, idIndex(args, 0)));
        resolved.forEach(one -> words.add(one.bytes(idIndex(one, 0))));
        return new Args(args.command(), words);
    }

    /** Replaces {@code $} and {@code +}, because a later attempt would skip the entries that it is woken for. */
    @Override
    public Args resolve(Args args, Keyspace keys) throws RespException {
        List<byte[]> words = new ArrayList<>(args.words());
        for (int i = 0; i < args.keys().size(); i++) {
            String id = args.text(idIndex(args, i));
            if (id.equals("$") || id.equals("+") && !args.writes()) {
                String last = ReadCommands.after(id, keys.openStream(args.keys().get(i)))
                        .toString();
                words.set(idIndex(args, i), last.getBytes(StandardCharsets.US_ASCII));
            }
        }
        return new Args(args.command(), words);
    }

    /** {@code XREADGROUP} creates its consumer, or records that it was seen. */
    @Override
    public boolean runsFirst(Args args) {
        return args.writes();
    }

    @Override
    public boolean readsAllKeys() {
        return true;
    }
}
