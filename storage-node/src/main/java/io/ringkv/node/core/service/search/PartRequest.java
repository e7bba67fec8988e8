package io.ringkv.node.core.service.search;

import io.netty.buffer.ByteBuf;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.command.AggregateCommand;
import io.ringkv.search.command.Plan;
import io.ringkv.search.command.SearchCommand;
import io.ringkv.search.query.Statistics;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What the client's node asks of each primary. The primary parses the command's arguments again.
 *
 * @param arguments those after the name of the index
 * @param limit how many hits to return
 * @param readsValues whether they need their values
 * @param statistics those of all primaries; null if the primary uses its own
 * @param after the hit that precedes the wanted ones
 */
record PartRequest(
        Kind kind,
        boolean isAggregation,
        List<byte[]> arguments,
        int limit,
        boolean readsValues,
        @Nullable Statistics statistics,
        @Nullable Hit after) {

    static final String NAME = "PART";
    static final String CANCEL = "CANCEL";

    enum Kind {
        STATISTICS,
        HITS,
        STATE,
        TAGS
    }

    /**
     * @param id that of the round, by which it is cancelled
     * @param epoch both nodes must have this view. Otherwise a slot might be covered by no primary, or by two.
     */
    record Header(long id, long revision, long epoch, long timeoutNanos) {
        static Header read(ByteBuf in) {
            return new Header(in.readLong(), in.readLong(), in.readLong(), in.readLong());
        }
    }

    static PartRequest of(Kind kind, List<byte[]> arguments) {
        return new PartRequest(kind, false, arguments, 0, false, null, null);
    }

    Request toRequest(Header header) {
        byte[] block = WireFields.encode(out -> {
            out.writeLong(header.id)
                    .writeLong(header.revision)
                    .writeLong(header.epoch)
                    .writeLong(header.timeoutNanos);
            out.writeByte(kind.ordinal()).writeBoolean(isAggregation);
            WireFields.writeWords(arguments, out);
            out.writeInt(limit).writeBoolean(readsValues);
            WireFields.writeOptional(statistics, SearchFields::writeStatistics, out);
            WireFields.writeOptional(after, SearchFields::writeHit, out);
        });
        return Request.builder(Verb.SEARCH).argument(NAME).value(block).build();
    }

    static Request cancellation(long id) {
        return Request.builder(Verb.SEARCH)
                .argument(CANCEL)
                .value(WireFields.encode(out -> out.writeLong(id)))
                .build();
    }

    /** Reads what follows the header. */
    static PartRequest read(ByteBuf in) {
        return new PartRequest(
                Kind.values()[in.readByte()],
                in.readBoolean(),
                WireFields.readWords(in),
                in.readInt(),
                in.readBoolean(),
                WireFields.readOptional(in, SearchFields::readStatistics),
                WireFields.readOptional(in, SearchFields::readHit));
    }

    Plan plan(Schema schema) throws RespException {
        return isAggregation
                ? new AggregateCommand(schema, arguments).plan()
                : new SearchCommand(schema, arguments).plan();
    }
}
