package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;

/** Interrupts a blocking command, as Ctrl-C does in the shell. */
@Timeout(120)
class KvWaitTest extends InProcessKv {
    @AfterEach
    void clearInterrupt() {
        boolean unused = Thread.interrupted();
    }

    /** The node replies only after the command has noticed the interrupt. */
    private int interruptedBefore(String resp) throws IOException {
        Thread command = Thread.currentThread();
        return kvAgainst(
                request -> {
                    if (request.verb() == Verb.CALL) {
                        command.interrupt();
                        while (command.isInterrupted()) {
                            Thread.yield();
                        }
                    }
                    return Reply.ok().withBlock(resp.getBytes(UTF_8));
                },
                "--timeout=60s",
                "BLPOP",
                "jobs",
                "0");
    }

    @Test
    void anElementThatIsAlreadyOnItsWayIsPrinted() throws IOException {
        assertThat(interruptedBefore("*2\r\n$4\r\njobs\r\n$3\r\njob\r\n")).isZero();
        assertThat(out()).isEqualTo("1) \"jobs\"\n2) \"job\"\n");
    }

    @Test
    void withoutAnElementTheCommandCountsAsInterrupted() throws IOException {
        assertThat(interruptedBefore("*-1\r\n")).isEqualTo(ExitCode.INTERRUPTED);
        assertThat(err()).isEqualTo("kv: interrupted\n");
    }
}
