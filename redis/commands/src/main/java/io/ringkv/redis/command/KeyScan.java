package io.ringkv.redis.command;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

/**
 * The arguments of {@code SCAN}.
 *
 * @param cursor an unsigned number of up to 64 bits
 * @param count 0 if the command gives none
 * @param type the name of a type in lower case, which may be unknown
 */
public record KeyScan(
        long cursor,
        byte @Nullable [] pattern,
        long count,
        @Nullable String type) {
    /** People type such cursors, and Redis takes any. */
    public static final long MADE_UP_CURSOR_MAX = 1 << 16;

    public static final String POSITION_LOST =
            "invalid cursor: the scan has lost its position too often. Start again at 0, and pass each cursor on unchanged";

    public static KeyScan parse(Args args) throws RespException {
        long cursor = args.cursor(1);
        long count = 0;
        String type = null;
        byte[] pattern = null;
        for (int i = 2; i < args.count(); i += 2) {
            if (i + 1 == args.count()) {
                throw RespException.syntax();
            }
            switch (args.option(i)) {
                case "match" -> pattern = args.bytes(i + 1);
                case "count" -> {
                    count = args.integer(i + 1);
                    if (count < 1) {
                        throw RespException.syntax();
                    }
                }
                case "type" -> type = args.option(i + 1);
                default -> throw RespException.syntax();
            }
        }
        return new KeyScan(cursor, pattern, count, type);
    }
}
