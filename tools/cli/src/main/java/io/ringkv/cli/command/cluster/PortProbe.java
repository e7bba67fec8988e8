package io.ringkv.cli.command.cluster;

import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.Lookups;

import java.io.IOException;

/**
 * Checks whether a process listens at an address, responsive or not. The OS accepts connections even for a hung
 * process.
 */
public final class PortProbe {
    private static final int CONNECT_MILLIS_MAX = 500;

    private PortProbe() {}

    public static boolean acceptsConnections(Address address) {
        try {
            Lookups.connect(new Address(address.host(), address.port()), CONNECT_MILLIS_MAX)
                    .close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
