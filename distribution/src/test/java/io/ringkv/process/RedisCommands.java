package io.ringkv.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The Redis commands that a server lists, for tests that must cover all of them. */
final class RedisCommands {
    private static final Pattern COMMAND =
            Pattern.compile("\\*10\r\n\\$\\d+\r\n([a-z_]+)\r\n:(-?\\d+)\r\n\\*\\d+\r\n(\\+write)?");
    private static final Pattern SUBCOMMAND =
            Pattern.compile("\n\\+([A-Z]+)(?! <subcommand>)[ \r]");

    /** @param forms the name alone, or the name with each subcommand */
    record Command(String name, int arity, boolean writes, List<List<String>> forms) {}

    private RedisCommands() {}

    /** Returns all but QUIT. */
    static List<Command> of(int port) throws IOException {
        List<Command> all = new ArrayList<>();
        try (RespWire wire = new RespWire(port)) {
            for (MatchResult found :
                    COMMAND.matcher(wire.ask("COMMAND")).results().toList()) {
                String name = found.group(1);
                int arity = Integer.parseInt(found.group(2));
                boolean writes = found.group(3) != null;
                if (!name.equals("quit")) {
                    String help = arity < 0 && !writes ? wire.ask(name, "help") : "";
                    all.add(new Command(name, arity, writes, forms(name, help)));
                }
            }
        }
        assertThat(all).hasSizeGreaterThan(70).anyMatch(one -> one.forms().size() > 5);
        return all;
    }

    private static List<List<String>> forms(String name, String help) {
        List<List<String>> forms = SUBCOMMAND
                .matcher(help)
                .results()
                .map(found -> List.of(name, found.group(1)))
                .toList();
        return forms.isEmpty() ? List.of(List.of(name)) : forms;
    }
}
