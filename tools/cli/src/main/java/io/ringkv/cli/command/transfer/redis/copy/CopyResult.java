package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.client.KvException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.record.Version;

import java.util.concurrent.CompletionException;

/**
 * What a pass did with one key.
 *
 * @param difference what differed, or why the key is left out; empty if both sides were equal
 * @param version the version that was written; {@link Version#NONE} for none
 * @param isLeftOut whether RingKV cannot store the key
 */
public record CopyResult(byte[] key, String difference, Version version, boolean isLeftOut) {
    public static CopyResult notWritten(byte[] key, String difference) {
        return new CopyResult(key, difference, Version.NONE, false);
    }

    static CopyResult written(byte[] key, String difference, Version version) {
        return new CopyResult(key, difference, version, false);
    }

    /** Throws the failure of a write, unless it is only about this key. */
    static CopyResult refused(byte[] key, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof KvException refusal && ExitCode.of(refusal) == ExitCode.REJECTED) {
            return leftOut(key, FailureMessage.text(refusal));
        }
        throw new CompletionException(cause);
    }

    static CopyResult leftOut(byte[] key, String reason) {
        return new CopyResult(key, reason, Version.NONE, true);
    }
}
