package io.ringkv.client.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

class ChangeSubscriberTest implements ChangeSubscriber.Listener {
    private final List<String> events = new ArrayList<>();

    @Test
    void theTimeInABlockedListenerIsNotSilenceOfTheNode() {
        FakeServers servers = new FakeServers();
        ClientSettings settings = ClientSettings.of("test", List.of(Address.parse("n1:7")));
        servers.serve(
                new ChangeSubscriber(
                        settings,
                        servers,
                        new SplittableRandom(1),
                        Request.of(Verb.FOLLOW),
                        null,
                        this),
                FakeServers.viewOf(5, "n1"));
        servers.advance(200);
        servers.answer(Reply.ok());

        servers.now += 60_000_000_000L;
        servers.advance(1_000);
        assertThat(events).containsExactly("subscribed");
        servers.advance(4_200);
        assertThat(events).containsExactly("subscribed", "failed");
    }

    @Override
    public void pushed(Push push) {
        events.add("pushed");
    }

    @Override
    public void subscribed(String node) {
        events.add("subscribed");
    }

    @Override
    public void failed(String why) {
        events.add("failed");
    }

    @Override
    public void refused(Reply refusal) {
        events.add("refused");
    }
}
