package io.ringkv.redis.wire;

/** Never runs: depends on a later package and on another module, to show that the rules detect both. */
public interface Trespasser {

    void sees(io.ringkv.redis.session.Session later);

    void sees(io.ringkv.transport.ActorLoop above);
}
