package io.ringkv.client.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostAndPortTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"host:5000", "http://host:5000", "http://host:5000/", "tcp://host:5000"})
    void a_url_scheme_is_ignored(String text) {
        assertThat(HostAndPort.parse(text)).isEqualTo(new HostAndPort("host", 5000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"::1", "2001:db8::5", "fe80::1%br-0"})
    void an_ipv6_address_needs_no_brackets(String host) {
        assertThat(HostAndPort.parse(host + ":5000")).isEqualTo(new HostAndPort(host, 5000));
    }

    @Test
    void an_ipv6_address_is_printed_with_brackets() {
        assertThat(HostAndPort.parse("http://[::1]:5000")).hasToString("[::1]:5000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host", "http://host", "http://host:5000/path", "host:http", ":5000"})
    void an_address_without_a_host_or_a_port_is_rejected(String text) {
        assertThatThrownBy(() -> HostAndPort.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("not an address: '");
    }
}
