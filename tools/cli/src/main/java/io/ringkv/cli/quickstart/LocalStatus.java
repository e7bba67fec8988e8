package io.ringkv.cli.quickstart;

import io.ringkv.client.core.Health;

import java.util.List;

/**
 * The status of the cluster on this machine.
 *
 * @param reasons why the cluster is not healthy
 * @param servers the servers that were started here, the coordinator first; empty before the first start
 */
public record LocalStatus(Health health, List<String> reasons, List<Server> servers) {
    /** @param process the process id; 0 if the server is stopped */
    public record Server(String name, String address, long process) {
        static Server of(ServerProcess server) {
            return new Server(
                    server.name(),
                    server.address().toString(),
                    server.isRunning() ? server.pid() : 0);
        }

        public boolean isRunning() {
            return process != 0;
        }
    }
}
