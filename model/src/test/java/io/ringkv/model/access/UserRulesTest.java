package io.ringkv.model.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** The expected results are those of Redis 7.2, for the rules that Redis has. */
class UserRulesTest {
    @Test
    void rules_may_name_commands_of_redis_that_do_not_exist_here() throws BadRuleException {
        User user = UserRules.apply(
                User.named("a"), List.of("+@all", "-debug", "+xinfo", "-config|rewrite"));
        assertThat(user.root().commandRules()).isEqualTo("+@all -debug +xinfo -config|rewrite");
        assertThat(user.may(new AclCommand("config|get", List.of("admin", "slow"), false)))
                .isTrue();
    }

    private static final String STORED = "pbkdf2:1:" + "0".repeat(32) + ":" + "a".repeat(64);

    private static User apply(String rules) throws BadRuleException {
        return UserRules.apply(
                User.named("alice"), List.of(rules.replace("STORED", STORED).split(" ")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            on                            ; on resetchannels -@all
            on nopass                     ; on nopass resetchannels -@all
            nopass resetpass              ; off resetchannels -@all
            ~a ~b ~a                      ; off ~a ~b resetchannels -@all
            ~a allkeys                    ; off ~* resetchannels -@all
            ~a resetkeys ~b               ; off ~b resetchannels -@all
            %R~a %W~b %RW~c %r~d          ; off %R~a %W~b ~c %R~d resetchannels -@all
            &a                            ; off &a -@all
            allchannels                   ; off &* -@all
            +get                          ; off resetchannels -@all +get
            +GET +@read -get              ; off resetchannels -@all +@read -get
            +get -get +get                ; off resetchannels -@all +get
            +config|get -config           ; off resetchannels -@all -config
            +get +@all                    ; off resetchannels +@all
            allcommands -@dangerous       ; off resetchannels +@all -@dangerous
            allcommands nocommands        ; off resetchannels -@all
            on ~a &b +get reset           ; off resetchannels -@all
            (+get ~a) +set                ; off resetchannels -@all +set (~a resetchannels -@all +get)
            ( &a db=1 ) ()                ; off resetchannels -@all (&a db=1 -@all) (resetchannels -@all)
            +get (+set) clearselectors    ; off resetchannels -@all +get
            (+set) reset                  ; off resetchannels -@all
            #STORED !STORED               ; off resetchannels -@all
            """)
    void rules_apply_from_left_to_right(String rules, String result) throws BadRuleException {
        assertThat(apply(rules).rules()).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            foo           ; foo   ; Syntax error
            %X~a          ; %X~a  ; Syntax error
            %R            ; %R    ; Syntax error
            +foo          ; +foo  ; Unknown command or category name in ACL
            +@foo         ; +@foo ; Unknown command or category name in ACL
            -config|foo   ; -config|foo ; Unknown command or category name in ACL
            (+get ~a      ; (+get ; Unmatched parenthesis in acl selector
            (~a +foo)     ; (~a +foo) ; Unknown command or category name in ACL
            (on)          ; (on)  ; Syntax error
            ((+get))      ; ((+get)) ; Syntax error
            (+get >pw ~a) ; (+get >*** ; Syntax error
            (~a))         ; (~a)) ; A pattern in a selector cannot end with ')', so write '[)]'
            !STORED       ; !***  ; The password you are trying to remove from the user does not exist
            #pbkdf2:1:2:3 ; #***  ; This is not a valid stored password hash
            """)
    void an_invalid_rule_is_reported_without_its_password(
            String rules, String rule, String reason) {
        assertThatThrownBy(() -> apply(rules))
                .isInstanceOfSatisfying(BadRuleException.class, error -> {
                    assertThat(error.rule()).isEqualTo(rule);
                    assertThat(error.reason()).isEqualTo(reason);
                });
    }

    @Test
    void selectors_count_toward_the_length_of_the_rules() {
        assertThatThrownBy(() -> apply("(+get) ".repeat(500)))
                .hasMessageContaining("at most 4096 characters");
    }
}
