package io.ringkv.runtime.process;

import io.ringkv.runtime.text.TextLines;
import io.ringkv.runtime.text.WhiteSpace;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the options of a {@code --config} file, a properties file, by their names without dashes. */
final class ConfigFile {
    /** A backslash that a properties file drops silently, as in a Windows path. */
    private static final Pattern LOST_BACKSLASH =
            Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*(\\\\(?!\\\\|[ :=#!]|u[0-9A-Fa-f]{4}|$).?)");

    private ConfigFile() {}

    /** @throws IllegalArgumentException if a line contains a backslash that the properties format would drop */
    static Map<String, String> read(Path file) throws IOException {
        List<String> lines = TextLines.of(file);
        for (int i = 0; i < lines.size(); i++) {
            String line = WhiteSpace.strip(lines.get(i));
            Matcher lost = LOST_BACKSLASH.matcher(line);
            if (!line.startsWith("#") && !line.startsWith("!") && lost.find()) {
                throw new IllegalArgumentException("line " + (i + 1) + " has " + lost.group(1)
                        + ", whose backslash would get lost; write it twice, or use / in a path: "
                        + line.replace('\\', '/'));
            }
        }
        Properties properties = new Properties();
        properties.load(new StringReader(String.join("\n", lines)));
        Map<String, String> options = new TreeMap<>();
        properties.forEach(
                (name, value) -> options.put(WhiteSpace.strip(name.toString()), value.toString()));
        return options;
    }
}
