package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.invocation.RunContext;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.client.core.Durations;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Request;
import io.ringkv.redis.call.ClientCall;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Usage errors and help texts. */
@Tag("thorough")
class KvUsageTest extends InProcessKv {
    @Test
    void wrongUsageExitsWith2() {
        assertThat(kv("put", "k")).isEqualTo(2);
        assertThat(kv("gett", "k")).isEqualTo(2);
        assertThat(kv("get", "--level=most", "k")).isEqualTo(2);
        assertThat(kv("get", "--timeout=5", "k")).isEqualTo(2);
        assertThat(kv("get", "--server=here", "k")).isEqualTo(2);
        assertThat(kv("delete", "--request-id=7", "k")).isEqualTo(2);
        assertThat(kv("--command", "GTE k")).isEqualTo(2);
        assertThat(err()).contains("did you mean GET?");
        assertThat(out()).isEmpty();
    }

    @Test
    void aMisspeltOptionOrCommandIsReportedBeforeMissingArguments() {
        assertThat(kv("get", "--bogus")).isEqualTo(2);
        assertThat(err()).startsWith("kv: unknown option '--bogus'\n");
        assertThat(kv("get", "--levle=one")).isEqualTo(2);
        assertThat(err()).contains("unknown option '--levle'; did you mean --level?");
        assertThat(kv("gett", "k")).isEqualTo(2);
        assertThat(err()).contains("there is no command 'gett'; did you mean get?");
        assertThat(kv("get", "k", "l")).isEqualTo(2);
        assertThat(err()).contains("'l' is one word too many");
        assertThat(kv("get")).isEqualTo(2);
        assertThat(err()).contains("KEY is missing; write: kv get KEY");
    }

    @Test
    void anExcessiveTimeoutIsRejectedWithTheValidRange() {
        for (String timeout : new String[] {"99999999h", "10001h", "600001m"}) {
            assertThat(kv("get", "--timeout", timeout, "k")).isEqualTo(2);
            assertThat(err())
                    .contains("--timeout=" + timeout, "from 1ms to 10000h; write --timeout=5s");
        }
        assertThat(Durations.nanos("10000h")).isEqualTo(36_000_000_000_000_000L);
    }

    @Test
    void onlyTheDefaultTimeoutGrowsWithTheRequest() {
        Streams streams = Streams.ofProcess();
        Kv options = new Kv(streams, RunContext.standalone(streams));
        List<byte[]> words = new ArrayList<>(Collections.nCopies(500_000, new byte[0]));
        words.set(0, "SADD".getBytes(UTF_8));
        Request large = ClientCall.request(words);

        assertThat(options.timeoutFor(large)).hasSeconds(15);
        assertThat(options.toArguments()).noneMatch(word -> word.startsWith("--timeout"));
        new CommandLine(options)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs("--timeout=5s");
        assertThat(options.timeoutFor(large)).hasSeconds(5);
    }

    @Test
    void anAtSignWithoutAFileNameIsRejected() {
        assertThat(kv("put", "k", "@")).isEqualTo(2);
        assertThat(err()).contains("@ needs the name of a file; nothing was written");
    }

    @Test
    void anArgumentStartingWithADashNeedsADoubleDashBeforeIt() {
        assertThat(kv("put", "k", "-x")).isEqualTo(2);
        assertThat(err())
                .startsWith(
                        "kv: unknown option '-x'; to pass a word that begins with -, put -- before it\n");
    }

    @Test
    void optionsThatDoNotApplyAreRejectedInsteadOfIgnored() {
        assertThat(kv("--on-error=stop", "get", "k")).isEqualTo(2);
        assertThat(err())
                .startsWith("kv: --on-error cannot be combined with a command, here get; leave");
        assertThat(kv("--command=PING", "get", "k")).isEqualTo(2);
        assertThat(err())
                .contains("kv: --command cannot be combined with a command, here get; leave");
        assertThat(kv("ring", "--replicas=2")).isEqualTo(2);
        assertThat(err()).contains("--replicas goes with --simulate");
    }

    @Test
    void aMalformedValueIsRejectedWithTheExpectedFormat() {
        assertThat(kv("put", "k", "abc", "--hex")).isEqualTo(2);
        assertThat(err()).contains("pairs of the digits 0-9 and a-f, such as 00ff; nothing was");
        assertThat(kv("put", "k", "a", "--b64")).isEqualTo(2);
        assertThat(err()).contains("with = at the end, such as aGVsbG8=; nothing was written");
        assertThat(kv("ring", "--simulate=x")).isEqualTo(2);
        assertThat(err()).contains("--simulate=x is not a whole number; write --simulate=N");
        assertThat(kv("log-level", "loud")).isEqualTo(2);
        assertThat(err())
                .contains(
                        "'loud' is none of off, error, warn, info, debug, trace; write: kv log-level");
    }

    @Test
    void onErrorGoesBeforeTheShell() {
        assertThat(kv("shell", "--on-error", "stop")).isEqualTo(ExitCode.USAGE);
        assertThat(err())
                .startsWith("kv: --on-error goes before shell; write: kv --on-error=stop shell\n");
        input = "GTE k\nGTE k\n".getBytes(UTF_8);
        err.reset();
        assertThat(kv("--on-error=stop", "shell")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("line 1").doesNotContain("line 2");
    }

    @Test
    void anUnknownOnErrorValueIsRejected() {
        input = "PING\n".getBytes(UTF_8);
        assertThat(kv("--on-error=bogus")).isEqualTo(ExitCode.USAGE);
        assertThat(err()).contains("--on-error", "bogus");
    }

    @Test
    void anUnimplementedVerbIsARejectionAndNotAUsageError() {
        assertThat(kv("--command", "MDELETE a")).isEqualTo(4);
        assertThat(err())
                .contains("MDELETE is part of the protocol, but this build does not support it");
    }

    @Test
    void helpRejectsAnUnknownVerb() {
        assertThat(kv("--command", "HELP GTE")).isEqualTo(2);
        assertThat(err()).contains("there is no verb 'GTE'; did you mean GET?");
    }

    @Test
    void everyCommandHasHelp() {
        for (String command : new String[] {
            "put",
            "get",
            "delete",
            "exists",
            "incr",
            "append",
            "expire",
            "persist",
            "bench",
            "status",
            "stats",
            "nodes",
            "ring",
            "explain",
            "doctor",
            "drain",
            "remove",
            "set-replicas",
            "rebalance",
            "safe-to-stop",
            "repair",
            "verify",
            "shell",
            "quickstart",
            "help",
            "completion"
        }) {
            assertThat(kv(command, "--help")).isZero();
        }
        assertThat(kv("--help")).isZero();
        assertThat(out()).contains("coordinator").contains("Usage: kv put");
    }

    @Test
    void helpTextsFitOnATerminal() {
        List<CommandSpec> commands = new ArrayList<>(List.of(Kv.spec()));
        Kv.spec()
                .subcommands()
                .values()
                .forEach(subcommand -> commands.add(subcommand.getCommandSpec()));
        assertThat(commands)
                .flatExtracting(command -> List.of(command.usageMessage().footer()))
                .allSatisfy(line -> assertThat(line.length()).as(line).isLessThan(81));
        assertThat(kv("put", "--help")).isZero();
        assertThat(out().replaceAll("\\s+", " "))
                .contains("may return an older value; a read with all also repairs the slot's");
    }

    @Test
    void helpNeedsNoServer() {
        assertThat(kv("help")).isZero();
        assertThat(out()).contains("Usage: kv").contains("GET_NODES_FOR_KEY");
        out.reset();
        assertThat(kv("help", "put")).isZero();
        assertThat(out())
                .contains("--hex")
                .contains("PUT [--level")
                .contains("OK v=17.812 acks=2/3");
        out.reset();
        assertThat(kv("help", "LIST_NODES")).isZero();
        assertThat(out()).startsWith("LIST_NODES\n").contains("example:").contains("answers:");
        assertThat(kv("help", "mdelete")).isZero();
        assertThat(out()).contains("this build lacks it");
        assertThat(kv("help", "nodez")).isEqualTo(2);
        assertThat(err()).contains("did you mean nodes?");
    }

    @Test
    void completionScriptsHoldEveryCommandAndOption() {
        for (String shell : new String[] {"bash", "zsh", "fish", "powershell"}) {
            out.reset();
            assertThat(kv("completion", shell)).isZero();
            assertThat(out())
                    .as(shell)
                    .contains("quickstart", "doctor", "coordinator", "one quorum all")
                    .contains("set-replicas", "plan start pause resume cancel status")
                    .contains("verify", "status start")
                    .contains("E4 E6 T1", "I4 D1 D2 B2");
            assertThat(out()).as(shell).containsPattern("(--|-l )request-id");
        }
        assertThat(kv("completion", "csh")).isEqualTo(2);
    }

    @Test
    void helpAlsoCoversTheServerCommands() {
        for (String name : new String[] {"coordinator", "node", "sim", "check-history"}) {
            out.reset();
            assertThat(kv("help", name)).isZero();
            assertThat(out()).contains("Its options: kv " + name + " --help");
            kv("completion", "bash");
            assertThat(out())
                    .as("completions for help topics")
                    .containsPattern("help\\) .*" + name);
        }
        assertThat(kv("help", "cordinator")).isEqualTo(2);
        assertThat(err()).contains("did you mean coordinator?");
    }

    /** The JVM decodes every unmappable byte to the same character, so different keys would collide. */
    @Test
    void argumentsThatTheLocaleCannotDecodeAreRejected() {
        assertThat(kv("put", "\uFFFD\uFFFD", "v")).isEqualTo(2);
        assertThat(err()).contains("this locale cannot represent", "LC_ALL=C.UTF-8");
    }

    @Test
    void kvListSuggestsKvScan() {
        assertThat(kv("list")).isEqualTo(2);
        assertThat(err()).contains("there is no such command; kv scan lists keys");
    }
}
