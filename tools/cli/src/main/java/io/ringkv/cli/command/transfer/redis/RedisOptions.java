package io.ringkv.cli.command.transfer.redis;

import static io.ringkv.cli.command.transfer.redis.source.RedisAddress.CA_OPTION;
import static io.ringkv.cli.command.transfer.redis.source.RedisAddress.PASSWORD_VARIABLE;

import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.transfer.redis.source.RedisAddress;
import io.ringkv.client.Tls;
import io.ringkv.options.CommandException;
import io.ringkv.options.PasswordSource;
import io.ringkv.options.TlsFiles;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Path;

/** The options of {@code kv load} that copy a running Redis. */
public final class RedisOptions {
    private static final String PASSWORD_FILE = "--redis-password-file";
    private static final int PASSES = 10;

    @Option(
            names = "--from-redis",
            paramLabel = "HOST:PORT",
            description =
                    "Copies a running Redis or Redis Cluster; redis://HOST:PORT/N names one database,"
                            + " rediss:// speaks TLS.")
    private @Nullable String from;

    @Option(
            names = PASSWORD_FILE,
            paramLabel = "FILE",
            description = "A file with the Redis password (default: $" + PASSWORD_VARIABLE + ").")
    private @Nullable Path passwordFile;

    @Option(
            names = CA_OPTION,
            paramLabel = "FILE",
            description = "Trusts the certificates in this PEM file for rediss:// (default: the"
                    + " system's).")
    private @Nullable Path caFile;

    @Option(
            names = "--partial",
            description = "Leaves out what RingKV cannot store, and copies the rest.")
    private boolean partial;

    @Option(
            names = "--allow-truncated",
            description =
                    "Loads an append-only file that ends in the middle of a command, as after a crash.")
    private boolean allowsTruncation;

    @Option(
            names = "--passes",
            paramLabel = "N",
            description = "The maximum number of passes (default: " + PASSES + ").")
    private @Nullable Integer passes;

    @Option(
            names = "--live",
            description =
                    "Follows Redis as a replica, with all databases, until you press Enter; then verifies.")
    private boolean isLive;

    @Option(
            names = "--final",
            description = "Use after all writers have stopped: deletes removed keys, and verifies.")
    private boolean isFinal;

    @Option(
            names = "--among-others",
            description =
                    "Allows RingKV to have other keys, and does not count them as differences.")
    private boolean amongOthers;

    /**
     * Validates the options, and returns whether the source is a Redis server.
     *
     * @param file whether a file or a file option was given
     */
    public boolean isSelected(boolean file) {
        if (from != null && file) {
            throw CommandException.usage(
                    "--from-redis copies a Redis, and FILE, --format and --skip apply to a file;"
                            + " leave one of the two out");
        }
        String stray = anyOption();
        if (from == null && !stray.isEmpty()) {
            throw CommandException.usage(
                    stray
                            + " applies only to copying a Redis; add --from-redis HOST:PORT, or leave it out");
        }
        return from != null;
    }

    /** Returns the name of any given option that needs the address; empty for none. */
    private String anyOption() {
        if (passwordFile != null) {
            return PASSWORD_FILE;
        }
        if (caFile != null) {
            return CA_OPTION;
        }
        if (passes != null) {
            return "--passes";
        }
        if (isLive) {
            return "--live";
        }
        return isFinal ? "--final" : "";
    }

    /** Rejects a Redis URL given as the file, without echoing its password. */
    public static void refuseAsFile(String file) {
        if (RedisAddress.isUrl(file)) {
            throw CommandException.usage(
                    "a Redis address is not a file; write --from-redis before its address");
        }
    }

    /** Masks the passwords of addresses in a message that echoes the command line. */
    public static String maskPasswords(String message) {
        return message.replaceAll("(\\w+://)\\S*@", "$1...@")
                .replaceAll("(?i)([,;?&](password|pass|pwd|auth)=)\\S*", "$1...");
    }

    /** Copies the Redis, and returns the exit code. */
    public int load(CommonOptions options) {
        Bounds.number("--passes", passes(), 1, 1_000);
        RedisAddress address = address(options);
        return isLive
                ? new LiveLoad(options, this, address).run()
                : new LoadInPasses(
                                options,
                                this,
                                address,
                                RedisAddress.namesDatabase(String.valueOf(from)))
                        .run();
    }

    private RedisAddress address(CommonOptions options) {
        RedisAddress address;
        try {
            address = RedisAddress.parse(String.valueOf(from));
        } catch (IllegalArgumentException e) {
            throw CommandException.usage("--from-redis: " + e.getMessage());
        }
        if (!address.password().isEmpty()) {
            if (passwordFile != null) {
                throw CommandException.usage("--from-redis has a password, and " + PASSWORD_FILE
                        + " names another one; leave one of the two out");
            }
            return address;
        }
        return address.withPassword(PasswordSource.read(
                PASSWORD_FILE,
                passwordFile,
                PASSWORD_VARIABLE,
                options.streams().env()));
    }

    /** Returns null for a connection without TLS. */
    @Nullable
    Tls tls(RedisAddress address) {
        if (!address.secure()) {
            if (caFile != null) {
                throw CommandException.usage(CA_OPTION + " needs TLS; write --from-redis=rediss://"
                        + address + ", or leave it out");
            }
            return null;
        }
        return caFile == null ? Tls.system() : TlsFiles.trusting(CA_OPTION, caFile);
    }

    boolean isLive() {
        return isLive;
    }

    public boolean partial() {
        return partial;
    }

    public boolean allowsTruncation() {
        return allowsTruncation || partial;
    }

    int passes() {
        return passes == null ? PASSES : passes;
    }

    boolean isFinal() {
        return isFinal;
    }

    public boolean amongOthers() {
        return amongOthers;
    }
}
