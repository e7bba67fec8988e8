package io.ringkv.redis.command;

import io.ringkv.model.access.Denial;
import io.ringkv.model.access.PermissionSet;
import io.ringkv.model.access.User;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Checks a Redis command against the ACL rules of a user, for clients and scripts alike. */
public final class CommandPermissions {
    private CommandPermissions() {}

    /** Returns why the user may not run the command in this database, or null if it is allowed. */
    public static @Nullable Denial denial(User user, Args args, int database) {
        return user.denial(permissions -> denial(permissions, args, database));
    }

    private static @Nullable Denial denial(PermissionSet permissions, Args args, int database) {
        Command command = args.command();
        if (!mayRun(permissions, args)) {
            return Denial.ofCommand(command.name());
        }
        Denial ofDatabase = permissions.mayUseAllDatabases()
                ? null
                : permissions.denialOf(command.databases(args, database));
        if (ofDatabase != null) {
            return ofDatabase;
        }
        int allowed = 0;
        for (byte[] channel : args.channels()) {
            if (!permissions.mayUseChannel(
                    channel, command.channels() == Declaration.Channels.ALL_AS_PATTERNS)) {
                return Denial.ofChannel(channel, allowed);
            }
            allowed++;
        }
        return permissions.mayUseAllKeys() ? null : keyDenial(permissions, args);
    }

    /** As in Redis, no rule denies the commands with which a connection changes its user or closes. */
    private static boolean mayRun(PermissionSet permissions, Args args) {
        Command command = args.command();
        int selected = args.selectedDatabase();
        return command.has(Flag.NO_AUTH)
                || (selected < 0
                        ? permissions.may(command.acl())
                        : permissions.maySelect(command.acl(), selected));
    }

    private static @Nullable Denial keyDenial(PermissionSet permissions, Args args) {
        Command command = args.command();
        if (command.readsPatterns() && !permissions.mayUsePrefix(new byte[0], true, false)) {
            for (int i = 2; i < args.count(); i++) {
                if (args.text(i).indexOf('*') >= 0) {
                    return Denial.ofKey(args.bytes(i));
                }
            }
        }
        boolean alsoReads = args.hasReadOption();
        int allowed = 0;
        for (KeySpec spec : command.keySpecs()) {
            List<byte[]> keys = new ArrayList<>();
            spec.positions().addKeys(args.words(), keys);
            for (byte[] key : keys) {
                if (!permissions.mayUse(
                        key, alsoReads || spec.access().reads(), spec.access().writes())) {
                    return Denial.ofKey(key, allowed);
                }
                allowed++;
            }
        }
        return null;
    }
}
