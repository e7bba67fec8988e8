package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.VerbExecutor;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.script.StoppedException;

/** Evaluates the parts of a run one after the other, into one output. If a part fails or the output gets long, it stops the whole run. */
final class RunEvaluator {
    private RunEvaluator() {}

    static Reply commands(
            RunAction run, PrimaryStore store, Keyspace shared, CommandExecutor executor) {
        executor.beginOutput(((CommandAction) run.parts().get(0)).resp3());
        for (int i = 0; i < run.parts().size(); i++) {
            Args command = ((CommandAction) run.parts().get(i)).args();
            store.beginCommand(command.keys().size(), command.writes());
            if (!executor.tryAppend(command, shared, RunAction.REPLY_BYTES_MAX)) {
                throw new StoppedException();
            }
        }
        CommandEvaluator.stopIfTooLarge(store);
        return Reply.ok().withBlock(executor.takeOutput());
    }

    /** @param acks what each write reports: the majority that will have it before the output is sent */
    static Reply verbs(RunAction run, PrimaryStore store, String acks, CommandExecutor executor) {
        executor.beginOutput(false);
        char[] statuses = new char[run.parts().size()];
        boolean haveAllSucceeded = true;
        for (int i = 0; i < statuses.length; i++) {
            VerbAction verb = (VerbAction) run.parts().get(i);
            store.beginCommand(1, verb.writes());
            Reply reply = VerbExecutor.execute(verb, store);
            boolean hasWritten =
                    verb.writes() && reply.isOk() && reply.fields().version("v") != null;
            if (reply.isError()
                    || !executor.tryAppend(
                            hasWritten ? reply.with("acks", acks) : reply,
                            RunAction.REPLY_BYTES_MAX)) {
                throw new StoppedException();
            }
            statuses[i] = reply.line().words().get(0).charAt(0);
            haveAllSucceeded &= statuses[i] == 'O' || statuses[i] == 'V';
        }
        CommandEvaluator.stopIfTooLarge(store);
        Reply output = Reply.ok().withBlock(executor.takeOutput());
        return haveAllSucceeded ? output : output.with(RunAction.STATUSES, new String(statuses));
    }
}
