package io.ringkv.redis.server;

import io.ringkv.model.access.AclCommand;
import io.ringkv.model.access.Databases;
import io.ringkv.model.access.Denial;
import io.ringkv.model.access.PermissionSet;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/** The permissions for verbs of the text protocol that have no equivalent in Redis. ACL rules name them like commands. */
public final class AdminPermissions {
    public static final List<AclCommand> ALL = Stream.concat(
                    Stream.of(new AclCommand("follow", List.of("keyspace", "read", "slow"), false)),
                    Stream.of(
                                    "accept_loss",
                                    "acknowledge_loss",
                                    "add_coordinator",
                                    "backup",
                                    "drain",
                                    "log_level",
                                    "raise_epoch",
                                    "rebalance",
                                    "remove_coordinator",
                                    "remove_node",
                                    "repair",
                                    "set_replicas")
                            .map(name -> new AclCommand(
                                    name, List.of("admin", "dangerous", "slow"), false)))
            .toList();

    private AdminPermissions() {}

    /** Returns why these permissions may not decide where backups go, and so read everything; null if they may. */
    public static @Nullable Denial backupDenial(PermissionSet permissions) {
        if (!permissions.may(named("backup"))) {
            return Denial.ofCommand("backup");
        }
        return permissions.mayUsePrefix(new byte[0], true, false)
                ? permissions.denialOf(Databases.ALL)
                : Denial.ofKey(new byte[0]);
    }

    public static AclCommand named(String name) {
        return ALL.stream()
                .filter(permission -> permission.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
