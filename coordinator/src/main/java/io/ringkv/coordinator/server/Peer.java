package io.ringkv.coordinator.server;

import io.ringkv.coordinator.port.LogMember;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

/**
 * One entry of {@code --peers}.
 *
 * @param given the address as it was typed; for a process with both roles, the address of its node
 * @param member the coordinator of that process, with the port of its log
 */
public record Peer(Address given, LogMember member) {
    public String id() {
        return member.id();
    }

    /** Returns the address of its coordinator. */
    public Address coordinator() {
        return new Address(member.coordinator().host(), member.coordinator().port());
    }

    /** Checks a port option against {@code --peers}, because the other coordinators only know the ports given there. */
    public void checkPort(Problems problems, String option, @Nullable String port) {
        boolean isLogPort = option.equals("--log-port");
        int announced = isLogPort ? member.logPort() : member.coordinator().port();
        if (port != null && !port.equals(Integer.toString(announced))) {
            problems.add("--peers tells the others that the " + (isLogPort ? "log" : "coordinator")
                    + " of " + id() + " has port " + announced + ", and " + option + "=" + port
                    + "; write /" + port + " after its address in --peers, and leave " + option
                    + " out");
        }
    }
}
