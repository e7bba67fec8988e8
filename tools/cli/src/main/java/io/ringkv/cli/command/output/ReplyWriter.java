package io.ringkv.cli.command.output;

import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes replies in each output format. Values are written raw, or encoded for machine-readable formats. CSV has a
 * header before the first row, and again whenever the columns change.
 */
public final class ReplyWriter {
    private final PrintStream out;
    private final boolean toTerminal;
    private String csvHeader = "";

    /** @param toTerminal whether the output goes to a terminal, which would interpret control characters in a value */
    public ReplyWriter(PrintStream out, boolean toTerminal) {
        this.out = out;
        this.toTerminal = toTerminal;
    }

    public void write(Request request, Reply reply, OutputFormat format) {
        RespValue respReply = redisReply(request, reply);
        switch (format) {
            case table -> {
                if (respReply == null) {
                    table(reply);
                } else {
                    RedisOutput.lines(respReply).forEach(line -> out.print(line + "\n"));
                }
            }
            case json, jsonl -> out.print(Json.write(document(request, reply)) + "\n");
            case csv -> csv(document(request, reply));
            case raw -> {
                if (respReply == null) {
                    raw(reply);
                } else {
                    RedisOutput.writeRaw(respReply, out);
                }
            }
        }
        out.flush();
    }

    /** Returns the reply to a Redis command; null if the request is a verb. */
    private static @Nullable RespValue redisReply(Request request, Reply reply) {
        if (request.verb() != Verb.CALL) {
            return null;
        }
        byte[] resp = reply.block();
        return resp == null ? RespValue.NIL : RespValue.parse(resp);
    }

    /** Writes a reply as in the text protocol, except that a VALUE reply is only its bytes and a newline. */
    private void table(Reply reply) {
        reply.items().forEach(this::item);
        if (reply.status() != Status.VALUE) {
            out.print(reply.withItems(List.of()) + "\n");
        }
        byte[] block = reply.block();
        if (block != null) {
            value(block);
            out.print("\n");
        }
    }

    private void item(Item item) {
        byte[] block = item.block();
        if (block == null) {
            out.print(item + "\n");
            return;
        }
        String line = item.toString();
        out.print(line.substring(0, line.lastIndexOf('[')));
        value(block);
        out.print("\n");
    }

    /** Writes a value when no format was chosen: escaped on a terminal, raw otherwise. */
    public void value(byte[] block) {
        if (toTerminal) {
            out.print(TerminalEscaper.escape(block));
        } else {
            out.write(block, 0, block.length);
        }
    }

    private void raw(Reply reply) {
        for (Item item : reply.items()) {
            byte[] itemBlock = item.block();
            if (itemBlock == null) {
                out.print(String.join("\t", item.words()));
            } else {
                out.write(itemBlock, 0, itemBlock.length);
            }
            out.print("\n");
        }
        byte[] block = reply.block();
        if (block != null) {
            out.write(block, 0, block.length);
        } else if (reply.items().isEmpty()) {
            out.print(rawStatus(reply) + "\n");
        }
    }

    /** Returns the values of the fields, or the status word if there are none. */
    private static String rawStatus(Reply reply) {
        Fields fields = reply.fields();
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            cells.add(fields.value(i));
        }
        return cells.isEmpty() ? reply.line().words().get(0) : String.join("\t", cells);
    }

    private void csv(Map<String, Object> document) {
        String header = Csv.line(document.keySet());
        if (!header.equals(csvHeader)) {
            out.print(header + "\n");
            csvHeader = header;
        }
        List<String> cells = new ArrayList<>();
        for (Object cell : document.values()) {
            cells.add(
                    cell instanceof Map || cell instanceof List || Json.NULL.equals(cell)
                            ? Json.write(cell)
                            : cell + "");
        }
        String line = Csv.line(cells) + "\n";
        out.print(toTerminal ? TerminalEscaper.escape(line) : line);
    }

    private static Map<String, Object> document(Request request, Reply reply) {
        Map<String, Object> document = new LinkedHashMap<>();
        if (request.hasKey()) {
            document.put("key", Json.bytes(request.key()));
        }
        document.put("status", reply.line().words().get(0));
        RespValue respReply = redisReply(request, reply);
        if (respReply != null) {
            document.put("value", RedisOutput.document(respReply));
            return document;
        }
        add(document, reply.fields(), "value", reply.block());
        if (!reply.items().isEmpty()) {
            document.put(
                    "items", reply.items().stream().map(ReplyWriter::document).toList());
        }
        return document;
    }

    private static Map<String, Object> document(Item item) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("words", item.words());
        add(document, item.fields(), "block", item.block());
        if (!item.line().text().isEmpty()) {
            document.put("text", item.line().text());
        }
        return document;
    }

    private static void add(
            Map<String, Object> document,
            Fields fields,
            String blockName,
            byte @Nullable [] block) {
        if (block != null) {
            document.put(blockName, Json.bytes(block));
        }
        for (int i = 0; i < fields.size(); i++) {
            document.put(fields.name(i), fields.value(i));
        }
    }
}
