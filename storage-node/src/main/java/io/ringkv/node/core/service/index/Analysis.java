package io.ringkv.node.core.service.index;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.node.port.SearchPort;
import io.ringkv.search.document.Analyzer;
import io.ringkv.search.document.Document;
import io.ringkv.search.document.Source;
import io.ringkv.search.schema.Schema;

import java.util.function.Consumer;

/** Turns sources into documents outside the event loop. Terms can take fifty times the memory of their text, so large sources take turns. */
public final class Analysis {
    static final int LARGE_BYTES = 16 << 10;

    private final SearchPort port;
    private final Analyzer analyzer;

    Analysis(Schema schema, SearchPort port, MemoryBudget budget) {
        this.port = port;
        this.analyzer = new Analyzer(schema, port.stemmers(), documentBytesMax(budget));
    }

    static long documentBytesMax(MemoryBudget budget) {
        return budget.limitAlone(Purpose.INDEXES) / 2;
    }

    /** @param consumer must account for what it keeps of the document */
    public void analyze(Source source, Consumer<Document> consumer) {
        if (source.bytes() < LARGE_BYTES) {
            consumer.accept(analyzer.analyze(source));
        } else {
            port.runAlone(() -> consumer.accept(analyzer.analyze(source)));
        }
    }
}
