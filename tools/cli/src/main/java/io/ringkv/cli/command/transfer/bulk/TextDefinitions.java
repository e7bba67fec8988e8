package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.transfer.content.Definitions;
import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.model.library.Library;
import io.ringkv.redis.rdb.IndexCommands;

/** Writes the function libraries and search indexes of an export as commands, or names them if its format has only keys. */
record TextDefinitions(
        FileFormat format, PageExporter exporter, EntryWriter writer, LeftOut leftOut) {
    void libraries() {
        for (Library library : exporter.definitions().libraries(unlisted())) {
            if (format == FileFormat.resp) {
                writer.command(KeyCalls.words("FUNCTION", "LOAD", "REPLACE", library.source()));
            } else {
                omit("the function library " + library.name());
            }
        }
    }

    void indexes() {
        if (format == FileFormat.resp) {
            exporter.definitions()
                    .indexes(leftOut)
                    .forEach(index -> IndexCommands.create(index).forEach(writer::command));
        } else {
            exporter.definitions()
                    .indexNames(unlisted())
                    .forEach(name -> omit(Definitions.describe(name)));
        }
    }

    /** An export of keys needs no permission to list what it could not hold anyway. */
    private LeftOut unlisted() {
        return format == FileFormat.resp ? leftOut : new LeftOut(message -> {}, true);
    }

    private void omit(String what) {
        leftOut.refused(what, "--format=" + format + " has only keys, unlike rdb and resp");
    }
}
