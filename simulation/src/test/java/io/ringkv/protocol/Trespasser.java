package io.ringkv.protocol;

/** A fixture with dependencies that its module must not have, to prove that the architecture test detects them. */
public interface Trespasser {

    void sees(io.ringkv.hashing.Trespasser hashing);

    void sees(io.netty.channel.Channel channel);

    void sees(io.netty.handler.codec.redis.RedisMessage message);

    void sees(org.luaj.vm2.LuaValue value);

    void sees(io.ringkv.node.core.replication.primary.PrimaryRole closed);

    void sees(io.ringkv.node.directory.DataDirectory closed);

    void sees(io.ringkv.coordinator.core.move.Moves closed);

    void sees(io.ringkv.cli.command.cluster.ClusterClient closed);

    void sees(io.ringkv.redis.types.StringCommands closed);

    void sees(io.ringkv.simulation.world.World closed);
}
