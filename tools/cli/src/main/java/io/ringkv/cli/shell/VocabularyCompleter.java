package io.ringkv.cli.shell;

import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

import java.util.List;

/** Offers the vocabulary's words to the line reader. */
final class VocabularyCompleter implements Completer {
    private final Vocabulary vocabulary;

    VocabularyCompleter(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        for (String word : vocabulary.complete(line.words().subList(0, line.wordIndex() + 1))) {
            // After an equals sign the value follows, so no space is appended.
            boolean isComplete = !word.endsWith("=");
            candidates.add(new Candidate(word, word, null, null, null, null, isComplete));
        }
    }
}
