package io.ringkv.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.KubernetesNames;

import org.junit.jupiter.api.Test;

class AddressTest {

    @Test
    void aliases_of_one_host_are_the_same_address_and_other_ports_are_not() {
        Address here = Address.parse("127.0.0.1:5000");
        assertThat(Lookups.isSame(here, Address.parse("127.0.0.1:5000"))).isTrue();
        assertThat(Lookups.isSame(here, Address.parse("localhost:5000"))).isTrue();
        assertThat(Lookups.isSame(here, Address.parse("127.0.0.1:5001"))).isFalse();
        assertThat(Lookups.isSame(here, Address.parse("127.0.0.2:5000"))).isFalse();
        assertThat(Lookups.isSame(here, Address.parse("nowhere.invalid:5000"))).isFalse();
    }

    @Test
    void a_name_that_only_begins_like_a_loopback_address_is_not_one() {
        assertThat(Address.isLoopback("127.0.0.2")).isTrue();
        assertThat(Address.isLoopback("127.example.com")).isFalse();
        assertThat(Address.isLoopback("127.0.0.1.example.com")).isFalse();
    }

    @Test
    void a_pod_is_the_same_with_and_without_its_namespace() {
        Address pod = Address.parse("ringkv-0.ringkv:5100");

        assertThat(Lookups.isSame(pod, Address.parse("ringkv-0.ringkv.shop.svc:5100")))
                .isTrue();
        assertThat(Lookups.isSame(pod, Address.parse("ringkv-0.ringkv.shop.svc:5101")))
                .isFalse();
        assertThat(KubernetesNames.isSameHost("a.kv.shop.svc.cluster.local", "a.kv"))
                .isTrue();
        assertThat(KubernetesNames.isSameHost("a.kv.shop.svc", "a.kv.test.svc")).isFalse();
        assertThat(KubernetesNames.isSameHost("a.kv.example.com", "a.kv")).isFalse();
    }
}
