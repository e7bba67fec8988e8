package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.legacy.ImpliedRules;
import io.ringkv.redis.command.CommandPermissions;
import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/** A user of format 5 keeps exactly what version 0.5.0 allowed it. */
class ImpliedRulesTest {
    private static final List<String> COMMANDS = List.of(
            "info",
            "role",
            "lastsave",
            "cluster nodes",
            "cluster countkeysinslot 1",
            "select 0",
            "select 1",
            "select 2");

    private static Catalog catalog(String rules) throws BadRuleException {
        return Catalog.NONE.with("default", List.of(("reset on nopass " + rules).split(" ", -1)));
    }

    private static List<String> denied(Catalog catalog) throws RespException {
        List<String> denied = new ArrayList<>();
        for (String command : COMMANDS) {
            if (CommandPermissions.denial(
                            catalog.defaultUser(),
                            RedisCommands.TABLE.parse(MapKeyStore.words(command)),
                            0)
                    != null) {
                denied.add(command);
            }
        }
        return denied;
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ~* +@all                          ; ''
            ~* +@read                         ; lastsave
            +@all -@admin                     ; ''
            +@all -@dangerous -@connection    ; lastsave
            +@all -info -role -cluster        ; info,role,cluster nodes,cluster countkeysinslot 1
            +@fast -select                    ; select 0,select 1,select 2
            +@fast -@connection +select|1     ; select 0,select 2
            db=0 +lastsave (db=1 +get)        ; select 2
            db=0 +lastsave +select|0 +select|1 (db=1,2 +get) ; select 2
            db=1 +lastsave (~a +get) (~b +set) ; ''
            +lastsave -info (+@all -@dangerous) ; info
            +lastsave -info (+info)           ; ''
            """)
    void the_added_rules_deny_only_what_was_denied(String rules, String expected)
            throws BadRuleException, RespException {
        Catalog added = ImpliedRules.addTo(catalog(rules));
        Catalog stored = Catalog.decode(ImpliedRules.raised(catalog(rules)).encode());

        assertThat(String.join(",", denied(added))).isEqualTo(expected);
        assertThat(ImpliedRules.addTo(added)).isEqualTo(added);
        assertThat(stored.defaultUser().rules()).isEqualTo(added.defaultUser().rules());
    }

    @Test
    void a_raise_stores_a_new_version_only_if_it_adds_rules() throws BadRuleException {
        Catalog reader = catalog("+@read");

        assertThat(ImpliedRules.raised(reader).version()).isGreaterThan(reader.version());
        assertThat(ImpliedRules.raised(Catalog.NONE)).isEqualTo(Catalog.NONE);
    }

    @Test
    void a_user_of_format_6_gains_nothing_in_a_backup() throws BadRuleException, RespException {
        Catalog saved = Catalog.decode(
                ImpliedRules.markedExplicit(catalog("+@read")).forBackup().encode());

        assertThat(denied(ImpliedRules.addTo(saved))).contains("info", "select 1");
    }
}
