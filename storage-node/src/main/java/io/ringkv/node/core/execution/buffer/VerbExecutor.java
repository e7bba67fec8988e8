package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.Condition;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

/** Executes a verb of the text protocol, alone or as a part of a batch. */
public final class VerbExecutor {
    private VerbExecutor() {}

    public static Reply execute(VerbAction request, OperationStore store) {
        boolean returnsValue = request.verb() == Verb.GET || request.options().returnsOldValue();
        Row row = returnsValue ? find(store, request.key(), true) : null;
        try {
            byte[] paged = row != null && row.holdsPagedString()
                    ? new Keyspace(store).get(request.key())
                    : null;
            Reply reply = request.writes()
                    ? write(request, store, new Keyspace(store))
                    : read(request, store, returnsValue ? row : find(store, request.key(), false));
            // The reply has the value of the row, which is only the head of a paged string.
            return paged == null ? reply : reply.withBlock(paged);
        } catch (RespException e) {
            return Reply.error(ErrorCode.TOO_LARGE, e.error().substring("ERR ".length()));
        }
    }

    /** Whether the verb uses the value that its key holds. */
    public static boolean needsValue(VerbAction request) {
        return switch (request.verb()) {
            case PUT, DELETE, EXISTS, WATCH -> request.options().returnsOldValue();
            default -> true;
        };
    }

    private static @Nullable Row find(OperationStore store, byte[] key, boolean needsValue) {
        Row row = needsValue ? store.find(key) : store.findMetadata(key);
        return row == null || row.fieldExpiry() == null
                ? row
                : store.rowsOf(key).withReportedVersion(key, row);
    }

    private static Reply read(VerbAction request, OperationStore store, @Nullable Row row) {
        if (request.verb() != Verb.WATCH) {
            return ReadReply.of(request.verb(), row, store.nowMs());
        }
        OperationRows rows = store.rowsOf(request.key());
        Version since = request.options().since();
        boolean isUnchanged = since == null || rows.isUnchanged(request.key(), since);
        return (isUnchanged ? Reply.ok() : Reply.conflict()).with("place", rows.watch());
    }

    private static Reply write(VerbAction request, OperationStore store, Keyspace keys)
            throws RespException {
        OperationRows rows = store.rowsOf(request.key());

        boolean copies = request.verb().hasDestination();
        if (copies && rows.find(request.key()) == null) {
            return Reply.notFound();
        }
        byte[] key = request.target();
        Row current = isBlindWrite(request) ? null : find(store, key, needsValue(request));
        if (!request.options().condition().holds(current)) {
            return Condition.conflict(request, current);
        }
        if (copies) {
            copy(request, keys, key);
            return Reply.ok().with("v", store.rowsOf(key).version(key));
        }
        Change change = Change.of(request, current, rows.nowMs(), store.stringLimits());
        if (store.publishesEvents()) {
            rows.messages().addEvents(request, change, rows.nowMs());
        }
        return switch (change.effect()) {
            case WRITES -> {
                StoredValue value = keys.encode(key, change.value());
                keys.commit();
                yield change.replyWithVersion(rows.put(key, value, change.expiryMs()));
            }
            case WRITES_PART -> {
                keys.setRange(key, Change.offsetOfAppend(request, current), change.value());
                keys.commit();
                yield change.replyWithVersion(rows.version(key));
            }
            case SETS_EXPIRY -> {
                StoredValue value = keys.encodeForExpiry(key, change.expiryMs());
                keys.commit();
                yield change.replyWithVersion(rows.update(key, value, change.expiryMs()));
            }
            case DELETES -> change.replyWithVersion(rows.delete(key, true));
            case NOTHING -> change.reply();
        };
    }

    private static void copy(VerbAction request, Keyspace keys, byte[] destination) {
        if (request.verb() == Verb.RENAME) {
            keys.rename(request.key(), destination);
        } else {
            keys.copy(keys, request.key(), destination);
        }
        keys.commit();
    }

    private static boolean isBlindWrite(VerbAction request) {
        return request.verb() == Verb.PUT && !request.options().readsOldValue();
    }

    /** Whether the request has failed, so that a batch without {@code --each} fails too. */
    public static boolean hasFailed(Action request, Reply reply) {
        return reply.isError()
                || reply.status() == Status.CONFLICT
                || request.verb().hasDestination() && reply.status() == Status.NOT_FOUND;
    }
}
