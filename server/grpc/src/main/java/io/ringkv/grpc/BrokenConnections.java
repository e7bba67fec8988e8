package io.ringkv.grpc;

import org.slf4j.LoggerFactory;

import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Logs why a gRPC connection failed, in one line instead of the library's stack trace. */
final class BrokenConnections {
    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(BrokenConnections.class);

    /** A strong reference: java.util.logging drops an unreferenced logger, and its filter with it. */
    private static final Logger GRPC_LOGGER =
            Logger.getLogger("io.grpc.netty.NettyServerTransport.connections");

    private BrokenConnections() {}

    static void installLogFilter() {
        GRPC_LOGGER.setFilter(BrokenConnections::filter);
    }

    private static boolean filter(LogRecord event) {
        Throwable cause = event.getThrown();
        if (cause != null) {
            // The message may quote data from the peer, so control characters are removed.
            LOG.info(
                    "closing a connection: {}",
                    String.valueOf(cause.getMessage()).replaceAll("\\p{Cntrl}", " "));
        }
        return cause == null;
    }
}
