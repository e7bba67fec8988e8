package io.ringkv.redis.rdb;

import java.io.IOException;

/** The data is not valid RDB, or is of a kind whose length is unknown, so that nothing after it can be read. */
public final class RdbException extends IOException {
    private static final long serialVersionUID = 1L;

    RdbException(String problem) {
        super(problem);
    }

    static void require(boolean condition, String damagedPart) throws RdbException {
        if (!condition) {
            throw new RdbException(damagedPart + " is damaged");
        }
    }
}
