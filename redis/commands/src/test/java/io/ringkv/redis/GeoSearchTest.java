package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

class GeoSearchTest {
    private final MapServer server = new MapServer();

    private List<String> members(String search) {
        return server.call(search).elements().stream().map(RespValue::text).toList();
    }

    /** The search skips members by an estimate of their distance, which {@code GEODIST} does not use. */
    @ParameterizedTest
    @CsvSource({"13, 52, 0.00001", "13, 52, 1", "179.9, -40, 5", "0, 84, 1", "0, 0, 85"})
    void a_search_finds_exactly_the_members_within_its_radius(
            double longitude, double latitude, double spread) {
        Random random = new Random(1);
        server.run("GEOADD k", longitude, latitude, "center");
        List<String> within = new ArrayList<>(List.of("center"));
        double meters = spread * 60_000;
        for (int i = 0; i < 500; i++) {
            server.run(
                    "GEOADD k",
                    Math.IEEEremainder(longitude + random.nextDouble(-spread, spread), 360),
                    latitude + random.nextDouble(-spread, spread),
                    i);
            if (Double.parseDouble(server.run("GEODIST k center", i)) <= meters) {
                within.add(Integer.toString(i));
            }
        }
        String search = "GEOSEARCH k FROMMEMBER center BYRADIUS " + meters + " m ";

        for (String order : List.of("ASC", "DESC")) {
            List<String> all = members(search + order);
            assertThat(all).containsExactlyInAnyOrderElementsOf(within);
            assertThat(members(search + order + " COUNT 7")).isEqualTo(all.subList(0, 7));
        }
    }
}
