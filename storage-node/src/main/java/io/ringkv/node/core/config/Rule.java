package io.ringkv.node.core.config;

/**
 * A safety rule that the simulator can switch off, to show that its checks detect the damage. For each rule, the
 * simulator's tests have a schedule that fails without it.
 */
public enum Rule {
    E2("a term belongs to one incarnation of its primary"),
    E3("a restarted node accepts no requests until it has the view that it promised"),
    E4("a node refuses messages of lower terms"),
    E6("a node promises a slot to no other primary while a lease on it lasts"),
    T1("a new primary recovers from a majority before it serves"),
    T2("only replicas with the highest synced term count in a term recovery"),
    T4("learners get every write and do not count toward a majority"),
    T8("a slot transfer replaces what the replica held and never merges"),
    W0("a replica acknowledges only slots in which it is in sync"),
    W2("a write is acknowledged once a majority of the replica set has it"),
    W3("a write that has a version and no majority ends UNKNOWN, never as refused"),
    Q1("a majority confirms each read after it began, or has granted a lease that is still valid"),
    Q1_LEFT("no node confirms reads of a primary that has lost a slot in a newer view"),
    Q1_OWN("a read whose term ended before its confirmation is not answered"),
    I1("every later primary recognises a retried request id"),
    I4("a reply waits until the state it was decided on is committed and confirmed"),
    D1("a tombstone is purged only after every replica holds it"),
    D2("a tombstone is purged at the same log position on every replica"),
    B2("replicas are compared at one position, and an impossible comparison is no match"),
    B3("no primary freezes its rows for a backup before all have paused writes"),
    F1("a subscriber sees a slot's changes only once all of the slot's writes are committed"),
    G1("a replica stores all rows of an operation or none"),
    G2("a multi-key operation is written only once nothing can refuse it"),
    G3("a partial slot transfer never counts in a term recovery"),
    G4("a reply about several keys waits until the newest of them is committed"),
    G5("the request id of a multi-key operation is stored with its rows"),
    G6("values that have expired when a multi-key operation happens are deleted with it"),
    G7("a watched key is compared with the log position that its client has seen"),
    G8("an operation that fails leaves nothing in an evaluation that it has shared"),
    G9("an evaluation that is open is committed before another one starts"),
    C1("a head is deleted or replaced together with a garbage list for its pages"),
    C2("pages that are appended before their head have a garbage list until the head is written"),
    C3("a primary applies the deferred rows of its slot before it serves a request"),
    K2("a blocked client retries after a broken connection or the end of a term"),
    K3("a pop with an unknown outcome is retried under its request id"),
    K4("what was popped for a client that has left is put back"),
    K5("cached keys are invalidated after a broken connection or the end of a term"),
    R1("a retry of a request that has been applied gets the cached reply"),
    R2("a retry is executed only if the reply cache proves that it has not been applied"),
    R3("the replies to the earlier requests of a pipeline are replicated with its next write"),
    R4("the requests behind one that becomes a cross-slot transaction return to their node too"),
    R5("an attempt is executed only in the term that it names, and from a current connection"),
    R6("a reply that is not logged counts only if no earlier request of its pipeline is retried"),
    O1("with strict, a command is never split"),
    O2("a connection has ordered requests in flight to one destination only"),
    O3("the consistency group executes a request only directly after its predecessor"),
    O4("the requests that return from the consistency group are resent before all later ones"),
    O5("a write in the consistency group logs the earlier replies of its pipeline, in any slot"),
    O6("the retry of a request on several slots goes to the slot that has its cached reply"),
    O7(
            "a run that may have been executed is split only once its first slot has shown that it was not"),
    O8("a connection sends nothing else while it looks up the reply to a run"),
    S1("the records of an operation on several slots are replicated atomically"),
    S2("a replica that misses a record of the consistency group is out of sync in all its slots"),
    S3("only complete replicas of the consistency group count toward a quorum"),
    S4("a replica of the consistency group is marked as partial while it catches up"),
    S5("a new primary takes all slots of the consistency group from one complete replica"),
    S6("that replica is at least as advanced as every partial one of the majority was"),
    S7("a term of the consistency group is active once a majority is complete in it, on disk"),
    S8("the slots of a consistency group separate only in a term without one-phase commits"),
    S9("the follower that is further behind in the consistency group catches up first"),
    P1("a subscription is confirmed once all live nodes know it"),
    P3("messages that are sent again after a broken connection are delivered once"),
    P4("the messages of a write are published after its commit"),
    X1("a slot takes an intent only at the log position that its batch has read"),
    X2("a slot that a writing batch has only read gets an intent too"),
    X3("a slot with an intent serves no other request"),
    X4("intents and decisions count only once they are on the disks of a majority"),
    X5("only the transaction log ends an intent, never a timeout"),
    X6("the outcome of a batch ends only the intents of that batch"),
    X7("a transaction that has read a row that was not fetched is run again"),
    X9("a node retries a cross-slot transaction under its request id"),
    X10("a read of several slots is repeated if a transaction may have committed meanwhile"),
    X11(
            "a primary that has paused writes for a backup takes no intent, and waits for those that it has"),

    N1("a search waits until its index has every earlier write"),
    N2("a majority confirms a search, and commits the writes that its index has"),
    N3("a hit whose key has changed since the search is matched again"),
    DOUBT("a store that may lack its newest writes is excluded from quorums until it is in sync");

    private final String meaning;

    Rule(String meaning) {
        this.meaning = meaning;
    }

    /** Describes what the rule guarantees. */
    public String meaning() {
        return meaning;
    }
}
