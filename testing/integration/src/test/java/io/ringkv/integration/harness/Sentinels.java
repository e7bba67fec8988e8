package io.ringkv.integration.harness;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** Gives each node a Sentinel port, and asks which node is named there. */
public final class Sentinels {

    private final Map<String, Integer> ports = new TreeMap<>();

    public int portOf(String node) {
        return ports.computeIfAbsent(node, unused -> Tool.freePort());
    }

    /** Waits until these nodes list exactly each other, and name the same one. Returns that node. */
    public RealServer awaitAgreement(List<RealServer> nodes) {
        return awaitAgreement(nodes, this::portOf);
    }

    public static RealServer awaitAgreement(List<RealServer> nodes, ToIntFunction<String> portOf) {
        Set<RealServer> named = new HashSet<>();
        Await.until("the Sentinels agree", Tool.TIMEOUT, () -> {
            named.clear();
            for (RealServer node : nodes) {
                try (RespWire wire =
                        new RespWire(node.host(), portOf.applyAsInt(node.name()), Tool.TIMEOUT)) {
                    List<String> address = wire.call(
                                    "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster")
                            .lines()
                            .toList();
                    Optional<RealServer> master = nodes.stream()
                            .filter(each ->
                                    each.address().equals(address.get(2) + ":" + address.get(4)))
                            .findAny();
                    if (master.isEmpty()
                            || !wire.call("SENTINEL", "SENTINELS", "mymaster")
                                    .startsWith("*" + (nodes.size() - 1) + "\r")) {
                        return false;
                    }
                    named.add(master.get());
                }
            }
            return named.size() == 1;
        });
        return named.iterator().next();
    }
}
