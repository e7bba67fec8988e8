package io.ringkv.node.core.execution.serving;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.execution.serving.MgetReader.SlotKey;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.upgrade.OlderPeers;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.session.LastCommits;
import io.ringkv.redis.wire.RespCursor;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Executes an {@code MGET} of several slots: sends one {@linkplain MgetReader batch} to each primary of its
 * keys, and merges their replies. Nothing waits or is retried here. The reply is a conflict if a batch could overtake an
 * earlier request of its client, if one has failed, or if they may have seen half of a transaction (rule X10).
 */
final class MgetSplitter {
    private final String self;
    private final DurableView views;
    private final OlderPeers olderPeers;
    private final Peers peers;
    private final HeldSlots held;
    private final Forwarder forwarder;
    private final MgetReader local;
    private final OperationReplies replies;
    private final LastCommits commits;
    private final RespWriter writer = new RespWriter();

    MgetSplitter(
            String self,
            ClusterLinks cluster,
            HeldSlots held,
            Forwarder forwarder,
            MgetReader local,
            OperationReplies replies,
            LastCommits commits) {
        this.self = self;
        this.commits = commits;
        this.views = cluster.views();
        this.olderPeers = new OlderPeers(views);
        this.peers = cluster.peers();
        this.held = held;
        this.forwarder = forwarder;
        this.local = local;
        this.replies = replies;
    }

    void execute(long now, Operation operation) {
        DataRequest request = operation.request();
        int database = request.database();
        List<SlotKey> keys = new ArrayList<>(request.action().keyCount());
        request.action().keys().forEach(key -> keys.add(SlotKey.of(database, key)));
        if (operation.isForwarded()) {
            local.read(
                    now,
                    operation,
                    keys,
                    request.route().reportsLastCommit(),
                    reply -> replies.complete(operation, reply));
            return;
        }
        Read read = new Read(operation, keys);
        if (read.split()) {
            read.send(now);
        } else {
            replies.complete(operation, Reply.conflict());
        }
    }

    private final class Read {
        private final Operation operation;
        private final List<SlotKey> keys;
        private final Map<String, Batch> batches = new LinkedHashMap<>();
        private final List<Batch> batchOfKey;
        private int awaited;
        private @Nullable Reply failure;

        Read(Operation operation, List<SlotKey> keys) {
            this.operation = operation;
            this.keys = keys;
            this.batchOfKey = new ArrayList<>(keys.size());
        }

        /** Returns false if some key cannot be sent to its primary now. */
        boolean split() {
            for (SlotKey key : keys) {
                Assignment assignment =
                        views.accepting() ? views.view().assignment(key.slot()) : null;
                if (assignment == null
                        || held.isHeld(key.slot())
                        || forwarder.mayBeOvertaken(key.slot(), operation.connection())) {
                    return false;
                }
                Batch batch = batches.computeIfAbsent(
                        assignment.primary(), primary -> new Batch(this, primary));
                batch.keys.add(key);
                batchOfKey.add(batch);
            }
            return batches.values().stream().allMatch(Batch::canBeSent);
        }

        /** One primary reads all of its keys at the same moment. */
        boolean mayBeTorn() {
            return batches.size() > 1;
        }

        void send(long now) {
            awaited = batches.size();
            batches.values().forEach(batch -> batch.send(now));
        }

        void received(Reply reply) {
            // A timeout is final, so that the client does not wait for it once per attempt.
            if (!reply.isOk() && (failure == null || reply.isError(ErrorCode.UNAVAILABLE))) {
                failure = reply.isError(ErrorCode.UNAVAILABLE) ? reply : Reply.conflict();
            }
            if (--awaited == 0) {
                Reply result = failure != null ? failure : mayBeTorn() ? merge() : reply;
                batches.values().forEach(batch -> replies.release(batch.received));
                replies.complete(operation, result);
            }
        }

        private Reply merge() {
            ByteBuf block = Unpooled.buffer((int) batches.values().stream()
                    .mapToLong(batch -> batch.received.blockBytes())
                    .sum());
            writer.to(block, false).array(keys.size());
            batches.values().forEach(Batch::enterValues);
            batchOfKey.forEach(batch -> batch.copyNextValue(writer));
            return Reply.ok().withBlock(ByteBufUtil.getBytes(block));
        }
    }

    private final class Batch implements Peer.ReplyHandler {
        final List<SlotKey> keys = new ArrayList<>();
        Reply received = Reply.ok();
        private final Read read;
        private final boolean isLocal;
        private final @Nullable Peer peer;
        private final List<@Nullable Version> knownBefore = new ArrayList<>();
        private @Nullable RespCursor values;

        Batch(Read read, String primary) {
            this.read = read;
            this.isLocal = primary.equals(self);
            this.peer = isLocal ? null : peers.get(primary);
        }

        boolean canBeSent() {
            return isLocal || peer != null && peer.ready() && olderPeers.supportMgetPerPrimary();
        }

        void send(long now) {
            if (read.mayBeTorn()) {
                keys.forEach(key -> knownBefore.add(commits.of(key.slot())));
            }
            if (peer == null) {
                local.read(now, read.operation, keys, read.mayBeTorn(), this::reply);
            } else {
                forwarder.sendOnce(
                        now,
                        read.operation,
                        read.mayBeTorn() ? request() : read.operation.request(),
                        peer,
                        this);
            }
        }

        private DataRequest request() {
            DataRequest whole = read.operation.request();
            CommandAction mget = read.operation.command();
            List<byte[]> words = new ArrayList<>(1 + keys.size());
            words.add(mget.args().bytes(0));
            keys.forEach(key -> words.add(key.key().bytes()));
            return new DataRequest(
                    new CommandAction(new Args(mget.args().command(), words), mget.resp3()),
                    whole.route().withLastCommit(),
                    whole.origin());
        }

        @Override
        public void reply(Reply reply) {
            received = reply;
            replies.hold(reply);
            read.received(reply.isOk() && learnCommits() ? Reply.conflict() : reply);
        }

        /** Returns whether any of them was unknown when the read began. */
        private boolean learnCommits() {
            boolean isAnyNew = false;
            for (int i = 0; i < knownBefore.size(); i++) {
                Version reported = MgetReader.lastCommitIn(block(), keys.size(), i);
                if (!reported.equals(knownBefore.get(i))) {
                    commits.learn(keys.get(i).slot(), reported);
                    isAnyNew = true;
                }
            }
            return isAnyNew;
        }

        @Override
        public void lost() {
            reply(Reply.conflict());
        }

        private byte[] block() {
            return Objects.requireNonNull(received.block());
        }

        void enterValues() {
            values = new RespCursor(block());
            values.enterArray();
        }

        void copyNextValue(RespWriter out) {
            Objects.requireNonNull(values).copyStringTo(out);
        }
    }
}
