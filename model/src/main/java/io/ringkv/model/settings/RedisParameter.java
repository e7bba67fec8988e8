package io.ringkv.model.settings;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A parameter of Redis or Valkey that is not a {@link Setting}. One table decides for {@code redis.conf} and for {@code CONFIG SET}
 * which values have no effect here, and what to do instead of the others.
 *
 * @param isAlwaysHarmless whether every well-formed value can be ignored
 * @param harmless matches the values that can be ignored
 * @param advice what RingKV does instead; may be empty if the parameter is always harmless
 */
public record RedisParameter(boolean isAlwaysHarmless, Pattern harmless, String advice) {
    private static final String ONE_WORD = "\\S*";
    private static final String NONE = "(?!)";
    private static final Pattern OF_MODULE =
            Pattern.compile("(search-|ts-|json\\.|bf\\.|search\\.).+");
    private static final RedisParameter PLAIN = of(true, ONE_WORD, "");
    private static final Map<String, RedisParameter> BY_NAME = new TreeMap<>();

    /** These are listed in full, so that a misspelt name is an error. */
    private static final String OTHERS = """
            acllog-max-len active-defrag-cycle-max active-defrag-cycle-min active-defrag-cycle-us
            active-defrag-ignore-bytes active-defrag-max-scan-fields active-defrag-threshold-lower
            active-defrag-threshold-upper active-expire-effort activedefrag activerehashing always-show-logo
            aof-disable-auto-gc aof-load-corrupt-tail-max-size aof-load-truncated aof-rewrite-cpulist
            aof-rewrite-incremental-fsync aof-timestamp-enabled aof-use-rdb-preamble aof_rewrite_cpulist
            array-slice-size array-sparse-kmax array-sparse-kmin auto-aof-rewrite-min-size auto-aof-rewrite-percentage
            bf-error-rate bf-expansion-factor bf-initial-size bgsave-cpulist bgsave_cpulist bind-source-addr bio-cpulist
            bio_cpulist cf-bucket-size cf-expansion-factor cf-initial-size cf-max-expansions cf-max-iterations
            client-query-buffer-limit cluster-allow-pubsubshard-when-down cluster-allow-reads-when-down
            cluster-allow-replica-migration cluster-announce-bus-port cluster-announce-client-ipv4
            cluster-announce-client-ipv6 cluster-announce-client-port cluster-announce-client-tls-port
            cluster-announce-hostname cluster-announce-human-nodename cluster-announce-ip cluster-announce-port
            cluster-announce-tls-port cluster-blacklist-ttl cluster-compatibility-sample-ratio cluster-config-file
            cluster-config-save-behavior cluster-databases cluster-link-sendbuf-limit cluster-manual-failover-timeout
            cluster-migration-barrier cluster-node-timeout cluster-ping-interval cluster-port
            cluster-preferred-endpoint-type cluster-replica-no-failover cluster-replica-validity-factor
            cluster-require-full-coverage cluster-slave-no-failover cluster-slave-validity-factor
            cluster-slot-migration-handoff-max-lag-bytes cluster-slot-migration-log-max-len
            cluster-slot-migration-write-pause-timeout cluster-slot-stats-enabled commandlog-execution-slower-than
            commandlog-large-reply-max-len commandlog-large-request-max-len commandlog-reply-larger-than
            commandlog-request-larger-than commandlog-slow-execution-max-len crash-log-enabled crash-memcheck-enabled
            debug-context disable-thp dual-channel-replication-enabled dynamic-hz enable-debug-assert
            enable-debug-command enable-module-command enable-protected-configs events-per-io-thread
            extended-redis-compatibility gopher-enabled hash-seed hide-user-data-from-log hz import-mode
            io-threads-do-reads jemalloc-bg-thread key-load-delay key-memory-histograms latency-tracking
            lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del lazyfree-lazy-user-del
            lazyfree-lazy-user-flush lfu-decay-time lfu-log-factor loading-process-events-interval-bytes locale-collate
            log-format log-timestamp-format lookahead lua-replicate-commands masteruser max-new-connections-per-cycle
            max-new-tls-connections-per-cycle maxmemory-clients maxmemory-eviction-tenacity maxmemory-samples
            min-replicas-max-lag min-slaves-max-lag mptcp
            no-appendfsync-on-rewrite oom-score-adj pidfile prefetch-batch-max-size primaryuser
            propagation-error-behavior rdb-del-sync-files rdb-key-save-delay rdb-save-incremental-fsync
            rdb-version-check rdbchecksum rdbcompression rdma-completion-vector rdma-rx-size repl-backlog-size
            repl-backlog-ttl repl-disable-tcp-nodelay repl-diskless-load repl-diskless-sync repl-diskless-sync-delay
            repl-diskless-sync-max-replicas repl-mptcp repl-ping-replica-period repl-ping-slave-period repl-timeout
            replica-announce-ip replica-announce-port replica-announced replica-full-sync-buffer-limit
            replica-ignore-disk-write-errors replica-ignore-maxmemory replica-lazy-flush replica-priority
            replica-read-only replica-serve-stale-data req-res-logfile sanitize-dump-payload server-cpulist
            server_cpulist set-proc-title shutdown-timeout slave-announce-ip slave-announce-port slave-ignore-maxmemory
            slave-lazy-flush slave-priority slave-read-only slave-serve-stale-data
            slot-migration-max-failover-repl-bytes slowlog-entry-max-argc slowlog-entry-max-string-len socket-mark-id
            stop-writes-on-bgsave-error stream-idmp-duration stream-idmp-maxsize supervised syslog-enabled
            syslog-facility syslog-ident tcp-backlog tcp-keepalive tls-auto-reload-interval tls-client-cert-file
            tls-client-key-file tls-client-key-file-pass tls-dh-params-file tls-prefer-server-ciphers
            tls-session-cache-size tls-session-cache-timeout tls-session-caching tracking-table-max-keys
            use-exit-on-panic vset-force-single-threaded-execution watchdog-period
            """;

    static {
        ignore(OTHERS, ONE_WORD, "");
        ignore("appendonly", "yes|no", "every write is logged");
        ignore("save", "[0-9 ]*", "set it with CONFIG SET save");
        ignore("daemonize", "yes|no", "the server stays in the foreground");
        ignore("logfile", ONE_WORD, "the log goes to the standard error");
        ignore("loglevel", ONE_WORD, "see kv log-level");
        ignore("proto-max-bulk-len", ONE_WORD, "see --max-value-bytes");
        ignore("io-threads", ONE_WORD, "see --shards");
        ignore("availability-zone", ONE_WORD, "see --zone");
        ignore(
                "client-output-buffer-limit oom-score-adj-values latency-tracking-info-percentiles shutdown-on-sigint shutdown-on-sigterm rdma-bind",
                ".*",
                "");
        ignore("masterauth primaryauth proc-title-template ignore-warnings", ".*", "");

        // Other values of these matter. kv server applies some of them when it starts.
        restrict("requirepass", NONE, "set it with kv users set default --new-password");
        restrict("user aclfile", NONE, "create users with kv users set");
        restrict("acl-pubsub-default", "resetchannels", "give each user the rule allchannels");
        restrict(
                "rename-command",
                NONE,
                "deny the command with an ACL rule instead, as in: user default on >PASSWORD ~* &* +@all -flushall");
        restrict("port", NONE, "start the server with --redis-port");
        restrict("bind", NONE, "start the server with --redis-host");
        restrict(
                "protected-mode",
                NONE,
                "start the server with --redis-protected-mode=true or false");
        restrict(
                "unixsocket unixsocketperm",
                NONE,
                "start the server with --unixsocket and --unixsocketperm");
        restrict(
                "unixsocketgroup",
                "",
                "put the socket into a directory that has this group and the setgid bit");
        restrict(
                "tls-port tls-cert-file tls-key-file tls-ca-cert-file tls-auth-clients tls-auth-clients-user",
                NONE,
                "start the server with --redis-tls-port and the options that follow it in --help");
        restrict(
                "tls-ca-cert-dir",
                "",
                "put the certificates into one file, and name it in tls-ca-cert-file");
        restrict(
                "tls-key-file-pass",
                "",
                "decrypt the key with openssl pkey, into a file that only the server can read");
        restrict(
                "tls-protocols",
                "|(?=.*TLSv1\\.2)(?=.*TLSv1\\.3).*",
                "RingKV offers TLS 1.2 and 1.3; allow both");
        restrict(
                "tls-ciphers tls-ciphersuites",
                "",
                "RingKV offers a fixed list of ciphers; remove the line to accept it");
        restrict(
                "tls-replication tls-cluster",
                "no",
                "encrypt the connections between servers with --tls-required instead");
        restrict(
                "dir dbfilename appenddirname appendfilename include",
                NONE,
                "start the server with --data-dir, and load the files of Redis with kv load");
        ignore("appendfsync", "always|everysec|no", "see --durability");
        restrict("databases", "[1-9]|1[0-6]", "RingKV has the databases 0 to 15");
        restrict(
                "replicaof slaveof",
                "no one",
                "form a cluster with --peers, or follow a Redis with kv load --from-redis --live");
        restrict(
                "cluster-enabled",
                "no",
                "form a cluster with --peers; every server takes cluster clients on its --cluster-port");
        restrict("sentinel", NONE, "start the servers with --sentinel-port");
        restrict(
                "loadmodule",
                ".*(rejson|redisbloom|redisearch|libjson|libsearch|valkey_bloom)[^/]*\\.so( .*)?",
                "JSON, search and Bloom filters are built in, and other modules cannot be loaded");
        restrict(
                "min-replicas-to-write min-slaves-to-write",
                "0",
                "every write needs a majority of its replicas; choose their number with --replicas");
        restrict("rdma-port", "0", "use a TCP port");
        restrict("client-default-resp", "2", "let the clients send HELLO 3");
    }

    private static RedisParameter of(boolean isAlwaysHarmless, String harmless, String advice) {
        return new RedisParameter(
                isAlwaysHarmless, Pattern.compile(harmless, Pattern.CASE_INSENSITIVE), advice);
    }

    private static void ignore(String names, String wellFormed, String advice) {
        add(names, of(true, wellFormed, advice));
    }

    private static void restrict(String names, String harmless, String advice) {
        add(names, of(false, harmless, advice));
    }

    private static void add(String names, RedisParameter parameter) {
        for (String name : names.strip().split("\\s+", -1)) {
            BY_NAME.put(name, parameter);
        }
    }

    /** Returns null for a setting, and for an unknown name. The name is in lower case. */
    public static @Nullable RedisParameter named(String name) {
        return OF_MODULE.matcher(name).matches() ? PLAIN : BY_NAME.get(name);
    }

    /** Whether Redis or Valkey knows this name. */
    public static boolean exists(String name) {
        Setting setting = Setting.named(name);
        return setting == null ? named(name) != null : setting.existsInRedis();
    }

    /** Returns what to do instead of setting a parameter that {@link #exists}, where that is not possible. */
    public static String equivalentOf(String name) {
        RedisParameter parameter = named(name);
        if (parameter == null) {
            return "set it with kv config set";
        }
        return parameter.advice.isEmpty() ? "it has no effect in RingKV" : parameter.advice;
    }

    /** Returns why the value cannot be ignored; null if it can. The words of the value are separated by spaces. */
    public @Nullable String refusal(String value) {
        if (harmless.matcher(value).matches()) {
            return null;
        }
        return isAlwaysHarmless ? "its value is malformed" : advice;
    }
}
