package io.ringkv.redis.request;

import io.ringkv.model.access.User;

/**
 * What the commands of a script may do. They travel with the script, because its primary may have another version of the users.
 *
 * @param rules the ACL rules from which the user was parsed
 */
public record Permissions(String rules, User user) {}
