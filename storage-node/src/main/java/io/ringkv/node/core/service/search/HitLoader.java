package io.ringkv.node.core.service.search;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.index.TurnBudget;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.command.Plan;
import io.ringkv.search.document.Budget;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.document.Source;
import io.ringkv.search.document.StoredDocument;
import io.ringkv.search.query.SearchException;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.ranking.TopHits;
import io.ringkv.search.schema.Schema;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the values of a primary's hits from its rows, some in each turn. A key that has changed since the search is matched
 * and ranked again, so the search returns spare hits that can take its place.
 */
final class HitLoader {
    enum Progress {
        UNFINISHED,
        /** A key is not readable yet. */
        WAITING,
        /** A key is in a slot that has another term by now. */
        TERM_ENDED,
        DONE
    }

    private final SearchContext context;
    private final Plan plan;
    private final int limit;
    private final TopHits found;
    private final long epoch;
    private final long nowMs;
    private final SearchWork work;
    private final List<Hit> unchanged = new ArrayList<>();
    private final List<Source> changed = new ArrayList<>(0);
    private final Map<ByteBuffer, List<NamedValue>> valuesOfChanged = new LinkedHashMap<>();

    /** The writes that the changed keys show (rule I4). */
    private final List<LogEnd> writes = new ArrayList<>(0);

    private int next;
    private long bytes;

    /** @param epoch that of the search */
    HitLoader(
            SearchContext context,
            Plan plan,
            int limit,
            TopHits found,
            long epoch,
            long nowMs,
            SearchWork work) {
        this.context = context;
        this.plan = plan;
        this.limit = limit;
        this.found = found;
        this.epoch = epoch;
        this.nowMs = nowMs;
        this.work = work;
    }

    /** Throws a {@link SearchException} if a value cannot be read, or the values are too large. */
    Progress step(TurnBudget budget) {
        for (; next < found.hits().size() && unchanged.size() < limit; next++) {
            Progress progress =
                    budget.isUsedUp() ? Progress.UNFINISHED : load(found.hits().get(next), budget);
            if (progress != Progress.DONE) {
                return progress;
            }
        }
        return Progress.DONE;
    }

    /** Accounts for what is read. The encoded part needs it a second time. */
    void reserve(long more) {
        bytes += more;
        if (bytes > context.partBytesMax()) {
            throw new SearchException("ERR the results from one shard are larger than "
                    + (context.partBytesMax() >> 20) + " MiB. Use RETURN, LOAD or LIMIT, or "
                    + Limits.RAISE_HEAP);
        }
        work.reserve(2 * more);
    }

    private Progress load(Hit hit, TurnBudget budget) {
        Schema schema = plan.ranking().schema();
        KeyVersion id = hit.id();
        Row row = context.documents().find(schema, new Key(id.slot(), id.key()), true);
        budget.countRow(row);
        boolean isUnchanged = row != null
                && (row.version().equals(id.version())
                        || !context.config().rules().isEnabled(Rule.N3));
        boolean isReadable = row == null || context.documents().isReadable(id.slot(), row);
        PrimaryRole role = context.roles().of(id.slot());
        if ((!isUnchanged || !isReadable) && (role == null || role.term() > epoch)) {
            return Progress.TERM_ENDED;
        }
        if (!isReadable) {
            return Progress.WAITING;
        }
        if (!isUnchanged) {
            writes.add(LogEnd.of(Objects.requireNonNull(role)));
        }
        if (row != null) {
            StoredDocument document =
                    context.documents().open(schema, id.slot(), row, nowMs, budget);
            List<NamedValue> values = read(document, id.key(), budget);
            if (isUnchanged) {
                unchanged.add(hit.with(values));
            } else {
                // Reading the values has used up a part of the first one's memory.
                changed.add(context.documents()
                        .open(schema, id.slot(), row, nowMs, budget)
                        .toSource(id.key(), id.slot()));
                valuesOfChanged.put(ByteBuffer.wrap(id.key()), values);
            }
        }
        return Progress.DONE;
    }

    private List<NamedValue> read(StoredDocument document, byte[] key, Budget budget) {
        try {
            return plan.projection().read(document, budget);
        } catch (RespException e) {
            throw new SearchException(e.error());
        } catch (DamagedCollectionException e) {
            throw new SearchException("ERR " + KeyText.forMessage(0, key)
                    + " has lost some of its data; delete or restore that key");
        }
    }

    List<LogEnd> writes() {
        return writes;
    }

    long bytes() {
        return bytes;
    }

    boolean hasChangedKeys() {
        return !changed.isEmpty();
    }

    /**
     * Returns the encoded part; nothing if too many hits have dropped out. Any thread may call it.
     *
     * @param search ranks the changed keys
     */
    Optional<byte[]> finish(Function<List<Source>, TopHits> search) {
        List<Hit> hits = new ArrayList<>(unchanged);
        long total = found.total() - (next - unchanged.size());
        if (hasChangedKeys()) {
            TopHits again = search.apply(changed);
            total += again.total();
            for (Hit hit : again.hits()) {
                hits.add(hit.with(Objects.requireNonNull(
                        valuesOfChanged.get(ByteBuffer.wrap(hit.id().key())))));
            }
            hits.sort(plan.ranking().order());
        }
        // Beyond the last hit that the search has returned, other documents might come first.
        boolean isCertain = found.isComplete()
                || unchanged.size() == limit
                || hits.size() >= limit
                        && plan.ranking()
                                        .order()
                                        .compare(
                                                hits.get(limit - 1),
                                                found.hits().get(next - 1))
                                <= 0;
        return isCertain
                ? Optional.of(
                        MergedHits.encodePart(total, hits.subList(0, Math.min(limit, hits.size()))))
                : Optional.empty();
    }
}
