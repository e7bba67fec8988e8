package io.ringkv.cli.command.transfer.redis.source;

import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.protocol.view.Address;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address and credentials of a Redis server. The text form omits the password.
 *
 * @param secure whether to use TLS
 * @param user empty for the default user
 * @param password empty for none
 */
public record RedisAddress(
        Address server, boolean secure, int database, String user, String password) {
    /** The same variable that {@code redis-cli} reads. */
    public static final String PASSWORD_VARIABLE = "REDISCLI_AUTH";

    public static final String CA_OPTION = "--redis-tls-ca";

    /** A trailing {@code s} in the scheme means TLS. */
    private static final Pattern SCHEME = Pattern.compile("(?i)(?:redis|valkey)(s?)://");

    private static final Pattern DATABASE_SETTING = Pattern.compile("/?\\?db=([0-9]+)$");
    private static final Pattern SETTINGS = Pattern.compile("[,;?]");
    private static final Pattern PASSWORD_SETTING = Pattern.compile("(?i)[,;?&]password=");

    private static final String PORT = ":6379";

    /**
     * Parses {@code HOST:PORT} or {@code redis[s]://[[user]:password@]host[:port][/database]}. The scheme may be
     * {@code valkey[s]}, and the database may be {@code ?db=N}.
     *
     * @throws IllegalArgumentException if the text is malformed; the message has no password
     */
    public static RedisAddress parse(String text) {
        Matcher scheme = SCHEME.matcher(text);
        boolean url = scheme.lookingAt();
        String given = url ? text.substring(scheme.end()) : text;
        given = DATABASE_SETTING.matcher(given).replaceFirst("/$1");
        int at = given.lastIndexOf('@');
        // Reject connection settings without echoing them, since they may include a password.
        if (SETTINGS.matcher(given.substring(at + 1)).find()
                || PASSWORD_SETTING.matcher(given).find()) {
            throw new IllegalArgumentException(
                    "the address has settings, which are not read; write it as"
                            + " redis://USER:PASSWORD@HOST:PORT/DATABASE");
        }
        String[] userInfo = given.substring(0, Math.max(0, at)).split(":", 2);
        String[] hostAndDatabase = given.substring(at + 1).split("/", 2);
        boolean hasPort = hostAndDatabase[0].matches(".*:[0-9]+");
        return new RedisAddress(
                Address.parse(url && !hasPort ? hostAndDatabase[0] + PORT : hostAndDatabase[0]),
                url && !scheme.group(1).isEmpty(),
                hostAndDatabase.length < 2 || hostAndDatabase[1].isEmpty()
                        ? 0
                        : database(hostAndDatabase[1]),
                userInfo.length < 2 ? "" : decoded(userInfo[0]),
                decoded(userInfo[userInfo.length - 1]));
    }

    /** Whether a valid address ends with a database, which may be 0. */
    public static boolean namesDatabase(String text) {
        return DATABASE_SETTING.matcher(text).find() || text.matches("(?s).*[^/]/[0-9]+");
    }

    private static int database(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException(
                    "not a database: '" + text + "'; write its number after the slash");
        }
        return Integer.parseInt(text);
    }

    /** Percent-decodes a text. A plus sign is literal, unlike in form encoding. */
    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the password has a % without two hex digits; write %25 for it", e);
        }
    }

    /** Whether a text starts like a Redis URL, and so may contain a password. */
    public static boolean isUrl(String text) {
        return SCHEME.matcher(text).lookingAt();
    }

    /** Returns the address of another server or database, with the same credentials. */
    public RedisAddress at(Address other, int otherDatabase) {
        return new RedisAddress(other, secure, otherDatabase, user, password);
    }

    public List<byte[]> authCommand() {
        return user.isEmpty()
                ? KeyCalls.words("AUTH", password)
                : KeyCalls.words("AUTH", user, password);
    }

    public RedisAddress withPassword(String other) {
        return new RedisAddress(server, secure, database, user, other);
    }

    @Override
    public String toString() {
        return database == 0 ? server.toString() : server + "/" + database;
    }
}
