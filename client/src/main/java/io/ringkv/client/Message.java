package io.ringkv.client;

import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.protocol.Push;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/** A message that was published to a channel. */
public final class Message {
    private final Push push;

    Message(Push push) {
        this.push = push;
    }

    /** Returns the name of the channel, decoded as UTF-8. */
    public String channel() {
        return new String(ChangeSubscriber.key(push), StandardCharsets.UTF_8);
    }

    /** Returns the pattern that matched the channel; empty if the channel was subscribed to by name. */
    public Optional<String> pattern() {
        return Optional.ofNullable(push.field("pattern"));
    }

    /** Returns a copy of the payload. */
    public byte[] bytes() {
        return Objects.requireNonNull(push.block()).clone();
    }

    /** Returns {@link #bytes} decoded as UTF-8. */
    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return channel() + " " + text();
    }
}
