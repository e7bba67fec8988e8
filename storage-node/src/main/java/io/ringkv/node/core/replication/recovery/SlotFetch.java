package io.ringkv.node.core.replication.recovery;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.transfer.StagedTransfers;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.node.core.storage.transfer.TransferInstaller;
import io.ringkv.node.core.storage.transfer.TransferReader;
import io.ringkv.node.core.storage.transfer.TransferWriter;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Disk;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Consumer;

/** Fetches recovered slots from other replicas, in chunks and a few slots at a time. */
final class SlotFetch {
    private static final int CONCURRENT_FETCHES = 32;

    private final boolean atomic;

    private final Peers peers;
    private final TransferWriter writer;
    private final StagedTransfers staged;
    private final TransferInstaller installer;
    private final Consumer<PrimaryRole> done;
    private final Consumer<PrimaryRole> failed;
    private final Deque<Fetch> queued = new ArrayDeque<>();
    private int running;
    private boolean starting;

    SlotFetch(
            Peers peers,
            TransferWriter writer,
            StagedTransfers staged,
            TransferInstaller installer,
            Consumer<PrimaryRole> done,
            Consumer<PrimaryRole> failed,
            Rules rules) {
        this.atomic = rules.isEnabled(Rule.G3);
        this.peers = peers;
        this.writer = writer;
        this.staged = staged;
        this.installer = installer;
        this.done = done;
        this.failed = failed;
    }

    /** @param newerThan this node has everything of the source up to this version; null if that is unknown */
    void start(PrimaryRole role, Disk source, @Nullable Version newerThan) {
        queued.add(new Fetch(role, source, newerThan, failed));
        startQueued();
    }

    /**
     * Adds the source's rows to this node's; of each key, the newer row stays. If the source is gone, this node's rows
     * are used as they are.
     */
    void mergeFrom(PrimaryRole role, Disk source) {
        queued.add(new Fetch(role, source, Version.NONE, done));
        startQueued();
    }

    /**
     * Starts queued fetches. A fetch whose source is gone finishes while it starts and calls this method again. Without
     * the reentrancy flag, thousands of them would overflow the stack.
     */
    private void startQueued() {
        if (starting) {
            return;
        }
        starting = true;
        while (running < CONCURRENT_FETCHES && !queued.isEmpty()) {
            running++;
            queued.remove().next();
        }
        starting = false;
    }

    private final class Fetch implements Peer.ReplyHandler {
        private final PrimaryRole role;
        private final Disk source;
        private final @Nullable Version newerThan;
        private final Consumer<PrimaryRole> onFailure;
        private byte @Nullable [] after;

        /** @param onFailure the next step if the source is gone or the transfer fails */
        Fetch(
                PrimaryRole role,
                Disk source,
                @Nullable Version newerThan,
                Consumer<PrimaryRole> onFailure) {
            this.newerThan = newerThan;
            this.onFailure = onFailure;
            this.role = role;
            this.source = source;
        }

        private boolean isMerge() {
            return newerThan != null && newerThan.isNone();
        }

        void next() {
            Peer peer = peers.get(source.node());
            boolean obsolete = isObsolete();
            if (obsolete
                    || peer == null
                    || !peer.ready()
                    || !peer.dataId().equals(source.dataId())) {
                finish(!obsolete, onFailure);
                return;
            }
            Request.Builder request = Request.builder(Verb.FETCH_SLOT)
                    .option(Option.SLOT, role.slot().number())
                    .option(Option.TERM, role.term())
                    .value(after);
            if (atomic) {
                request.option(Option.MODE, TransferReader.SINGLE_CHUNK);
            }
            if (newerThan != null) {
                request.option(Option.VERSION, newerThan.toString());
            }
            peer.sendRequest(request.build(), this);
        }

        @Override
        public void reply(Reply reply) {
            byte[] block = reply.block();
            boolean obsolete = isObsolete();
            if (obsolete || !reply.isOk() || block == null) {
                finish(!obsolete, onFailure);
                return;
            }
            TransferChunk chunk = TransferChunk.decode(block);
            if (atomic && !isMerge() && !isSingleTurn(chunk)) {
                stage(chunk);
                return;
            }
            boolean digestMatches = writer.apply(
                    role.slot(),
                    role.term(),
                    isMerge() ? writer.withNewestRows(role.slot(), chunk) : chunk);
            if (digestMatches && !chunk.last()) {
                after = chunk.through();
                next();
                return;
            }
            Slot slot = role.slot();
            boolean isRecounting = writer.recounts().isRunning(slot);
            writer.recounts().afterwards(slot, () -> {
                boolean matches = isRecounting
                        ? chunk.last() && slot.digest() == chunk.digest()
                        : digestMatches;
                finish(!isObsolete(), matches ? done : onFailure);
            });
        }

        private boolean isSingleTurn(TransferChunk chunk) {
            return chunk.first() && chunk.last() && writer.fitsInTurn(role.slot(), chunk);
        }

        /**
         * Stages the chunk, because a partly applied transfer could become the initial state of the next term (rule
         * G3).
         */
        private void stage(TransferChunk chunk) {
            Slot slot = role.slot();
            // A partial replica of the consistency group may have a later term than its source.
            long term = Math.max(
                    slot.syncedTerm(), Objects.requireNonNull(role.recovered()).syncedTerm());
            if (!staged.add(slot, term, chunk, false)) {
                finish(true, onFailure);
            } else if (chunk.last()) {
                installer.begin(
                        slot,
                        digestMatches -> finish(!isObsolete(), digestMatches ? done : onFailure));
            } else {
                after = chunk.through();
                next();
            }
        }

        private boolean isObsolete() {
            return role.hasEnded() || role.phase() != PrimaryRole.Phase.FETCHING;
        }

        private void finish(boolean current, Consumer<PrimaryRole> outcome) {
            running--;
            if (current) {
                outcome.accept(role);
            }
            startQueued();
        }

        @Override
        public void lost() {
            finish(!isObsolete(), onFailure);
        }
    }
}
