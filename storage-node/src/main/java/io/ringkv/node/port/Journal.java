package io.ringkv.node.port;

/** Receives a core's events for operators and for the trace of a simulation. No decision depends on it. */
@FunctionalInterface
public interface Journal {
    void event(String message);
}
