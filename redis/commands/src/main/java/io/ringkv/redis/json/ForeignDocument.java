package io.ringkv.redis.json;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.wire.RespException;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Tells a migration tool what RingKV would make of the JSON text of another server. */
public final class ForeignDocument {
    public static final int DEPTH_MAX = JsonReader.DEPTH_MAX;
    public static final String TOO_DEEP = "a JSON document of more than " + DEPTH_MAX + " levels";

    private static final Comparator<JsonText> BY_TEXT =
            (a, b) -> Arrays.compare(a.bytes(), a.from(), a.to(), b.bytes(), b.from(), b.to());

    private JsonText stored;
    private String problem = "";
    private String rounding = "";

    public ForeignDocument(byte[] text) {
        stored = new JsonText(text);
        try {
            stored = JsonReader.normalize(text, new Cost(steps -> {}, bytes -> {}), this::onNumber);
        } catch (RespException e) {
            problem = e.error().equals(JsonReader.tooDeep().error())
                    ? TOO_DEEP
                    : e.error().replaceFirst("^ERR ", "").replaceFirst(" at line .*", "");
        }
    }

    private void onNumber(String given, String result) {
        if (rounding.isEmpty() && !significantDigits(given).equals(significantDigits(result))) {
            rounding = given + " becomes " + result;
        }
    }

    private static String significantDigits(String number) {
        StringBuilder digits = new StringBuilder();
        int length = 0;
        for (int i = 0; i < number.length() && "eE".indexOf(number.charAt(i)) < 0; i++) {
            char character = number.charAt(i);
            if (character > '0' || character == '0' && length > 0) {
                digits.append(character);
                length = character == '0' ? length : digits.length();
            }
        }
        return digits.substring(0, length);
    }

    /** Returns why RingKV cannot store the document; empty if it can. */
    public String problem() {
        return problem;
    }

    /** Describes the first number that loses digits; empty if none does. */
    public String rounding() {
        return problem.isEmpty() ? rounding : "";
    }

    /**
     * Returns a text that is the same for all documents of the same value. Servers differ in how they spell numbers and strings,
     * and in the order of the members after one has been deleted.
     */
    public byte[] comparable() {
        if (!problem.isEmpty()) {
            return stored.bytes();
        }
        ByteBuf out = Unpooled.buffer(stored.length());
        writeComparable(stored, out);
        return ByteBufUtil.getBytes(out);
    }

    private static void writeComparable(JsonText value, ByteBuf out) {
        switch (value.first()) {
            case '{' -> {
                List<JsonText> members = new ArrayList<>();
                value.forEachChild(members::add);
                members.sort(BY_TEXT);
                out.writeByte('{');
                for (JsonText member : members) {
                    out.writeBytes(member.name().copy());
                    writeComparable(member.value(), out);
                }
                out.writeByte('}');
            }
            case '[' -> {
                out.writeByte('[');
                value.forEachChild(element -> writeComparable(element, out));
                out.writeByte(']');
            }
            case '"', 't', 'f', 'n' -> out.writeBytes(value.copy());
            default -> {
                BigDecimal number =
                        new BigDecimal(new String(value.copy(), StandardCharsets.US_ASCII));
                out.writeBytes(
                        (number.stripTrailingZeros() + ",").getBytes(StandardCharsets.US_ASCII));
            }
        }
    }
}
