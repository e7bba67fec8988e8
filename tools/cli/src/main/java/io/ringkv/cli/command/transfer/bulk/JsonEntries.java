package io.ringkv.cli.command.transfer.bulk;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;

import io.ringkv.cli.command.transfer.content.FileErrors;
import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.PartBuilder;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.text.TextInput;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads entries from JSON objects with a key and either a value or commands, in sequence or in one array. */
final class JsonEntries implements EntryReader {
    /** The largest value in Base64. */
    private static final int STRING_CHARS_MAX = (Limits.VALUE_BYTES_CEILING / 3 + 1) * 4;

    /** A field and its value may both have the largest size. */
    private static final long PART_BYTES_MAX = 2L * Limits.VALUE_BYTES_CEILING + (1 << 20);

    private static final int PART_COMMANDS_MAX = 1_000;

    /** Matches the programming advice at the end of Jackson's messages, which is removed. */
    private static final String PARSER_ADVICE = ": enable `.*| \\(not recognized as one since.*";

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(STRING_CHARS_MAX)
                    .build())
            .build();

    private final CharsetEncoder utf8 = StandardCharsets.UTF_8.newEncoder();
    private final JsonParser in;
    private final EntryFields fields;
    private @Nullable CollectionPart part;

    JsonEntries(InputStream in, EntryFields fields) throws IOException {
        this.in = JSON.createParser(TextInput.skipBom(in));
        this.fields = fields;
    }

    @Override
    public @Nullable Request next() throws IOException {
        try {
            return read();
        } catch (IOException e) {
            throw new IOException("line " + in.currentLocation().getLineNr() + ": " + reason(e), e);
        }
    }

    @Override
    public @Nullable CollectionPart part() {
        return part;
    }

    private static String reason(IOException failure) {
        if (failure instanceof StreamConstraintsException limit) {
            return "the entry is too long or too deeply nested: "
                    + limit.getOriginalMessage().replaceFirst(", from `.*`", "");
        }
        return failure instanceof JsonProcessingException json
                ? "this is not JSON: " + json.getOriginalMessage().replaceFirst(PARSER_ADVICE, "")
                : String.valueOf(failure.getMessage());
    }

    private @Nullable Request read() throws IOException {
        JsonToken token = in.nextToken();
        while (token == JsonToken.START_ARRAY || token == JsonToken.END_ARRAY) {
            token = in.nextToken();
        }
        if (token == null) {
            return null;
        }
        if (token != JsonToken.START_OBJECT) {
            throw new IOException("a document such as {\"key\":\"a\",\"value\":\"b\"} is missing");
        }
        byte[] key = null;
        byte[] value = null;
        List<List<byte[]>> commands = null;
        // The meaning of these fields depends on whether the document has commands.
        Map<String, String> partFields = new LinkedHashMap<>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = in.currentName();
            in.nextToken();
            switch (name) {
                case EntryWriter.KEY -> key = readUniqueField(name, key);
                case EntryWriter.VALUE -> value = readUniqueField(name, value);
                case EntryWriter.COMMANDS -> commands = readCommands(commands);
                case EntryWriter.TYPE, EntryWriter.PART, EntryWriter.MORE ->
                    partFields.put(name, readText());
                default -> fields.add(name, readText());
            }
        }
        part = null;
        if (key != null && value == null && commands != null) {
            part = fields.part(key, partFields, commands);
            return PartRequests.write(part);
        }
        if (value != null && commands != null) {
            throw new IOException(
                    "a document has both \"value\" and \"" + EntryWriter.COMMANDS + "\"");
        }
        for (Map.Entry<String, String> field : partFields.entrySet()) {
            fields.add(field.getKey(), field.getValue());
        }
        if (key == null || value == null) {
            throw new IOException("a document has no \"key\" or no \"value\"");
        }
        return fields.put(key, value);
    }

    private String readText() throws IOException {
        String text = in.currentToken() == JsonToken.VALUE_NULL ? "" : in.getText();
        in.skipChildren();
        return text;
    }

    private List<List<byte[]>> readCommands(@Nullable List<List<byte[]>> earlier)
            throws IOException {
        List<List<byte[]>> commands = new ArrayList<>();
        long bytes = 0;
        boolean isArray = earlier == null && in.isExpectedStartArrayToken();
        while (isArray && in.nextToken() == JsonToken.START_ARRAY) {
            List<byte[]> words = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                byte[] word = readUniqueField(EntryWriter.COMMANDS, null);
                words.add(word);
                bytes += PartBuilder.WORD_BYTES + word.length;
                if (bytes > PART_BYTES_MAX) {
                    throw FileErrors.tooLong();
                }
            }
            commands.add(words);
            if (commands.size() > PART_COMMANDS_MAX) {
                throw new IOException("a document has more than " + PART_COMMANDS_MAX
                        + " commands; divide it into parts");
            }
        }
        if (!isArray || in.currentToken() != JsonToken.END_ARRAY) {
            throw new IOException("\"" + EntryWriter.COMMANDS
                    + "\" must be one array of arrays, such as [[\"SADD\",\"a\"]]");
        }
        return commands;
    }

    private byte[] readUniqueField(String name, byte @Nullable [] earlier) throws IOException {
        if (earlier != null) {
            throw new IOException("a document has \"" + name + "\" twice");
        }
        if (in.currentToken() == JsonToken.VALUE_NULL) {
            throw new IOException("\"" + name + "\" is null; write a string, or remove the entry");
        }
        return in.currentToken() == JsonToken.VALUE_STRING
                ? encode(CharBuffer.wrap(
                        in.getTextCharacters(), in.getTextOffset(), in.getTextLength()))
                : readNonString();
    }

    /** Reads a non-string value: decodes {@code {"b64": ...}}, and returns any other value as JSON text. */
    private byte[] readNonString() throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator copy = JSON.createGenerator(text)) {
            if (in.isExpectedStartObjectToken()) {
                copy.writeStartObject();
                if (EntryWriter.BASE64.equals(in.nextFieldName())) {
                    copy.writeFieldName(EntryWriter.BASE64);
                    String encoded = in.nextTextValue();
                    if (encoded != null) {
                        if (in.nextToken() == JsonToken.END_OBJECT) {
                            return EntryFields.fromBase64(
                                    encoded.getBytes(StandardCharsets.ISO_8859_1));
                        }
                        copy.writeString(encoded);
                    }
                }
            }
            copyRest(copy, text.getBuffer());
        }
        return encode(CharBuffer.wrap(text.getBuffer()));
    }

    private void copyRest(JsonGenerator copy, CharSequence written) throws IOException {
        do {
            if (in.currentToken().isNumeric()) {
                // Parsing a number would round it, or drop its trailing zeros.
                copy.writeNumber(in.getText());
            } else {
                copy.copyCurrentEvent(in);
            }
            if (written.length() > Limits.VALUE_BYTES_CEILING) {
                throw FileErrors.tooLong();
            }
        } while (!copy.getOutputContext().inRoot() && in.nextToken() != null);
    }

    private byte[] encode(CharBuffer text) throws IOException {
        try {
            ByteBuffer encoded = utf8.encode(text);
            byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            return bytes;
        } catch (CharacterCodingException e) {
            throw new IOException(
                    "a string has half of a surrogate pair (\\ud800 to \\udfff), which UTF-8 cannot"
                            + " store; write bytes as {\"b64\":\"...\"}",
                    e);
        }
    }
}
