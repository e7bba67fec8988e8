package io.ringkv.transport;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.BadRuleException;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.access.PasswordRule;
import io.ringkv.protocol.access.StoredPassword;
import io.ringkv.protocol.access.User;
import io.ringkv.protocol.access.Users;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Takes the requests that carry passwords, which go no further: {@code AUTH} is answered here, and {@code SET_USER}
 * goes on with what servers store instead. For the loop's own thread.
 */
final class SecretRequests {
    /** Hashed for users that do not exist, so that nobody learns their names from the time that it takes. */
    private static final StoredPassword DECOY =
            new StoredPassword(100_000, "0".repeat(32), "0".repeat(64));

    private final PasswordWorker worker;
    private final RightPasswords right = new RightPasswords();
    /** Who waits for the same attempt. After a restart many clients log in alike at once. */
    private final Map<String, List<Consumer<@Nullable StoredPassword>>> open = new HashMap<>();

    private final Map<String, Long> failures =
            new TreeMap<>(Map.of("password", 0L, "user", 0L, "busy", 0L));

    SecretRequests(PasswordWorker worker) {
        this.worker = worker;
    }

    /** Returns how many logins have failed since the start, by the reason. */
    Map<String, Long> failures() {
        return Map.copyOf(failures);
    }

    /**
     * Takes a request.
     *
     * @param login who uses the connection
     * @param address where the client is, without its port
     * @param then gets the answer as a refusal, or the request that goes on; perhaps at once
     */
    void take(Login login, Request request, String address, Consumer<Inbound> then) {
        if (request.verb() == Verb.AUTH) {
            int last = request.arguments().size() - 1;
            String name = last == 0 ? User.DEFAULT : request.argument(0);
            logIn(login, name, request.arguments().get(last), address, then);
        } else {
            setUser(login.users(), request, address, then);
        }
    }

    private static void answer(Consumer<Inbound> then, Reply reply) {
        then.accept(Refusal.of(reply, false));
    }

    // ---- AUTH

    private void logIn(
            Login login, String name, byte[] password, String address, Consumer<Inbound> then) {
        if (!login.users().areKnown()) {
            // Released clients repeat a login only if the server is busy.
            answer(
                    then,
                    Reply.error(ErrorCode.OVERLOADED, Login.USERS_UNKNOWN)
                            .with("retry-after", "1s"));
            return;
        }
        User user = whoMayLogIn(login, name);
        if (user != null && user.nopass()) {
            answer(then, admitted(login, user));
            return;
        }
        byte[] digest = PasswordRule.digestOf(password);
        String attempt = right.nameOf(name, digest);
        StoredPassword known = right.find(attempt);
        if (user != null && known != null && user.passwords().contains(known)) {
            answer(then, admitted(login, user));
            return;
        }
        List<StoredPassword> stored = user == null ? List.of(DECOY) : user.passwords();
        String reason = user == null ? "user" : "password";
        boolean waits = check(attempt, stored, digest, address, met -> {
            // The user may have changed meanwhile.
            User now = whoMayLogIn(login, name);
            answer(
                    then,
                    now != null && met != null && now.passwords().contains(met)
                            ? admitted(login, now)
                            : refused(reason));
        });
        if (!waits) {
            failures.merge("busy", 1L, Long::sum);
            answer(then, busy());
        }
    }

    private static @Nullable User whoMayLogIn(Login login, String name) {
        User user = login.users().find(name);
        return user != null && user.on() ? user : null;
    }

    private boolean check(
            String attempt,
            List<StoredPassword> stored,
            byte[] digest,
            String address,
            Consumer<@Nullable StoredPassword> then) {
        List<Consumer<@Nullable StoredPassword>> others = open.get(attempt);
        if (others != null) {
            others.add(then);
            return true;
        }
        boolean begun = worker.submit(address, () -> met(stored, digest), met -> {
            if (!met.isEmpty()) {
                right.add(attempt, met.get(0));
            }
            List<Consumer<@Nullable StoredPassword>> all = open.remove(attempt);
            if (all != null) {
                all.forEach(one -> one.accept(met.isEmpty() ? null : met.get(0)));
            }
        });
        if (begun) {
            open.put(attempt, new ArrayList<>(List.of(then)));
        }
        return begun;
    }

    /** Returns the stored password that this one is, if it is any. */
    private static List<StoredPassword> met(List<StoredPassword> stored, byte[] digest) {
        return stored.stream()
                .filter(one -> PasswordHash.matches(one, digest))
                .limit(1)
                .toList();
    }

    private static Reply admitted(Login login, User user) {
        login.as(user);
        return Reply.ok().with("user", user.name());
    }

    private Reply refused(String reason) {
        failures.merge(reason, 1L, Long::sum);
        return Reply.error(
                ErrorCode.NOT_LOGGED_IN,
                "no user who may log in has this name and password; the connection stays as it was");
    }

    private static Reply busy() {
        return Reply.error(
                        ErrorCode.OVERLOADED,
                        "too many passwords wait to be checked; nothing was done. Try again soon")
                .with("retry-after", "1s");
    }

    // ---- SET_USER

    private void setUser(Users users, Request request, String address, Consumer<Inbound> then) {
        String name = request.argument(0);
        List<String> rules = new ArrayList<>();
        for (int i = 1; i < request.arguments().size(); i++) {
            rules.add(request.argument(i));
        }
        try {
            List<String> others = PasswordRule.others(rules);
            Users unused = users.with(name, others);
            if (others.size() == rules.size()) {
                then.accept(request);
                return;
            }
        } catch (BadRuleException e) {
            answer(then, refused(e));
            return;
        }
        User before = users.find(name);
        List<StoredPassword> stored = before == null ? List.of() : before.passwords();
        if (!worker.submit(address, () -> withStored(name, rules, stored), then)) {
            answer(then, busy());
        }
    }

    private static Reply refused(BadRuleException wrong) {
        return Reply.error(
                ErrorCode.BAD_ARGUMENT, wrong.getMessage() + "; the user was not changed");
    }

    /** Returns the request with stored passwords in place of those that it has. */
    private static Inbound withStored(
            String name, List<String> rules, List<StoredPassword> stored) {
        // With one salt for all passwords of a user, one hash tells whether a password is among
        // them.
        String salt = stored.isEmpty() ? PasswordHash.newSalt() : stored.get(0).salt();
        Request.Builder next = Request.builder(Verb.SET_USER).argument(name);
        try {
            for (String rule : rules) {
                PasswordRule password = PasswordRule.of(rule);
                next.argument(
                        password == null ? rule : password.with(storedAs(password, stored, salt)));
            }
            return next.build();
        } catch (BadRuleException e) {
            return Refusal.of(refused(e), false);
        }
    }

    private static StoredPassword storedAs(
            PasswordRule password, List<StoredPassword> stored, String salt) {
        List<StoredPassword> met = met(stored, password.digest());
        return met.isEmpty() ? PasswordHash.of(password.digest(), salt) : met.get(0);
    }
}
