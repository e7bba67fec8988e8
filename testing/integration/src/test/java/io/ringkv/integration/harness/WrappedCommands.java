package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.session.SessionHandler;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends the commands of a reply table inside {@code MULTI} or from a script, and unwraps their replies. A command that Redis does
 * not allow there is sent plain. Database 1 takes the place of database 0, because its keys share a slot.
 */
final class WrappedCommands {
    private final RespWire wire;
    private final RespTable.Mode mode;
    private final int version;
    private boolean inTransaction;
    private boolean watching;
    private int count;

    WrappedCommands(RespWire wire, RespTable.Mode mode, int version) throws IOException {
        this.wire = wire;
        this.mode = mode;
        this.version = version;
        selectDatabase();
    }

    private void selectDatabase() throws IOException {
        if (mode != RespTable.Mode.PLAIN) {
            assertThat(wire.call("SELECT", "1")).isEqualTo("+OK\r\n");
        }
    }

    /** Returns how many commands were sent in this object's mode. */
    int count() {
        return count;
    }

    String run(List<String> row, String expected) throws IOException {
        if (mode == RespTable.Mode.PLAIN) {
            count++;
            return wire.call(row);
        }
        List<String> words = withSwappedDatabases(row);
        Command command = RedisCommands.TABLE.find(words.stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toList());
        if (inTransaction
                || command != null && command.has(Flag.STATEFUL)
                || watching && mode == RespTable.Mode.MULTI) {
            return plain(command == null ? "" : command.name(), words);
        }
        return mode == RespTable.Mode.MULTI ? inMulti(words) : fromScript(command, words, expected);
    }

    private static List<String> withSwappedDatabases(List<String> row) {
        List<String> words = new ArrayList<>(row);
        for (int i = 1; i < words.size(); i++) {
            if (words.get(i - 1).matches("(?i)select|db") && words.get(i).matches("[01]")) {
                words.set(i, words.get(i).equals("0") ? "1" : "0");
            }
        }
        return words;
    }

    private String plain(String name, List<String> words) throws IOException {
        String reply = wire.call(words);
        boolean ends = List.of("exec", "discard", "reset").contains(name)
                && (inTransaction || !reply.startsWith("-"));
        inTransaction = !ends && (inTransaction || name.equals("multi") && reply.startsWith("+"));
        watching = !ends
                && !name.equals("unwatch")
                && (watching || name.equals("watch") && reply.startsWith("+"));
        if (reply.equals("+RESET\r\n")) {
            selectDatabase();
        }
        return reply;
    }

    private String inMulti(List<String> words) throws IOException {
        count++;
        assertThat(wire.call("MULTI")).isEqualTo("+OK\r\n");
        String queued = wire.call(words);
        String executed = wire.call("EXEC");
        if (!queued.equals("+QUEUED\r\n")) {
            assertThat(executed).as("%s", words).startsWith("-EXECABORT");
            return queued;
        }
        assertThat(executed).as("%s", words).startsWith("*1\r\n");
        return executed.substring("*1\r\n".length());
    }

    private String fromScript(Command command, List<String> words, String expected)
            throws IOException {
        // In RESP3 a nil ends a Lua table, so the script uses RESP3 only for the types that need
        // it.
        int scriptRespVersion =
                version == 3 && expected.matches("(?s)[%~=].*|(.*\r\n)?,.*") ? 3 : 2;
        List<String> eval = new ArrayList<>(List.of(
                "EVAL",
                "redis.setresp(" + scriptRespVersion + ") return redis.pcall(unpack(ARGV))",
                "0"));
        eval.addAll(words);
        String reply = wire.call(eval);
        if (command == null
                || !command.accepts(words.size())
                || command.handler() instanceof SessionHandler
                        && !command.name()
                                .matches(
                                        "keys|scan|dbsize|randomkey|flush(db|all)|info|pubsub.*")) {
            assertThat(reply).as("%s", words).matches("-ERR .*script.*\r\n");
            return wire.call(words);
        }
        count++;
        if (expected.equals("*-1\r\n") && reply.equals("$-1\r\n")) {
            // Lua has one value for both kinds of nil.
            return expected;
        }
        // Lua's numbers are doubles, so a script rounds a large integer.
        boolean isLarge = expected.matches(":-?[0-9]{16,}\r\n") && reply.startsWith(":");
        return isLarge && Math.abs(number(reply)) == Math.abs(number(expected)) ? expected : reply;
    }

    private static double number(String reply) {
        return Double.parseDouble(reply.substring(1).strip());
    }
}
