package io.ringkv.http;

import com.fasterxml.jackson.core.JsonGenerator;

import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

import java.io.IOException;

/** Writes the replies of the text protocol as JSON. */
final class ReplyJson {
    private ReplyJson() {}

    /** Returns the reply's fields, and its items as an array with the given name. */
    static HttpReply response(Reply reply, String items) {
        return JsonText.response(json -> {
            for (int i = 0; i < reply.fields().size(); i++) {
                if (!reply.fields().name(i).equals(items)) {
                    writeField(json, reply.fields().name(i), reply.fields().value(i));
                }
            }
            json.writeFieldName(items);
            writeItems(json, reply);
        });
    }

    static void writeItems(JsonGenerator json, Reply reply) throws IOException {
        json.writeStartArray();
        for (Item item : reply.items()) {
            writeItem(json, item);
        }
        json.writeEndArray();
    }

    /** Writes an item's words, such as a node's id and address, its fields, and its human-readable text. */
    private static void writeItem(JsonGenerator json, Item item) throws IOException {
        json.writeStartObject();
        json.writeStringField("kind", item.word(0));
        if (!item.word(1).isEmpty()) {
            json.writeStringField("id", item.word(1));
        }
        if (!item.word(2).isEmpty()) {
            json.writeStringField("address", item.word(2));
        }
        writeFields(json, item.fields());
        if (!item.line().text().isEmpty()) {
            json.writeStringField("text", item.line().text());
        }
        json.writeEndObject();
    }

    static void writeFields(JsonGenerator json, Fields fields) throws IOException {
        for (int i = 0; i < fields.size(); i++) {
            writeField(json, fields.name(i), fields.value(i));
        }
    }

    static void writeField(JsonGenerator json, String name, String value) throws IOException {
        if (value.matches("0|[1-9][0-9]{0,14}")) {
            json.writeNumberField(name, Long.parseLong(value));
        } else {
            json.writeStringField(name, value);
        }
    }
}
