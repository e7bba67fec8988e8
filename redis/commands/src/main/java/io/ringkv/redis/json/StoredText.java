package io.ringkv.redis.json;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * Finds members in a document without parsing it. That relies on the form in which {@link JsonWriter} has stored it: valid,
 * without spaces, and with one spelling of each name.
 */
final class StoredText {
    private StoredText() {}

    /** Returns the text of the value that a path selects; null if there is none, or if the path has more than names. */
    static byte @Nullable [] select(byte[] text, JsonPath path, Cost cost) throws RespException {
        cost.addVisit(text.length);
        int at = 0;
        for (JsonPath.Segment segment : path.segments()) {
            if (segment.isRecursive()
                    || segment.selectors().size() > 1
                    || !(segment.selectors().get(0) instanceof Selector.Name member)) {
                return null;
            }
            at = findMember(text, at, JsonWriter.text(JsonNode.of(member.name()), cost), cost);
            if (at < 0) {
                return null;
            }
        }
        return at == 0 ? text : Arrays.copyOfRange(text, at, endOfValue(text, at));
    }

    /** Returns where the value of a member starts; -1 if the value at {@code from} has no such member. */
    private static int findMember(byte[] text, int from, byte[] quotedName, Cost cost)
            throws RespException {
        int at = from;
        while (text[at] == (at == from ? '{' : ',') && text[at + 1] == '"') {
            int colon = endOfString(text, at + 1);
            if (Arrays.equals(text, at + 1, colon, quotedName, 0, quotedName.length)) {
                return colon + 1;
            }
            at = endOfValue(text, colon + 1);
            cost.addSteps(1);
        }
        return -1;
    }

    private static int endOfValue(byte[] text, int from) {
        int depth = 0;
        int at = from;
        while (depth > 0 || text[at] != ',' && text[at] != '}') {
            switch (text[at]) {
                case '"' -> at = endOfString(text, at) - 1;
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                default -> {}
            }
            at++;
        }
        return at;
    }

    private static int endOfString(byte[] text, int quote) {
        int at = quote + 1;
        while (text[at] != '"') {
            at += text[at] == '\\' ? 2 : 1;
        }
        return at + 1;
    }
}
