package io.ringkv.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import io.ringkv.runtime.text.Utf8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Writes one JSON object. */
final class JsonText {
    private static final JsonFactory JSON = new JsonFactory();

    /** Writes the members of the object. */
    interface Members {
        void write(JsonGenerator json) throws IOException;
    }

    private JsonText() {}

    static HttpReply response(Members members) {
        return HttpReply.of(200, "application/json", bytes(members));
    }

    /** Writes bytes as text if they are UTF-8, else as {@code {"b64": ...}}, as {@code kv --output json} does. */
    static void writeBytes(JsonGenerator json, byte[] bytes) throws IOException {
        if (Utf8.isValid(bytes)) {
            json.writeString(new String(bytes, StandardCharsets.UTF_8));
        } else {
            json.writeStartObject();
            json.writeStringField("b64", Base64.getEncoder().encodeToString(bytes));
            json.writeEndObject();
        }
    }

    static byte[] bytes(Members members) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            json.writeStartObject();
            members.write(json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toByteArray();
    }
}
