package io.ringkv.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.ringkv.transport.OutboundConnection;

/**
 * Moves a connection to the shard that another server asks for. The request is two bytes before everything else, TLS
 * included: a marker and the shard's index. It grants nothing; the handshake follows as on any connection.
 */
final class ShardSelector extends ChannelInboundHandlerAdapter {
    private final AcceptedConnection connection;
    private final Connections owner;
    private boolean hasMarker;

    ShardSelector(AcceptedConnection connection, Connections owner) {
        this.connection = connection;
        this.owner = owner;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!hasMarker
                && bytes.isReadable()
                && bytes.getByte(bytes.readerIndex()) == OutboundConnection.SHARD_MARKER) {
            hasMarker = true;
            bytes.skipBytes(1);
        }
        if (!bytes.isReadable()) {
            bytes.release();
            return;
        }
        context.pipeline().remove(this);
        if (hasMarker) {
            select(context.channel(), bytes.readUnsignedByte(), bytes);
        } else {
            context.fireChannelRead(bytes);
        }
    }

    private void select(Channel channel, int shard, ByteBuf rest) {
        ServerLoop target = owner.shards().loop(shard);
        if (target == null) {
            // The shard has not started yet, or has been retired. The other server tries again.
            rest.release();
            ChannelFuture unused = channel.close();
        } else if (target.isCurrentThread()) {
            passOn(channel, rest);
        } else {
            move(channel, target.connections(), rest);
        }
    }

    private void move(Channel channel, Connections target, ByteBuf rest) {
        channel.config().setAutoRead(false);
        channel.pipeline().toMap().values().forEach(channel.pipeline()::remove);
        owner.clientCounts().movedAway();
        connection.onChannelClosed();
        channel.deregister()
                .addListener(deregistered -> target.loop()
                        .register(channel)
                        .addListener(registered -> {
                            // Netty reports the end of the input only once, and may have done so
                            // while no handler was there.
                            if (channel instanceof DuplexChannel duplex
                                    && duplex.isInputShutdown()) {
                                rest.release();
                                ChannelFuture unused = channel.close();
                            } else if (registered.isSuccess()
                                    && target.accept(channel, ClientPort.of(PortKind.MAIN, null))
                                            != null) {
                                channel.config().setAutoRead(true);
                                channel.pipeline().fireChannelActive();
                                passOn(channel, rest);
                            } else {
                                // Either failure has closed the channel.
                                rest.release();
                            }
                        }));
    }

    private static void passOn(Channel channel, ByteBuf rest) {
        if (rest.isReadable()) {
            channel.pipeline().fireChannelRead(rest);
        } else {
            rest.release();
        }
    }
}
