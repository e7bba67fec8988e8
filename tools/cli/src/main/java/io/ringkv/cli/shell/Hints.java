package io.ringkv.cli.shell;

import org.jline.reader.LineReader;
import org.jline.reader.Widget;

import java.util.List;

/** Shows the arguments that may follow, in grey after the cursor, while the user types. */
final class Hints {
    /** The JLine widgets that edit the line, after which the hint is updated. */
    private static final List<String> EDITS = List.of(
            LineReader.SELF_INSERT,
            LineReader.BACKWARD_DELETE_CHAR,
            LineReader.DELETE_CHAR,
            LineReader.BACKWARD_KILL_WORD,
            LineReader.KILL_WHOLE_LINE,
            LineReader.KILL_LINE,
            LineReader.YANK,
            LineReader.EXPAND_OR_COMPLETE,
            LineReader.UP_LINE_OR_HISTORY,
            LineReader.DOWN_LINE_OR_HISTORY,
            LineReader.BEGIN_PASTE);

    private Hints() {}

    static void show(LineReader reader, Vocabulary vocabulary) {
        reader.setAutosuggestion(LineReader.SuggestionType.TAIL_TIP);
        for (String name : EDITS) {
            Widget original = reader.getWidgets().get(name);
            if (original != null) {
                reader.getWidgets().put(name, () -> {
                    boolean done = original.apply();
                    reader.setTailTip(vocabulary.hint(reader.getBuffer().toString()));
                    return done;
                });
            }
        }
        for (String end : List.of(LineReader.ACCEPT_LINE, LineReader.CALLBACK_INIT)) {
            Widget original = reader.getWidgets().get(end);
            reader.getWidgets().put(end, () -> {
                reader.setTailTip("");
                return original == null || original.apply();
            });
        }
    }
}
