package io.ringkv.node.core.service.search;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.service.index.LocalIndex;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.command.IndexInfo;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.Words;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** {@code FT.INFO} and {@code FT.TAGVALS}. */
final class IndexReports {
    private IndexReports() {}

    static void info(long now, ClientCommand command, List<String> aliases) {
        command.gather(now, PartRequest.of(PartRequest.Kind.STATE, List.of()), (parts, at) -> {
            StatePart.State sum = parts.stream()
                    .map(StatePart.State::decode)
                    .reduce(StatePart.State::plus)
                    .orElseThrow();
            LocalIndex index = command.index();
            IndexInfo info = new IndexInfo(
                    index.definition().name(),
                    aliases,
                    index.schema(),
                    sum.census(),
                    sum.isBuilding(),
                    sum.progress(),
                    sum.diskBytes(),
                    sum.awaitsDiskSpace());
            command.reply(at, info::write);
        });
    }

    static void tags(long now, ClientCommand command) {
        command.gather(
                now,
                PartRequest.of(PartRequest.Kind.TAGS, command.arguments()),
                (parts, at) -> command.reply(at, out -> {
                    Set<String> tags = new TreeSet<>();
                    for (byte[] part : parts) {
                        ByteBuf in = Unpooled.wrappedBuffer(part);
                        List<String> ofPart =
                                WireFields.readList(in, () -> WireFields.readText(in));
                        command.budget().reserve((long) NamedValue.BYTES * ofPart.size());
                        tags.addAll(ofPart);
                    }
                    out.set(tags.size());
                    tags.forEach(out::bulk);
                }));
    }

    static Field tagField(Schema schema, List<byte[]> arguments) throws RespException {
        Field field = schema.field(new Words(arguments).nextText("FT.TAGVALS"));
        if (field == null || field.type() != FieldType.TAG) {
            throw new RespException(field == null ? "No such field" : "Not a tag field");
        }
        return field;
    }
}
