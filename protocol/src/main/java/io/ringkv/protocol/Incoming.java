package io.ringkv.protocol;

/** The output of a client's decoder: the next reply in order, or an unsolicited push. */
public sealed interface Incoming permits Reply, Push {}
