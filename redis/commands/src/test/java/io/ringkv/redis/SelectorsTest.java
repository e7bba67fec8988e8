package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Denial;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.User;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.RequestDecoder;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandPermissions;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The root permissions or one selector must allow a whole request. The last column is what is denied. */
class SelectorsTest {
    private static Catalog catalog(String rules) throws BadRuleException {
        return Catalog.NONE.with(User.DEFAULT, List.of(("reset on nopass " + rules).split(" ")));
    }

    private static String text(@Nullable Denial denial) {
        return denial == null ? "-" : denial.kind() + " " + denial.name();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ~a +get (~b +set)                   ; get a           ; -
            ~a +get (~b +set)                   ; set b v         ; -
            ~a +get (~b +set)                   ; get b           ; KEY b
            ~a +get (~b +set)                   ; set a v         ; KEY a
            ~a +get (~b +set)                   ; del a           ; COMMAND del
            ~* +@all -get (~a +get)             ; get a           ; -
            ~* +@all (-get)                     ; get a           ; -
            (~a +mget) (~b +mget)               ; mget a b        ; KEY b
            (~a +mget) (~b +mget)               ; mget b a        ; KEY a
            (%R~a +set) (%W~a +set)             ; set a v get     ; KEY a
            (%R~a %W~b +copy)                   ; copy a b        ; -
            &a (+publish &b)                    ; publish a m     ; CHANNEL a
            &a (+publish &b)                    ; publish b m     ; -
            (+subscribe &a) (+subscribe &b)     ; subscribe a b   ; CHANNEL b
            db=0 ~a +move (db=1 ~a +move)       ; move a 1        ; DATABASE 1
            db=0 (db=0,1 ~a +move)              ; move a 1        ; -
            ~* (db=1 ~* +get)                   ; get a           ; DATABASE 0
            ~a +sort (%R~* +get)                ; sort a by w*    ; KEY w*
            ~a +sort (%R~* +sort)               ; sort a get w*   ; -
            (+get)                              ; info            ; COMMAND info
            (+get)                              ; time            ; -
            (-time)                             ; time            ; -
            -time (+get)                        ; time            ; COMMAND time
            -info (+get)                        ; info            ; COMMAND info
            -info (+@all -@dangerous)           ; info            ; COMMAND info
            -info (+info)                       ; info            ; -
            -info (+@all)                       ; info            ; -
            (+get) -select                      ; select 1        ; COMMAND select
            -select (+@connection)              ; select 1        ; -
            +select|1 (+get)                    ; select 2        ; COMMAND select
            +select|1 (+select|2)               ; select 2        ; -
            db=0 (db=1 +get)                    ; select 1        ; COMMAND select
            db=0 (db=1 +select)                 ; select 1        ; -
            db=0 (db=1 +select)                 ; select 2        ; DATABASE 2
            """)
    void a_command_is_checked_alike_for_a_client_and_its_scripts(
            String rules, String command, String denied) throws BadRuleException, RespException {
        Catalog catalog = catalog(rules);
        User ofScript = User.forScript(new Login(catalog).scriptRules());
        for (User user : List.of(catalog.defaultUser(), ofScript)) {
            Args args = RedisCommands.TABLE.parse(MapKeyStore.words(command));
            assertThat(text(CommandPermissions.denial(user, args, 0))).isEqualTo(denied);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ~a +get (~b +set)                   ; PUT b v            ; -
            ~a +get (~b +set)                   ; PUT a v            ; KEY a
            ~a +get (~b +set)                   ; GET b              ; KEY b
            (~a +rename) (~b +rename)           ; RENAME a b         ; KEY b
            +scan (~a* +get)                    ; SCAN --values a    ; COMMAND get
            (~a* +scan +get)                    ; SCAN --values a    ; -
            (~a* +follow +get) (~b*)            ; FOLLOW b           ; KEY b
            (~a* +flushall) (~*)                ; DELETE_ALL b       ; KEY b
            -flushdb (~* +flushall)             ; DELETE_ALL         ; COMMAND flushdb
            -flushdb (~* +flushall +flushdb)    ; DELETE_ALL         ; -
            -info (+get)                        ; STATS              ; COMMAND info
            db=0 (db=1 ~a +get +select)         ; GET --db=1 a       ; -
            ~* +@read                           ; GET --db=1 a       ; COMMAND select
            ~app:* +backup                      ; BACKUP BEGIN       ; 'KEY '
            ~app:* +backup                      ; BACKUP READ 1      ; 'KEY '
            ~app:* +backup                      ; BACKUP --forwarded RUN ; 'KEY '
            %W~* +backup                        ; BACKUP begin       ; 'KEY '
            %R~* +backup                        ; BACKUP BEGIN       ; -
            +backup                             ; BACKUP STATUS      ; -
            ~a +backup +config|set              ; SET_CONFIG backup-destination /b ; 'KEY '
            ~* +backup +config|set              ; SET_CONFIG backup-destination /b ; -
            -select (~a +get)                   ; GET --db=1 a       ; COMMAND select
            db=0 +select (db=1 ~a +get -select) ; GET --db=1 a       ; DATABASE 1
            (db=0 +backup)                      ; BACKUP RUN         ; DATABASE 1
            """)
    void a_verb_is_checked_like_its_command(String rules, String line, String denied)
            throws BadRuleException {
        List<Denial> denials = new ArrayList<>();
        Reply refusal =
                VerbPermissions.refusal(new Login(catalog(rules)), request(line), denials::add);
        assertThat(text(refusal == null ? null : denials.get(0))).isEqualTo(denied);
    }

    private static Request request(String line) {
        return (Request) Objects.requireNonNull(
                new RequestDecoder(Limits.DEFAULT, bytes -> true, name -> false)
                        .next(Unpooled.copiedBuffer(line + "\n", StandardCharsets.UTF_8)));
    }
}
