package io.ringkv.server.redis;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.PasswordRule;
import io.ringkv.model.access.User;
import io.ringkv.model.settings.AppliedLines;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.node.server.NodeProcess;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.auth.PasswordHash;
import io.ringkv.runtime.process.AtomicFile;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applies the users and settings that have changed in the configuration since this server last applied it. The others keep what
 * the cluster has, because a restart of one server must not undo a {@code CONFIG SET} or an {@code ACL SETUSER}. For the
 * same reason, a server with a new data directory skips the {@link AppliedLines} of the cluster.
 */
final class AppliedDirectives {
    private static final Logger LOG = LoggerFactory.getLogger(AppliedDirectives.class);
    private static final String SALT = "salt";
    private static final String USER = "user ";
    private static final String SETTING = "setting ";

    /** Present while the default user has the permissions of a line of its own. */
    private static final String DEFAULT_RESTRICTED = "default-restricted";

    private static final int DIGESTS_PER_REQUEST = 256;

    private final Path file;
    private final MetadataClient cluster;
    private final boolean isFirstStart;

    /** The salt, the digest of each user's hashed rules, and the value of each setting. */
    private final Properties applied = new Properties();

    AppliedDirectives(Path dataDir, MetadataClient cluster) throws IOException {
        this.file = dataDir.resolve("redis-conf.properties");
        this.cluster = cluster;
        isFirstStart = !Files.exists(file);
        if (!isFirstStart) {
            try (InputStream in = Files.newInputStream(file)) {
                applied.load(in);
            }
        }
        applied.putIfAbsent(SALT, PasswordHash.newSalt());
    }

    /** Whether no earlier start has got as far as running its node. */
    boolean isFirstStart() {
        return isFirstStart;
    }

    /** At the first start, counts the lines that another server has applied as this server's own. */
    void adoptLinesOfCluster(RedisConfig config, NodeProcess node)
            throws BadRuleException, InterruptedException {
        if (!isFirstStart || config.users().isEmpty() && config.settings().isEmpty()) {
            return;
        }
        List<String> ofCluster = AppliedLines.of(cluster.currentCatalog().settings());
        if (ofCluster.isEmpty()) {
            return;
        }
        while (!node.view().formed()) {
            cluster.pause("the node has not joined its cluster yet");
        }
        Map<String, String> shared = sharedDigests(config, node);
        lines(config, applied.getProperty(SALT)).forEach((name, value) -> {
            if (ofCluster.contains(shared.get(name))) {
                applied.put(name, value);
            }
        });
    }

    /** Adds this server's lines to those of the cluster. During an upgrade, it waits until all members can store them. */
    void shareLines(RedisConfig config, NodeProcess node)
            throws BadRuleException, InterruptedException {
        while (!node.view().formed() || node.view().format() < Formats.SAFE_DEFAULTS) {
            Thread.sleep(MetadataClient.POLL.toMillis());
        }
        List<String> missing = new ArrayList<>(sharedDigests(config, node).values());
        missing.removeAll(AppliedLines.of(cluster.catalog().settings()));
        for (int from = 0; from < missing.size(); from += DIGESTS_PER_REQUEST) {
            List<String> part =
                    missing.subList(from, Math.min(missing.size(), from + DIGESTS_PER_REQUEST));
            cluster.change(
                    MetadataClient.set(Setting.APPLIED_LINES, String.join(",", part)),
                    "record the applied lines");
        }
    }

    /** The cluster's id is the salt, so that all servers get the same digests. */
    private static Map<String, String> sharedDigests(RedisConfig config, NodeProcess node)
            throws BadRuleException {
        Map<String, String> lines = lines(config, node.view().clusterId());
        lines.replaceAll((name, value) ->
                digest(name + " " + value).substring(0, AppliedLines.DIGEST_CHARS));
        return lines;
    }

    /** Returns the users and settings in the form of {@link #applied}. */
    private static Map<String, String> lines(RedisConfig config, String salt)
            throws BadRuleException {
        Map<String, String> lines = new TreeMap<>();
        for (Map.Entry<String, List<String>> user : config.users().entrySet()) {
            lines.put(
                    USER + user.getKey(),
                    digest(String.join(" ", hashed(salt, user.getKey(), user.getValue()))));
        }
        config.settings().forEach((setting, value) -> lines.put(SETTING + setting, value));
        return lines;
    }

    void applyUsers(RedisConfig config) throws BadRuleException, InterruptedException, IOException {
        Map<String, List<String>> declared = config.users();
        List<String> ofDefault = declared.get(User.DEFAULT);
        if (ofDefault != null && ofDefault.get(0).equals("reset")) {
            applied.put(DEFAULT_RESTRICTED, "true");
        } else if (ofDefault != null && applied.remove(DEFAULT_RESTRICTED) != null) {
            // Only requirepass is left, which stands for a user that may do everything.
            List<String> rules = List.of("reset", "on", "~*", "&*", "+@all");
            cluster.change(
                    MetadataClient.setUser(
                            User.DEFAULT,
                            hashed(
                                    User.DEFAULT,
                                    Stream.concat(rules.stream(), ofDefault.stream())
                                            .toList())),
                    "apply requirepass");
        }
        // The users may have been lost or removed, and the server must not be open while its file
        // asks for a password.
        applyUsers(declared, cluster.catalog().admitsAnonymous() && !config.admitsAnonymous());
        save();
    }

    private List<String> hashed(String name, List<String> rules) throws BadRuleException {
        return hashed(applied.getProperty(SALT), name, rules);
    }

    private static List<String> hashed(String salt, String name, List<String> rules)
            throws BadRuleException {
        String ofUser = digest(salt + name).substring(0, 32);
        return PasswordRule.hashed(rules, digest -> PasswordHash.of(digest, ofUser));
    }

    private void save() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        applied.store(bytes, "What this server has applied of the configuration of Redis");
        AtomicFile.writeForOwner(file, bytes.toByteArray());
    }

    private void applyUsers(Map<String, List<String>> declared, boolean appliesAll)
            throws BadRuleException, InterruptedException {
        List<Request.Builder> others = new ArrayList<>();
        for (Map.Entry<String, List<String>> user : declared.entrySet()) {
            String name = user.getKey();
            List<String> rules = hashed(name, user.getValue());
            String digest = digest(String.join(" ", rules));
            if (digest.equals(applied.put(USER + name, digest)) && !appliesAll) {
                continue;
            }
            LOG.info("applying the configuration of the user {}", name);
            // The cluster refuses to lose its last administrator, and a later user may be the next.
            if (cluster.tryChange(MetadataClient.setUser(name, rules)) != null) {
                others.add(MetadataClient.setUser(name, rules));
            }
        }
        for (Request.Builder change : others) {
            cluster.change(change, "apply the users of Redis' configuration");
        }
        for (String name : removed(USER, declared.keySet())) {
            if (name.equals(User.DEFAULT)) {
                LOG.warn(
                        "the user default keeps its rules and its password, although the configuration no longer has them");
            } else {
                delete(name);
            }
        }
    }

    private void delete(String name) throws InterruptedException {
        String refusal = cluster.tryChange(Request.builder(Verb.DELETE_USER).argument(name));
        if (refusal == null) {
            LOG.info("deleted the user {}, which the configuration no longer has", name);
        } else {
            LOG.warn(
                    "the user {} stays, although the configuration no longer has it: {}",
                    name,
                    refusal);
            applied.put(USER + name, "");
        }
    }

    void applySettings(Map<Setting, String> declared) throws InterruptedException, IOException {
        Settings current = cluster.catalog().settings();
        for (Map.Entry<Setting, String> entry : declared.entrySet()) {
            Setting setting = entry.getKey();
            String value = entry.getValue();
            boolean isUnchanged = value.equals(applied.put(SETTING + setting, value));
            if (value.equals(current.find(setting))) {
                continue;
            }
            String refusal = isUnchanged
                    ? "the setting was changed since this line was applied; see kv config"
                    : cluster.tryChange(MetadataClient.set(setting, value));
            if (refusal != null) {
                LOG.warn("{} {} has no effect here: {}", setting, value, refusal);
            }
            if (refusal != null && !isUnchanged) {
                applied.remove(SETTING + setting);
            }
        }
        for (String name : removed(
                SETTING, declared.keySet().stream().map(Setting::toString).toList())) {
            LOG.info("resetting {}, which the configuration no longer has", name);
            cluster.change(Request.builder(Verb.SET_CONFIG).argument(name), "reset " + name);
        }
        save();
    }

    /** Forgets and returns the names of this kind that are no longer declared. */
    private List<String> removed(String kind, Collection<String> declared) {
        List<String> names = applied.stringPropertyNames().stream()
                .filter(key -> key.startsWith(kind))
                .map(key -> key.substring(kind.length()))
                .filter(name -> !declared.contains(name))
                .sorted()
                .toList();
        names.forEach(name -> applied.remove(kind + name));
        return names;
    }

    private static String digest(String text) {
        return HexFormat.of()
                .formatHex(PasswordRule.digestOf(text.getBytes(StandardCharsets.UTF_8)));
    }
}
