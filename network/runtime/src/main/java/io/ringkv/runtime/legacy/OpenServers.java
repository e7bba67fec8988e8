package io.ringkv.runtime.legacy;

import io.ringkv.model.access.Catalog;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.process.ServerMain;

import java.util.List;
import java.util.stream.Stream;

/**
 * Stops the upgrade of a server that other machines could use without a password. Protected mode would otherwise refuse
 * their applications, on one server after the other.
 */
public final class OpenServers {
    private OpenServers() {}

    /**
     * Call it for a data directory of format 5 or earlier.
     *
     * @param furtherHosts the addresses of further ports that had no protected mode
     */
    public static void refuseIfOpen(Listen listen, List<String> furtherHosts, Catalog catalog) {
        if (listen.givenAnonymous() != null || !catalog.admitsAnonymous()) {
            return;
        }
        Stream.concat(Stream.of(listen.host(), listen.http().host()), furtherHosts.stream())
                .filter(host -> !Address.isLoopback(host.replaceFirst("^-", "")))
                .findFirst()
                .ifPresent(host -> {
                    throw new ServerMain.OperatorError(
                            "this server listens on " + host
                                    + " without a password, and this version would refuse the clients of"
                                    + " other machines. Either set a password before the upgrade, with CONFIG SET requirepass, or keep"
                                    + " the server open with --anonymous anybody. If all clients run on this machine, give --anonymous local",
                            null);
                });
    }
}
