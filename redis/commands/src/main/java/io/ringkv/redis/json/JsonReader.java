package io.ringkv.redis.json;

import com.fasterxml.jackson.core.io.NumberInput;

import io.ringkv.model.legacy.HalfSurrogates;
import io.ringkv.redis.collection.ByteString;
import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.wire.RespException;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Validates a client's JSON text (RFC 8259), and brings it into the {@linkplain JsonText stored form}. Most text has that form already,
 * and is not even copied. Of two members with the same name, the later one counts.
 */
final class JsonReader {
    static final int DEPTH_MAX = 128;

    /** The approximate memory of a node with its content, and what an entry of a map adds. */
    static final int NODE_BYTES = 48;

    static final int MEMBER_BYTES = 96;

    private static final int END = -1;
    private static final int NUMBER_LENGTH_MAX = 1_000;
    private static final int BYTES_PER_STEP = 16;
    private static final int STEPS_PER_REWRITE = 3;
    private static final int DECODED_CHARACTERS_MAX = 4 << 10;

    private final byte[] text;
    private final Cost cost;
    private final BiConsumer<String, String> onNumber;
    private final JsonBuffer out;
    private int at;

    /** The result so far is {@link #out}, followed by the text from here to {@link #at}. */
    private int keptFrom;

    private int levels;

    /** The hashes of the names in all open objects. */
    private int[] names = {};

    private int nameCount;

    private JsonReader(byte[] text, Cost cost, BiConsumer<String, String> onNumber) {
        this.onNumber = onNumber;
        this.text = text;
        this.cost = cost;
        this.out = new JsonBuffer(cost);
    }

    /** The node is decoded only if a command looks into it. */
    static JsonNode parse(byte[] text, Cost cost) throws RespException {
        JsonReader reader = new JsonReader(text, cost, (given, stored) -> {});
        JsonText stored = reader.readAll();
        return StoredNodes.ofArgument(reader.levels, cost).node(stored);
    }

    /** @param onNumber is told each floating-point number, as it is given and as it is stored */
    static JsonText normalize(byte[] text, Cost cost, BiConsumer<String, String> onNumber)
            throws RespException {
        return new JsonReader(text, cost, onNumber).readAll();
    }

    /** Call this method for a client's text, but not for a stored document. */
    static void refuseHalfSurrogates(byte[] text) throws RespException {
        if (HalfSurrogates.areIn(text)) {
            throw invalid("half of a surrogate pair");
        }
    }

    private static void requireUtf8(byte[] text) throws RespException {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer bytes = ByteBuffer.wrap(text);
        CharBuffer characters = CharBuffer.allocate(Math.min(text.length, DECODED_CHARACTERS_MAX));
        CoderResult result;
        do {
            result = decoder.decode(bytes, characters.clear(), true);
        } while (result.isOverflow());
        if (result.isError()) {
            throw invalid("it is not UTF-8");
        }
    }

    private JsonText readAll() throws RespException {
        cost.addSteps(1 + text.length / BYTES_PER_STEP);
        requireUtf8(text);
        readValue(0);
        if (nextToken() != END) {
            throw invalidHere("trailing characters");
        }
        if (keptFrom == 0) {
            return new JsonText(text);
        }
        keepUpTo(at);
        return new JsonText(out.toArray());
    }

    /** @param depth the number of arrays and objects around the value */
    private void readValue(int depth) throws RespException {
        switch (nextToken()) {
            case '{' -> readObject(depth + 1);
            case '[' -> readArray(depth + 1);
            case '"' -> readString();
            case 't' -> readWord("true");
            case 'f' -> readWord("false");
            case 'n' -> readWord("null");
            default -> readNumber();
        }
    }

    private void readArray(int depth) throws RespException {
        for (boolean hasChild = open(depth, ']'); hasChild; hasChild = continues(']')) {
            readValue(depth);
        }
    }

    private void readObject(int depth) throws RespException {
        int start = resultLength();
        int firstName = nameCount;
        for (boolean hasChild = open(depth, '}'); hasChild; hasChild = continues('}')) {
            if (nextToken() != '"') {
                throw expected("a quoted name");
            }
            addName(readString());
            if (!skipToken(':')) {
                throw expected("':'");
            }
            readValue(depth);
        }
        if (hasEqualHashes(firstName)) {
            keepUpTo(at);
            appendDistinctMembers(out.takeFrom(start));
        }
        nameCount = firstName;
    }

    /** Returns false if the array or object is empty. */
    private boolean open(int depth, char closing) throws RespException {
        if (depth > DEPTH_MAX) {
            throw tooDeep();
        }
        levels = Math.max(levels, depth);
        at++;
        return !skipToken(closing);
    }

    /** Returns whether another child follows. */
    private boolean continues(char closing) throws RespException {
        boolean hasComma = skipToken(',');
        if (!hasComma && !skipToken(closing)) {
            throw expected("',' or '" + closing + "'");
        }
        return hasComma;
    }

    private void addName(JsonText name) {
        if (nameCount == names.length) {
            cost.addCopied(2L * Integer.BYTES * nameCount);
            names = Arrays.copyOf(names, Math.max(16, 2 * nameCount));
        }
        int hash = 0;
        for (int i = name.from(); i < name.to(); i++) {
            hash = hash * 131 + name.bytes()[i];
        }
        names[nameCount++] = hash;
    }

    private boolean hasEqualHashes(int firstName) {
        Arrays.sort(names, firstName, nameCount);
        for (int i = firstName + 1; i < nameCount; i++) {
            if (names[i] == names[i - 1]) {
                return true;
            }
        }
        return false;
    }

    private void appendDistinctMembers(JsonText object) {
        Map<ByteString, JsonText> members = new LinkedHashMap<>();
        cost.addScanned(object.length());
        object.forEachChild(member -> {
            byte[] name = member.name().copy();
            cost.addDecoded((long) MEMBER_BYTES + name.length);
            members.put(new ByteString(name), member);
        });
        char separator = '{';
        for (JsonText member : members.values()) {
            out.append(separator);
            out.append(member);
            separator = ',';
        }
        out.append('}');
    }

    /** Returns the string in its stored form. */
    private JsonText readString() throws RespException {
        int start = at++;
        boolean isStoredForm = true;
        for (at = JsonText.endOfPlainText(text, at);
                !skip('"');
                at = JsonText.endOfPlainText(text, at)) {
            if (!skip('\\')) {
                throw expected("'\"' or an escape");
            }
            isStoredForm &= readEscape();
        }
        if (isStoredForm) {
            return new JsonText(text, start, at);
        }
        cost.addDecoded(at - start);
        return replace(
                start,
                JsonStrings.quote(JsonStrings.unescape(
                        new String(text, start + 1, at - start - 2, StandardCharsets.UTF_8))));
    }

    /** Returns whether the escape is certain to be stored as it is. */
    private boolean readEscape() throws RespException {
        if (skip('u')) {
            for (int end = at + 4; at < end; at++) {
                if (!HexFormat.isHexDigit(peek())) {
                    throw expected("a hexadecimal digit");
                }
            }
            return false;
        }
        if (skip('/')) {
            return false;
        }
        if (!JsonStrings.isShortEscape(peek())) {
            throw expected("an escape");
        }
        at++;
        return true;
    }

    private void readWord(String word) throws RespException {
        for (int i = 0; i < word.length(); i++) {
            if (!skip(word.charAt(i))) {
                throw expected(word);
            }
        }
    }

    private void readNumber() throws RespException {
        int start = at;
        boolean isNegative = skip('-');
        boolean startsWithZero = skip('0');
        if (!startsWithZero) {
            readDigits(isNegative ? "a digit" : "a value");
        }
        int endOfInteger = at;
        if (skip('.')) {
            readDigits("a digit");
        }
        if (skip('e') || skip('E')) {
            at += peek() == '+' || peek() == '-' ? 1 : 0;
            readDigits("a digit");
        }
        boolean isInteger = at == endOfInteger;
        if (!isInteger || at - start >= StoredNodes.LONG_DIGITS || isNegative && startsWithZero) {
            replace(start, new JsonText(digitsOf(start, isInteger)));
        }
    }

    private void readDigits(String expectation) throws RespException {
        int start = at;
        while (peek() >= '0' && peek() <= '9') {
            at++;
        }
        if (at == start) {
            throw expected(expectation);
        }
    }

    /** As in Redis, an integer beyond 64 bits becomes a floating-point number. */
    private byte[] digitsOf(int start, boolean isInteger) throws RespException {
        if (at - start > NUMBER_LENGTH_MAX) {
            throw invalidHere("a number has more than " + NUMBER_LENGTH_MAX + " characters");
        }
        String number = new String(text, start, at - start, StandardCharsets.US_ASCII);
        BigInteger integer = isInteger ? new BigInteger(number) : null;
        if (integer != null && integer.bitLength() + (integer.signum() < 0 ? 1 : 0) <= Long.SIZE) {
            return integer.toString().getBytes(StandardCharsets.US_ASCII);
        }
        double value = NumberInput.parseDouble(number, true);
        if (Double.isInfinite(value)) {
            at = start;
            throw invalidHere("number out of range");
        }
        String digits = JsonWriter.digits(value);
        onNumber.accept(number, digits);
        return digits.getBytes(StandardCharsets.US_ASCII);
    }

    /** Drops white space, and returns the next character. */
    private int nextToken() {
        int start = at;
        while (peek() == ' ' || peek() == '\n' || peek() == '\t' || peek() == '\r') {
            at++;
        }
        if (at > start) {
            keepUpTo(start);
        }
        return peek();
    }

    private boolean skipToken(char wanted) {
        return nextToken() == wanted && skip(wanted);
    }

    private boolean skip(char wanted) {
        boolean isNext = peek() == wanted;
        at += isNext ? 1 : 0;
        return isNext;
    }

    private int peek() {
        return at < text.length ? text[at] & 0xff : END;
    }

    /** Replaces the token that has just been read, and returns its stored form. */
    private JsonText replace(int start, JsonText stored) throws RespException {
        cost.addSteps(STEPS_PER_REWRITE);
        if (!Arrays.equals(text, start, at, stored.bytes(), stored.from(), stored.to())) {
            keepUpTo(start);
            out.append(stored);
        }
        return stored;
    }

    /** Copies the text before this position to the result, and drops the rest of what has been read. */
    private void keepUpTo(int end) {
        if (keptFrom == 0) {
            out.reserve(text.length);
        }
        out.append(new JsonText(text, keptFrom, end));
        keptFrom = at;
    }

    private int resultLength() {
        return out.length() + at - keptFrom;
    }

    private RespException expected(String what) {
        return invalidHere(peek() == END ? "Unexpected end-of-input" : "expected " + what);
    }

    private RespException invalidHere(String why) {
        int line = 1;
        int column = 1;
        for (int i = 0; i < at; i++) {
            boolean startsCharacter = (text[i] & 0xc0) != 0x80;
            line += text[i] == '\n' ? 1 : 0;
            column = text[i] == '\n' ? 1 : column + (startsCharacter ? 1 : 0);
        }
        return invalid(why + " at line " + line + " column " + column);
    }

    private static RespException invalid(String why) {
        return new RespException("ERR invalid JSON: " + why);
    }

    static RespException tooDeep() {
        return new RespException("ERR a JSON document may have at most " + DEPTH_MAX
                + " levels; nothing was applied");
    }
}
