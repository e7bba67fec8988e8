package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.User;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.request.Permissions;
import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class VerbPermissionsTest {
    private static Catalog with(Catalog catalog, String name, String... rules)
            throws BadRuleException {
        return catalog.with(name, List.of(rules));
    }

    private static Reply refusal(Login login, Request.Builder request) {
        return VerbPermissions.refusal(login, request.build());
    }

    private static Request.Builder get(String key) {
        return Request.builder(Verb.GET).argument(key);
    }

    @Test
    void all_keys_with_a_prefix_need_a_pattern_that_covers_them() throws BadRuleException {
        Catalog catalog = with(
                Catalog.NONE, "app", "on", "~app:*", "~*:log", "~star\\*", "%R~read:*", "+@all");
        Login login = new Login(catalog);
        login.logInAs(catalog.find("app"));
        for (Verb verb : List.of(Verb.FOLLOW, Verb.SCAN, Verb.DELETE_ALL)) {
            for (String prefix : List.of("app:", "app:1", "read:")) {
                boolean isAllowed = verb != Verb.DELETE_ALL || prefix.startsWith("app:");
                assertThat(refusal(login, valuesOf(verb).argument(prefix)) == null)
                        .as(verb + " " + prefix)
                        .isEqualTo(isAllowed);
            }
            for (String prefix : List.of("", "ap", "other", "x:log", "star*")) {
                Reply refused = refusal(login, valuesOf(verb).argument(prefix));
                assertThat(refused.text())
                        .as(verb + " " + prefix)
                        .contains("no key pattern of user app", "every key of the prefix");
            }
            assertThat(refusal(login, valuesOf(verb))).isNotNull();
        }
        Request.Builder range = valuesOf(Verb.SCAN).option(Option.RANGE).argument("app:");
        assertThat(refusal(login, range.argument("b"))).isNotNull();
    }

    @Test
    void a_delete_in_all_databases_needs_access_to_all() throws BadRuleException {
        Login login = new Login(with(Catalog.NONE, User.DEFAULT, "db=0"));
        Request.Builder delete = Request.builder(Verb.DELETE_ALL);
        assertThat(refusal(login, delete)).isNull();
        assertThat(refusal(login, delete.option(Option.ALL_DATABASES))).isNotNull();
    }

    private static Request.Builder valuesOf(Verb verb) {
        Request.Builder request = Request.builder(verb);
        return verb == Verb.SCAN ? request.option(Option.VALUES) : request;
    }

    @Test
    void an_anonymous_connection_loses_access_once_a_login_is_required() throws BadRuleException {
        Login login = new Login(Catalog.NONE);
        assertThat(login.isUnrestricted()).isTrue();
        assertThat(login.updateCatalog(with(Catalog.NONE, User.DEFAULT, "off"))).isTrue();
        assertThat(refusal(login, get("a")).isError(ErrorCode.NOT_LOGGED_IN)).isTrue();
        assertThat(refusal(login, Request.builder(Verb.HELLO).argument("1"))).isNull();
    }

    @Test
    void a_disabled_user_stays_connected_and_a_deleted_user_does_not() throws BadRuleException {
        Catalog catalog = with(Catalog.NONE, "alice", "on", "nopass", "~a", "+get");
        Login login = new Login(catalog);
        login.logInAs(java.util.Objects.requireNonNull(catalog.find("alice")));
        assertThat(login.updateCatalog(with(catalog, "alice", "off"))).isTrue();
        assertThat(refusal(login, get("a"))).isNull();
        assertThat(refusal(login, get("b")).isError(ErrorCode.NOT_AUTHORIZED)).isTrue();
        assertThat(login.updateCatalog(catalog.without(List.of("alice")))).isFalse();
    }

    @Test
    void batches_and_scans_of_values_are_checked_against_their_keys() throws BadRuleException {
        Catalog catalog = with(Catalog.NONE, User.DEFAULT, "resetkeys", "~a", "-@admin");
        Login login = new Login(catalog);
        Request.Builder batch =
                Request.builder(Verb.BATCH).parts(List.of(get("a").build(), get("b").build()));
        assertThat(refusal(login, batch)).isNotNull();
        assertThat(refusal(login, Request.builder(Verb.SCAN))).isNull();
        assertThat(refusal(login, Request.builder(Verb.SCAN).option(Option.VALUES)))
                .isNotNull();
    }

    @Test
    void a_script_carries_the_permissions_of_its_user() throws BadRuleException {
        Login login = new Login(with(Catalog.NONE, User.DEFAULT, "resetkeys", "~a", "-@admin"));
        String permissions = Permissions.of(login).rules();
        assertThat(permissions).isEqualTo("~a &* +@all -@admin");
        assertThat(User.forScript(String.valueOf(permissions)).root().commandRules())
                .isEqualTo("+@all -@admin");
        assertThat(Permissions.of(new Login(Catalog.NONE))).isNull();
    }

    /** A mutating verb that is missing from the permission table would throw instead of being refused. */
    @Test
    void every_verb_has_a_permission_check() throws BadRuleException {
        Login login = new Login(with(Catalog.NONE, User.DEFAULT, "-@all"));
        for (Verb verb : Verb.values()) {
            Request.Builder request = Request.builder(verb);
            for (int i = 0; i < verb.shape().min(); i++) {
                request.argument("x");
            }
            if (verb.shape().valued()) {
                request.value(new byte[0]);
            }
            Reply refusal = VerbPermissions.refusal(login, request.build());
            boolean mustBeRefused = request.build().changes() && verb != Verb.BATCH;
            assertThat(refusal != null || !mustBeRefused).as(verb.name()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ~a:* +@read         ; get a:1             ; true
            ~a:* +@read         ; get b:1             ; false
            ~a:* +@read         ; mget a:1 b:1        ; false
            ~a:* +@read         ; set a:1 v           ; false
            ~a:* +@read         ; eval_ro s 1 a:1     ; false
            %R~a:* +@all        ; get a:1             ; true
            %R~a:* +@all        ; set a:1 v           ; false
            %R~a:* +@all        ; incr a:1            ; false
            %R~a:* +@all        ; exists a:1          ; true
            %W~a:* +@all        ; set a:1 get         ; true
            %W~a:* +@all        ; set a:1 v nx GET    ; false
            %W~a:* +@all        ; mset a:1 b a:2 c    ; true
            %W~a:* +@all        ; append a:1 v        ; true
            %W~a:* +@all        ; get a:1             ; false
            ~a:* +@all          ; eval s 1 a:1 b:1    ; true
            ~a:* +@all          ; eval s 2 a:1 b:1    ; false
            %R~a:* %W~b:* +@all ; copy a:1 b:1        ; true
            %R~a:* %W~b:* +@all ; copy b:1 a:1        ; false
            -@all               ; ping                ; true
            -@all               ; acl help            ; true
            -@all               ; get a:1             ; false
            ~* +get             ; getex a:1           ; false
            +config|get         ; config get x        ; true
            +config|get         ; config set x y      ; false
            +config -config|get ; config get x        ; false
            -config|get +config ; config get x        ; true
            +@all -@admin       ; slowlog len         ; false
            ~* +@read           ; select 0            ; true
            ~* +@read           ; select 1            ; false
            ~* +@connection     ; select 1            ; true
            +@all -@connection  ; select 1            ; false
            ~* +@read           ; info                ; false
            ~* +@read           ; role                ; false
            ~* +@read           ; cluster nodes       ; false
            ~* +@read           ; cluster countkeysinslot 1 ; false
            +@all -@dangerous   ; info                ; false
            +@all -@dangerous   ; role                ; false
            +@all -@dangerous   ; cluster nodes       ; true
            +@all -@admin       ; info                ; true
            +@all -@admin       ; role                ; false
            +@all -@admin       ; lastsave            ; false
            """)
    void a_call_needs_the_permission_for_its_command_and_its_keys(
            String rules, String command, boolean allowed) throws BadRuleException, RespException {
        Catalog catalog = with(Catalog.NONE, "app", rules.split(" "));
        Login login = new Login(catalog);
        login.logInAs(catalog.find("app"));
        Request call = Request.call(RedisCommands.TABLE.parse(MapKeyStore.words(command)));
        assertThat(VerbPermissions.refusal(login, call) == null).isEqualTo(allowed);
    }
}
