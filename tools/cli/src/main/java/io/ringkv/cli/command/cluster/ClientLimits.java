package io.ringkv.cli.command.cluster;

import io.ringkv.protocol.Limits;

/** The limits for the Redis commands that kv translates itself. The nodes enforce their own. */
public final class ClientLimits {
    /** Unlike a node, kv holds no rows, so its transactions may take twice the share of the heap. */
    public static final Limits COMMANDS = Limits.DEFAULT
            .withValueBytesMax(Limits.VALUE_BYTES_CEILING)
            .withTransactionsFor(2 * Runtime.getRuntime().maxMemory());

    private ClientLimits() {}
}
