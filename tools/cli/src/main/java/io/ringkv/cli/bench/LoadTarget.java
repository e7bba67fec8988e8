package io.ringkv.cli.bench;

import java.net.InetSocketAddress;

/**
 * The server and workload assigned to one benchmark connection.
 *
 * @param workload not shared with other targets
 */
public record LoadTarget(InetSocketAddress server, ConnectionSetup setup, Workload workload) {}
