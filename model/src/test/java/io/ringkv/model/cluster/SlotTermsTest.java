package io.ringkv.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

import java.util.List;

class SlotTermsTest {
    @Test
    void terms_of_slots_come_back_sorted_by_term() {
        SlotTerms terms = new SlotTerms();
        terms.add(7, 3);
        terms.add(1, 2);
        terms.add(8, 3);
        List<SlotTerms.Entry> entries = SlotTerms.decode(terms.encode());
        assertThat(entries)
                .containsExactly(
                        new SlotTerms.Entry(2, SlotSet.parse("1")),
                        new SlotTerms.Entry(3, SlotSet.parse("7-8")));
    }
}
