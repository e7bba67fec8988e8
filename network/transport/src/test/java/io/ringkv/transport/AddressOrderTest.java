package io.ringkv.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

class AddressOrderTest {
    private final AddressOrder order = new AddressOrder();
    private final List<InetAddress> three = Stream.of("127.0.0.1", "127.0.0.2", "127.0.0.3")
            .flatMap(host -> AddressOrder.lookUp(host).stream())
            .toList();

    private InetSocketAddress attempt() {
        InetSocketAddress first = order.of(three, 7).element();
        order.connecting(first);
        return first;
    }

    @Test
    void abandoned_attempts_reach_every_address_in_turn_and_one_that_works_stays_first() {
        List<InetAddress> tried = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            tried.add(attempt().getAddress());
        }
        assertThat(tried).isEqualTo(three);

        attempt();
        InetSocketAddress works = attempt();
        order.connected(works);

        assertThat(works.getAddress()).isEqualTo(three.get(1));
        assertThat(order.of(three, 7)).hasSize(3).startsWith(works);
    }
}
