package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Login;

import org.jspecify.annotations.Nullable;

import java.util.function.LongPredicate;

/** RingKV's own protocol of lines. */
public final class LineCodec implements ClientCodec {
    private final RequestDecoder decoder;
    private final Login login;

    /** The request that waits until the server knows its users. */
    private @Nullable Request delayed;

    /** Creates the codec of a connection between servers. */
    public LineCodec(Limits limits) {
        decoder = new RequestDecoder(limits);
        login = Login.ofServer();
    }

    /** @param mayHold as for {@link RequestDecoder} */
    public LineCodec(Login login, Limits limits, LongPredicate mayHold) {
        decoder = new RequestDecoder(limits, mayHold);
        this.login = login;
    }

    @Override
    public @Nullable Inbound next(ByteBuf in) {
        Inbound found = delayed == null ? decoder.next(in) : delayed;
        delayed = null;
        return login.isFree() || !(found instanceof Request request) ? found : judged(request);
    }

    @Override
    public boolean waits() {
        return delayed != null && login.waitsForUsers();
    }

    private @Nullable Inbound judged(Request request) {
        if (login.delays(request)) {
            delayed = request;
            return null;
        }
        Reply refusal = login.refusal(request);
        return refusal == null
                ? login.withRights(request)
                : Refusal.of(refusal.withTag(request.tag()), false);
    }

    @Override
    public void write(Reply reply, ByteBuf out) {
        ReplyEncoder.encode(reply, out);
    }

    @Override
    public @Nullable Refusal ended(ByteBuf in) {
        return decoder.ended(in);
    }

    @Override
    public long heldBytes() {
        return decoder.heldBytes() + (delayed == null ? 0 : delayed.valueBytes());
    }

    @Override
    public Refusal closeForWantOfRoom() {
        return decoder.closeForWantOfRoom();
    }

    @Override
    public void close() {
        decoder.close();
    }
}
