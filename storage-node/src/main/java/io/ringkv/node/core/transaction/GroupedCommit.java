package io.ringkv.node.core.transaction;

import io.ringkv.node.core.primary.PrimaryRole;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * The commit of one batch of a {@link CommitGroup}. It replies once a majority has its intents and its row of the log, as
 * durably as configured. If a term ends before that, it waits for the decision.
 */
final class GroupedCommit implements Commit {
    private record Appended(PrimaryRole role, long sequence) {}

    private final CommitGroup group;
    private final int number;
    private final List<Transaction> transactions;
    private final List<Appended> uncommitted = new ArrayList<>();

    /** @param roles the slots to which the batch has just appended */
    GroupedCommit(
            CommitGroup group,
            int number,
            List<Transaction> transactions,
            List<PrimaryRole> roles) {
        this.group = group;
        this.number = number;
        this.transactions = transactions;
        roles.forEach(role -> uncommitted.add(new Appended(role, role.lastSequence())));
    }

    @Override
    public boolean isDecided() {
        return true;
    }

    @Override
    public boolean canReply() {
        return hasEnded();
    }

    @Override
    public boolean hasEnded() {
        uncommitted.removeIf(
                each -> !each.role.hasEnded() && each.role.committed() >= each.sequence);
        return uncommitted.isEmpty();
    }

    @Override
    public boolean isReady() {
        return group.hasEnded();
    }

    @Override
    public void advance(long now) {
        if (hasEnded() || !group.hasEnded()) {
            return;
        }
        uncommitted.clear();
        OptionalInt committed = group.committedBatches();
        if (committed.isEmpty()) {
            transactions.forEach(each -> each.reply = TransactionManager.TERM_ENDED);
        } else if (committed.getAsInt() < number) {
            transactions.forEach(each -> each.reply = null);
        }
    }
}
