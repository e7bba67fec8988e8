package io.ringkv.protocol;

/** The output of a server's decoder: a request to serve, or a reply that the decoder has generated itself. */
public sealed interface Inbound permits AnyRequest, Refusal {
    /** Returns the size of the values that it holds. */
    default long valueBytes() {
        return 0;
    }
}
