package io.ringkv.node.core.service.transaction.manager;

import java.util.List;

/** The first half of a batch, which locks slots, fetches rows, and runs the transactions. */
interface Evaluation {
    /** Takes the steps that wait for nothing, for one time slice. Returns whether the evaluation has ended. */
    boolean advance(long now);

    /** Whether {@link #advance} can go on without a reply from another node. */
    boolean isReady();

    /** Returns the transactions whose results are in the batch, in order. */
    List<Transaction> evaluated();
}
