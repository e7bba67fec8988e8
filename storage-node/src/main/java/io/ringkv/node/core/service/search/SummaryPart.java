package io.ringkv.node.core.service.search;

import io.netty.buffer.ByteBuf;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.search.document.Budget;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.ranking.Scope;

import java.util.List;

/** A part that the snapshot alone answers. */
final class SummaryPart extends SearchPart {
    @FunctionalInterface
    interface Summary {
        void write(Snapshot snapshot, Scope scope, Budget budget, ByteBuf out);
    }

    private final Summary summary;

    SummaryPart(Setup setup, Summary summary) {
        super(setup);
        this.summary = summary;
    }

    @Override
    void begin(long now, Scope scope) {
        read(
                scope,
                snapshot -> WireFields.encode(out -> summary.write(snapshot, scope, work, out)),
                (encoded, at) -> complete(encoded, List.of()));
    }
}
