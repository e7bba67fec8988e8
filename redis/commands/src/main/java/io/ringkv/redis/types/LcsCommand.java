package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.KeySpec.Access.READ;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** {@code LCS}: the longest common subsequence of two strings, by dynamic programming. */
public final class LcsCommand {
    public static final List<Command> ALL = CommandGroup.STRING.of(read(
                    "LCS key1 key2 [LEN] [IDX] [MINMATCHLEN length] [WITHMATCHLEN]",
                    -3,
                    LcsCommand::run)
            .key(1, READ)
            .key(2, READ)
            .summary("Returns the longest common subsequence of two strings."));

    private static final int CELLS_PER_STEP = 64;

    /** Equal bytes that start at these indexes of the two strings. */
    private record Match(int first, int second, int length) {}

    private LcsCommand() {}

    private static void run(Args args, Keyspace keys, RespWriter out) throws RespException {
        byte[] first = string(keys, args.bytes(1));
        byte[] second = string(keys, args.bytes(2));
        Set<String> flags = new LinkedHashSet<>();
        long lengthMin = 0;
        for (int i = 3; i < args.count(); i++) {
            if (args.is(i, "minmatchlen", 1)) {
                lengthMin = args.integer(++i);
            } else if (List.of("len", "idx", "withmatchlen").contains(args.option(i))) {
                flags.add(args.option(i));
            } else {
                throw RespException.syntax();
            }
        }
        if (flags.contains("len") && flags.contains("idx")) {
            throw new RespException(
                    "ERR If you want both the length and indexes, please just use IDX.");
        }
        List<Match> matches = matches(first, second, keys);
        int length = matches.stream().mapToInt(Match::length).sum();
        if (flags.contains("idx")) {
            out.map(2);
            out.bulk("matches");
            writeMatches(matches, lengthMin, flags.contains("withmatchlen"), out);
            out.bulk("len");
            out.integer(length);
        } else if (flags.contains("len")) {
            out.integer(length);
        } else {
            byte[] common = new byte[length];
            for (Match match : matches) {
                length -= match.length;
                System.arraycopy(first, match.first, common, length, match.length);
            }
            out.bulk(common);
        }
    }

    private static byte[] string(Keyspace keys, byte[] key) throws RespException {
        byte[] value = keys.getIfString(key);
        if (value == null && keys.exists(key)) {
            throw new RespException("ERR The specified keys must contain string values");
        }
        return value == null ? Entry.empty() : value;
    }

    /** Returns the matches from the end of the strings to their start. */
    private static List<Match> matches(byte[] first, byte[] second, Keyspace keys) {
        keys.reserve((first.length + 1L) * (Integer.BYTES * (second.length + 1L) + 2 * Long.BYTES));
        int[][] lengths = new int[first.length + 1][second.length + 1];
        for (int i = 1; i <= first.length; i++) {
            keys.spend(1 + second.length / CELLS_PER_STEP);
            for (int j = 1; j <= second.length; j++) {
                lengths[i][j] = first[i - 1] == second[j - 1]
                        ? lengths[i - 1][j - 1] + 1
                        : Math.max(lengths[i - 1][j], lengths[i][j - 1]);
            }
        }
        List<Match> matches = new ArrayList<>();
        int i = first.length;
        int j = second.length;
        while (i > 0 && j > 0) {
            int run = 0;
            while (run < i && run < j && first[i - 1 - run] == second[j - 1 - run]) {
                run++;
            }
            if (run > 0) {
                i -= run;
                j -= run;
                matches.add(new Match(i, j, run));
            } else if (lengths[i - 1][j] > lengths[i][j - 1]) {
                i--;
            } else {
                j--;
            }
        }
        return matches;
    }

    private static void writeMatches(
            List<Match> matches, long lengthMin, boolean withLength, RespWriter out) {
        List<Match> shown =
                matches.stream().filter(match -> match.length >= lengthMin).toList();
        out.array(shown.size());
        for (Match match : shown) {
            out.array(withLength ? 3 : 2);
            for (int start : new int[] {match.first, match.second}) {
                out.array(2);
                out.integer(start);
                out.integer(start + match.length - 1L);
            }
            if (withLength) {
                out.integer(match.length);
            }
        }
    }
}
