package io.ringkv.coordinator.server;

import io.ringkv.coordinator.port.LogMember;
import io.ringkv.model.cluster.Port;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Parses {@code --peers}: {@code c1=10.0.0.1:5000,c2=10.0.0.2:5000/6000}, where the port of the log may follow an
 * address. For processes with both roles, the address is the node's. The coordinator's port may follow it, and then the
 * port of the log.
 */
final class PeerOptions {
    private static final String EXAMPLE =
            "; write it as c1=10.0.0.1:5000,c2=10.0.0.2:5000,c3=10.0.0.3:5000";

    private final Problems problems;
    private final int portOffset;

    /** @param portOffset the offset from the given port to the coordinator's port; 0 if they are equal */
    PeerOptions(Problems problems, int portOffset) {
        this.problems = problems;
        this.portOffset = portOffset;
    }

    /** Returns all peers, sorted by id, so that each coordinator gets the same list. */
    List<Peer> read(@Nullable String peers) {
        List<Peer> all = new ArrayList<>();
        if (peers != null) {
            Set<String> ids = new TreeSet<>();
            Set<String> addresses = new TreeSet<>();
            for (String text : peers.split(",", -1)) {
                Peer peer = peer(text.strip());
                if (peer != null) {
                    requireUnique("the id " + peer.id(), ids.add(peer.id()));
                    addressesOf(peer)
                            .forEach(
                                    one -> requireUnique("the address " + one, addresses.add(one)));
                    all.add(peer);
                }
            }
            all.sort((one, other) -> one.id().compareTo(other.id()));
        }
        return all;
    }

    private List<String> addressesOf(Peer peer) {
        List<String> own = new ArrayList<>();
        if (portOffset > 0) {
            own.add(peer.given().toString());
        }
        own.add(peer.member().coordinator().address());
        own.add(peer.member().logAddress());
        return own;
    }

    private void requireUnique(String what, boolean isUnique) {
        if (!isUnique) {
            problems.add("--peers has " + what + " twice; each peer needs its own");
        }
    }

    private @Nullable Peer peer(String text) {
        int equals = text.indexOf('=');
        if (equals < 1 || !text.substring(0, equals).matches("[A-Za-z0-9._-]{1,64}")) {
            problems.add("--peers: '" + text + "' is not of the form ID=ADDRESS" + EXAMPLE);
            return null;
        }
        try {
            return parsePeer(text, text.substring(0, equals), text.substring(equals + 1));
        } catch (IllegalArgumentException e) {
            problems.add("--peers: " + text + ": " + e.getMessage() + EXAMPLE);
            return null;
        }
    }

    private Peer parsePeer(String text, String id, String addressAndPorts) {
        List<String> parts = List.of(addressAndPorts.split("/", -1));
        Address given = Address.parseOption(parts.get(0));
        int logPortIndex = portOffset > 0 ? 2 : 1;
        int port = portOffset > 0 ? port(parts, 1, given.port() + portOffset) : given.port();
        int logPort = port(parts, logPortIndex, Math.min(port, Port.MAX) + Port.LOG_OFFSET);
        if (!Port.isPort(port)) {
            reportInvalidPort(text, "its coordinator", given + "/5100");
        } else if (!Port.isPort(logPort)) {
            reportInvalidPort(
                    text, "its log", (portOffset > 0 ? given + "/" + port : given) + "/6000");
        }
        if (parts.size() > logPortIndex + 1) {
            throw new IllegalArgumentException("it has too many ports");
        }
        return new Peer(given, new LogMember(new Coordinator(id, given.host(), port), logPort));
    }

    private static int port(List<String> parts, int index, int defaultPort) {
        if (index >= parts.size()) {
            return defaultPort;
        }
        if (!parts.get(index).matches("[0-9]{1,6}")) {
            throw new IllegalArgumentException("'" + parts.get(index) + "' is not a port number");
        }
        return Integer.parseInt(parts.get(index));
    }

    private void reportInvalidPort(String text, String portOwner, String example) {
        problems.add("--peers: " + text + " has no valid port for " + portOwner
                + ", which is a number up to " + Port.MAX + "; write one after it, as in "
                + example);
    }

    /** Checks that this process listens where {@code --peers} says. */
    void checkSelf(Peer self, ListenOptions.Listen listen) {
        Address advertised = listen.advertisedAddress(listen.port());
        if (!advertised.equals(self.given()) && problems.isEmpty()) {
            problems.add("--peers tells the others that " + self.id() + " is at " + self.given()
                    + ", and --host, --port and --advertise say " + advertised
                    + "; make them the same, or leave those three out");
        }
        if (!Address.isLoopback(self.given().host()) && listen.serverSecret().isShared()) {
            problems.add("--peers has " + self.given() + ", which other machines can reach, and"
                    + " only this machine has the generated cluster secret;"
                    + " give all coordinators the same --secret-file, or addresses of this"
                    + " machine");
        }
    }
}
