package io.ringkv.model.settings;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Where servers write backups: an absolute path, or {@code s3://bucket/prefix}. It never ends with a slash. */
public record BackupDestination(String text) {
    public static final String S3 = "s3://";

    private static final int CHARS_MAX = 512;
    private static final Pattern FORM =
            Pattern.compile("(s3://[A-Za-z0-9._-]+|([A-Za-z]:)?/[^/]+)(/[^/]+)*");
    private static final Pattern FORBIDDEN = Pattern.compile("[\\s\\p{Cntrl},\\\\]|/\\.\\.?(/|$)");

    /** @throws IllegalArgumentException with a message that does not quote the text, which might have a password */
    public BackupDestination {
        text = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        if (text.length() > CHARS_MAX
                || !FORM.matcher(text).matches()
                || FORBIDDEN.matcher(text).find()) {
            throw new IllegalArgumentException(
                    "a destination is an absolute path or s3://bucket/prefix, without spaces, commas, backslashes, credentials and \"..\"");
        }
    }

    /** Returns the innermost of these destinations that this one is in; null if there is none. */
    public @Nullable BackupDestination parentAmong(List<BackupDestination> allowed) {
        return allowed.stream()
                .filter(parent -> (text + "/").startsWith(parent.text + "/"))
                .max(Comparator.comparing(parent -> parent.text.length()))
                .orElse(null);
    }

    /** Returns why a node with these {@code --backup-destinations} may not write here; null if it may. */
    public @Nullable String refusal(List<BackupDestination> allowed) {
        return parentAmong(allowed) != null
                ? null
                : text + " is not allowed; start every node with --backup-destinations=" + text;
    }

    @Override
    public String toString() {
        return text;
    }
}
