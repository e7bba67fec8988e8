package io.ringkv.redis.request;

import io.ringkv.model.access.Login;
import io.ringkv.model.access.User;

import org.jspecify.annotations.Nullable;

/**
 * What the commands of a script may do. They travel with the script, because its primary may have another version of the users.
 *
 * @param rules the ACL rules from which the user was parsed
 */
public record Permissions(String rules, User user) {
    /** Returns null if the connection's user may do everything. */
    public static @Nullable Permissions of(Login login) {
        return login.isUnrestricted() ? null : new Permissions(login.scriptRules(), login.user());
    }
}
