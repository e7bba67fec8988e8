package io.ringkv.model.access;

import java.util.List;

/**
 * A command as ACL rules see it.
 *
 * @param name in lower case; a subcommand is written {@code config|get}
 * @param categories without the leading {@code @}
 * @param unrestricted whether only a rule that names it can deny it, because clients send it when they connect
 */
public record AclCommand(String name, List<String> categories, boolean unrestricted) {
    /** Whether a rule for this command or {@code @category} applies. A rule for a command covers its subcommands. */
    boolean matches(String target) {
        if (target.startsWith("@")) {
            return categories.contains(target.substring(1));
        }
        return name.startsWith(target)
                && (name.length() == target.length() || name.charAt(target.length()) == '|');
    }
}
