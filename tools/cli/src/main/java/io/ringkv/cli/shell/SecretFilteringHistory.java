package io.ringkv.cli.shell;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Verb;

import org.jline.reader.impl.history.DefaultHistory;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A shell history that omits lines with a secret. The protocol's tables define which verbs and options are secret. */
final class SecretFilteringHistory extends DefaultHistory {
    /** A Redis URL may have a password before the at sign. */
    private static final Pattern REDIS = Pattern.compile("(--from-redis|rediss?://).*@");

    /** ACL rules may include a password. */
    private static final Pattern USERS = Pattern.compile("^\\s*(kv\\s+)?users\\s+set\\b");

    @Override
    public void add(Instant time, String line) {
        if (!containsSecret(line)) {
            super.add(time, line);
        }
    }

    static boolean containsSecret(String line) {
        String[] words = line.strip().split("\\s+", -1);
        Stream<String> first = Arrays.stream(words).limit(2);
        RedisVocabulary redis = RedisVocabulary.of(List.of(words)
                .subList(words.length > 1 && words[0].startsWith("@") ? 1 : 0, words.length));
        return redis != null && redis.isSecret()
                || first.map(Verb::named).anyMatch(verb -> verb != null && verb.secret())
                || Arrays.stream(words).anyMatch(SecretFilteringHistory::isSecretOption)
                || REDIS.matcher(line).find()
                || USERS.matcher(line).find();
    }

    private static boolean isSecretOption(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        return Arrays.stream(Option.values())
                .anyMatch(option -> option.secret() && lower.startsWith(option.toString()));
    }
}
