package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.local;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.UNRESTRICTED;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.model.keys.Glob;
import io.ringkv.redis.call.KeyPositions;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.CommandTable;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.KeySpec;
import io.ringkv.redis.state.RedisModule;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code COMMAND}: describes the command table. Clients in cluster mode find the keys of a command with it. */
public final class IntrospectionCommands {
    private static final int PATTERN_BYTES_MAX = 256;

    private final Supplier<CommandTable> table;

    /** @param table supplies the table later, because the table contains these commands */
    public IntrospectionCommands(Supplier<CommandTable> table) {
        this.table = table;
    }

    public List<Command> all() {
        return CommandGroup.CONNECTION.of(local("COMMAND", -1, this::info)
                .subcommands(
                        local(
                                        "COUNT",
                                        2,
                                        (args, nowMs, out) -> out.integer(
                                                table.get().commands().size()))
                                .summary("Returns the number of commands."),
                        local(
                                        "LIST [FILTERBY (MODULE name|ACLCAT category|PATTERN pattern)]",
                                        -2,
                                        this::list)
                                .summary("Lists the names of the commands."),
                        local("INFO [name...]", -2, this::info)
                                .summary(
                                        "Describes commands: arity, flags, keys and ACL categories."),
                        local("DOCS [name...]", -2, this::docs)
                                .summary("Returns the documentation of commands."),
                        local("GETKEYS command argument...", -4, this::getKeys)
                                .summary("Returns the keys of a command."),
                        local("GETKEYSANDFLAGS command argument...", -4, this::getKeysAndFlags)
                                .summary(
                                        "Returns the keys of a command, and how it accesses each."))
                .flags(LOADING, STALE, UNRESTRICTED)
                .summary("Describes all commands."));
    }

    private static Predicate<Command> filter(Args args) throws RespException {
        if (args.count() == 2) {
            return command -> true;
        }
        if (args.count() != 5
                || !args.is(2, "filterby", 0)
                || args.bytes(4).length > PATTERN_BYTES_MAX) {
            throw RespException.syntax();
        }
        String value = args.option(4);
        Glob glob = new Glob(value.getBytes(StandardCharsets.UTF_8));
        return switch (args.option(3)) {
            case "module" -> command -> RedisModule.has(value, command);
            case "aclcat" -> command -> command.acl().categories().contains(value);
            case "pattern" ->
                command -> glob.matches(command.name().getBytes(StandardCharsets.UTF_8));
            default -> throw RespException.syntax();
        };
    }

    private void list(Args args, long nowMs, RespWriter out) throws RespException {
        List<Command> all = table.get().withSubcommands().filter(filter(args)).toList();
        out.array(all.size());
        all.forEach(command -> out.bulk(command.name()));
    }

    private void info(Args args, long nowMs, RespWriter out) {
        if (args.count() <= 2) {
            out.array(table.get().commands().size());
            table.get().commands().forEach(command -> writeInfo(command, out));
            return;
        }
        out.array(args.count() - 2);
        for (int i = 2; i < args.count(); i++) {
            Command command = table.get().named(args.text(i));
            if (command == null) {
                out.nil();
            } else {
                writeInfo(command, out);
            }
        }
    }

    private static void writeInfo(Command command, RespWriter out) {
        List<KeySpec> specs = command.keySpecs();
        List<KeyPositions> positions = specs.stream().map(KeySpec::positions).toList();
        boolean movableKeys =
                command.readsPatterns() || positions.stream().anyMatch(KeyPositions::isMovable);
        List<String> flags = Stream.of(Flag.values())
                .filter(flag -> flag.isReported() && command.has(flag))
                .map(flag -> flag.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(ArrayList::new));
        if (movableKeys) {
            flags.add("movablekeys");
        }
        out.array(10);
        out.bulk(command.name());
        out.integer(command.arity());
        writeSet(flags, out);
        // Older clients know only this range of keys.
        List<KeyPositions> fixed =
                positions.stream().filter(keys -> !keys.isMovable()).toList();
        boolean hasRange = !fixed.isEmpty();
        out.integer(hasRange ? positions.get(0).first() : 0);
        out.integer(hasRange ? fixed.get(fixed.size() - 1).last() : 0);
        out.integer(hasRange ? positions.get(0).step() : 0);
        writeSet(
                command.acl().categories().stream()
                        .map(category -> "@" + category)
                        .toList(),
                out);
        writeTips(command.merge(), out);
        out.set(specs.size());
        specs.forEach(spec -> writeKeySpec(spec, !command.readOptions().isEmpty(), out));
        out.array(command.subcommands().size());
        command.subcommands().forEach(subcommand -> writeInfo(subcommand, out));
    }

    private static void writeSet(List<String> words, RespWriter out) {
        out.set(words.size());
        words.forEach(out::simple);
    }

    /** Tells clients in cluster mode how they can split the command by slot. */
    private static void writeTips(Declaration.@Nullable Merge merge, RespWriter out) {
        String split = "request_policy:multi_shard";
        List<String> tips = merge == null
                ? List.of()
                : switch (merge) {
                    case ARRAY -> List.of(split);
                    case SUM -> List.of(split, "response_policy:agg_sum");
                    case ALL_OK -> List.of(split, "response_policy:all_succeeded");
                };
        out.set(tips.size());
        tips.forEach(out::bulk);
    }

    private static void writeKeySpec(KeySpec spec, boolean dependsOnOptions, RespWriter out) {
        KeyPositions keys = spec.positions();
        boolean counted = keys.last() == KeyPositions.COUNTED;
        out.map(3);
        out.bulk("flags");
        writeSet(
                dependsOnOptions
                        ? List.of("RW", "access", "update", "variable_flags")
                        : keyFlags(spec.access()),
                out);
        out.bulk("begin_search");
        String keyword = keys.keyword();
        if (keyword == null) {
            writeTyped("index", List.of("index"), out, counted ? keys.first() - 1 : keys.first());
        } else {
            writeKeywordSearch(keyword, keys.first(), out);
        }
        out.bulk("find_keys");
        if (counted) {
            writeTyped(
                    "keynum", List.of("keynumidx", "firstkey", "keystep"), out, 0, 1, keys.step());
        } else {
            int lastKey = keys.last() < 0
                    ? keys.last() == KeyPositions.BEFORE_LAST ? -2 : -1
                    : keys.last() - keys.first();
            int limit = keys.last() == KeyPositions.FIRST_HALF ? 2 : 0;
            writeTyped(
                    "range",
                    List.of("lastkey", "keystep", "limit"),
                    out,
                    lastKey,
                    keys.step(),
                    limit);
        }
    }

    private static void writeKeywordSearch(String keyword, int start, RespWriter out) {
        out.map(2);
        out.bulk("type");
        out.bulk("keyword");
        out.bulk("spec");
        out.map(2);
        out.bulk("keyword");
        out.bulk(keyword.toUpperCase(Locale.ROOT));
        out.bulk("startfrom");
        out.integer(start);
    }

    private static List<String> keyFlags(KeySpec.Access access) {
        return switch (access) {
            case METADATA -> List.of("RO");
            case READ -> List.of("RO", "access");
            case WRITE -> List.of("RW", "update");
            case READ_WRITE -> List.of("RW", "access", "update");
        };
    }

    private static void writeTyped(
            String type, List<String> fields, RespWriter out, int... values) {
        out.map(2);
        out.bulk("type");
        out.bulk(type);
        out.bulk("spec");
        out.map(values.length);
        for (int i = 0; i < values.length; i++) {
            out.bulk(fields.get(i));
            out.integer(values[i]);
        }
    }

    private void docs(Args args, long nowMs, RespWriter out) {
        CommandDocs.write(
                args.count() == 2
                        ? table.get().commands()
                        : IntStream.range(2, args.count())
                                .mapToObj(i -> table.get().named(args.text(i)))
                                .filter(Objects::nonNull)
                                .toList(),
                out);
    }

    private void getKeys(Args args, long nowMs, RespWriter out) throws RespException {
        List<byte[]> keys = withKeys(args).keys();
        out.array(keys.size());
        keys.forEach(out::bulk);
    }

    private void getKeysAndFlags(Args args, long nowMs, RespWriter out) throws RespException {
        Args inner = withKeys(args);
        out.array(inner.keys().size());
        for (KeySpec spec : inner.command().keySpecs()) {
            List<byte[]> keys = new ArrayList<>();
            spec.positions().addKeys(inner.words(), keys);
            for (byte[] key : keys) {
                out.array(2);
                out.bulk(key);
                writeSet(
                        keyFlags(inner.hasReadOption() ? KeySpec.Access.READ_WRITE : spec.access()),
                        out);
            }
        }
    }

    /** Returns the command that follows the subcommand. */
    private Args withKeys(Args args) throws RespException {
        List<byte[]> words = args.words().subList(2, args.count());
        Command command = table.get().find(words);
        if (command == null) {
            throw new RespException("ERR Invalid command specified");
        }
        if (command.keySpecs().isEmpty()) {
            throw new RespException("ERR The command has no key arguments");
        }
        if (!command.accepts(words.size())) {
            throw new RespException("ERR Invalid number of arguments specified for command");
        }
        return new Args(command, words);
    }
}
