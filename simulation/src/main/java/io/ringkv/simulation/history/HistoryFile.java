package io.ringkv.simulation.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamReadFeature;

import io.ringkv.runtime.text.TextLines;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A history as a file, with one operation in each line and in any order. {@link HistoryLine} defines the line. */
public final class HistoryFile {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private HistoryFile() {}

    public static void write(List<Operation> history, Path file) throws IOException {
        try (Writer writer = Files.newBufferedWriter(file);
                JsonGenerator json = JSON.createGenerator(writer)) {
            json.setRootValueSeparator(null);
            for (Operation operation : history) {
                HistoryLine.write(operation, json);
                json.writeRaw('\n');
            }
        }
    }

    public static List<Operation> read(Path file) throws IOException, BadHistoryException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString());
        }
    }

    /** @param name the name of the input in errors */
    static List<Operation> read(InputStream in, String name)
            throws IOException, BadHistoryException {
        List<Operation> history = new ArrayList<>();
        try (TextLines lines = new TextLines(in)) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                if (!line.isBlank()) {
                    history.add(HistoryLine.read(JSON, line, name + ":" + lines.number()));
                }
            }
        }
        if (history.isEmpty()) {
            throw new BadHistoryException(
                    name
                            + ": there is no operation in it; give a file of JSON lines, one operation each");
        }
        return history;
    }
}
