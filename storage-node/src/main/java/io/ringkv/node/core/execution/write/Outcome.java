package io.ringkv.node.core.execution.write;

/** How the execution of a request on its primary has ended. Unless it is done, it has had no effect, and its router decides where it goes. */
public enum Outcome {
    /** The request has its reply, which may be an error, or waits only for its commit. */
    DONE,
    /** Its slot is busy, or has another primary or term. */
    NOT_NOW,
    /** It has used up its time slice. */
    NEEDS_TIME,
    /** It needs a slot that it cannot use here. */
    NEEDS_SLOTS,
    NEEDS_SLOTS_AND_TIME,
    /** It is a run, and not all of its commands have succeeded at once. */
    NEEDS_SPLIT
}
