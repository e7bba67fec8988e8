package io.ringkv.client.command.redis;

import io.ringkv.client.core.HostAndPort;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a Redis is, and who asks it. The text form has no password.
 *
 * @param secure whether it speaks TLS
 * @param user empty for the default one
 * @param password empty for none
 */
record RedisAddress(
        HostAndPort server, boolean secure, int database, String user, String password) {
    /** With TLS, there is an {@code s} more. */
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
    static RedisAddress parse(String text) {
        Matcher scheme = SCHEME.matcher(text);
        boolean url = scheme.lookingAt();
        String given = url ? text.substring(scheme.end()) : text;
        given = DATABASE_SETTING.matcher(given).replaceFirst("/$1");
        int at = given.lastIndexOf('@');
        // Settings may have a password, of which no message may repeat a part.
        if (SETTINGS.matcher(given.substring(at + 1)).find()
                || PASSWORD_SETTING.matcher(given).find()) {
            throw new IllegalArgumentException(
                    "the address has settings, which are not read; write it as"
                            + " redis://USER:PASSWORD@HOST:PORT/DATABASE");
        }
        String[] who = given.substring(0, Math.max(0, at)).split(":", 2);
        String[] place = given.substring(at + 1).split("/", 2);
        boolean hasPort = place[0].matches(".*:[0-9]+");
        return new RedisAddress(
                HostAndPort.parse(url && !hasPort ? place[0] + PORT : place[0]),
                url && !scheme.group(1).isEmpty(),
                place.length < 2 || place[1].isEmpty() ? 0 : database(place[1]),
                who.length < 2 ? "" : decoded(who[0]),
                decoded(who[who.length - 1]));
    }

    private static int database(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException(
                    "not a database: '" + text + "'; write its number after the slash");
        }
        return Integer.parseInt(text);
    }

    /** A plus sign stands for itself, unlike in a form. */
    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the password has a % without two hex digits; write %25 for it", e);
        }
    }

    /** Whether a text begins like an address, which may have a password. */
    static boolean isUrl(String text) {
        return SCHEME.matcher(text).lookingAt();
    }

    RedisAddress withPassword(String other) {
        return new RedisAddress(server, secure, database, user, other);
    }

    @Override
    public String toString() {
        return database == 0 ? server.toString() : server + "/" + database;
    }
}
