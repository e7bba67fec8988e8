package io.ringkv.redis.json;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.Locale;
import java.util.Map;

/** The option {@code FORMAT} of the commands that return values. */
enum ReplyFormat {
    /** JSON text. */
    TEXT,
    /** Null, booleans and numbers in the types of RESP3, and other values as JSON text. */
    EXPAND1,
    /** Everything in the types of RESP3. */
    EXPAND;

    /** @param nameOfText what the command calls {@link #TEXT}, in lower case */
    static ReplyFormat of(Args args, int i, String nameOfText) throws RespException {
        if (args.is(i, nameOfText, 0)) {
            return TEXT;
        }
        if (args.is(i, "expand1", 0)) {
            return EXPAND1;
        }
        if (args.is(i, "expand", 0)) {
            return EXPAND;
        }
        throw new RespException("ERR FORMAT must be " + nameOfText.toUpperCase(Locale.ROOT)
                + ", EXPAND1 or EXPAND");
    }

    static void requireResp3(RespWriter out) throws RespException {
        if (!out.isResp3()) {
            throw new RespException("ERR this FORMAT needs RESP3; send HELLO 3 first");
        }
    }

    void write(JsonNode value, JsonWriter.Layout layout, Cost cost, RespWriter out)
            throws RespException {
        JsonNode.Kind kind = value.kind();
        boolean isScalar =
                value.isNumber() || kind == JsonNode.Kind.NULL || kind == JsonNode.Kind.BOOLEAN;
        if (this == TEXT || this == EXPAND1 && !isScalar) {
            out.bulk(JsonWriter.text(value, layout, cost));
            return;
        }
        cost.addSteps(1);
        switch (kind) {
            case BOOLEAN -> out.bool(value.bool());
            case ARRAY -> {
                out.array(value.elements().size());
                for (JsonNode element : value.elements()) {
                    write(element, layout, cost, out);
                }
            }
            case OBJECT -> {
                out.map(value.members().size());
                for (Map.Entry<String, JsonNode> member : value.members().entrySet()) {
                    out.bulk(member.getKey());
                    write(member.getValue(), layout, cost, out);
                }
            }
            default -> DocumentCommands.writeNested(value, cost, out);
        }
    }
}
