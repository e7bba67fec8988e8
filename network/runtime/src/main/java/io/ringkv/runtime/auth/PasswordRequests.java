package io.ringkv.runtime.auth;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.PasswordRule;
import io.ringkv.model.access.StoredPassword;
import io.ringkv.model.access.User;
import io.ringkv.model.actor.ClusterSecret;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Handles the requests that carry passwords, so that no password is passed on: {@code AUTH} gets its reply here, and
 * {@code SET_USER} continues with password hashes instead. For the event loop thread only.
 */
public final class PasswordRequests {
    /** Checked for users that do not exist, so that timing does not reveal which user names exist. */
    private static final StoredPassword DECOY =
            new StoredPassword(100_000, "0".repeat(32), "0".repeat(64));

    /** Logins that wait for the check of an earlier one with the same credentials. */
    private static final int JOINED_MAX = 20_000;

    /**
     * The sender of a request.
     *
     * @param address without the port
     * @param mayHaveLeft whether it has closed its output
     * @param callback receives the reply, wrapped in a {@code Refusal}, or the request to pass on; it may be called before
     *     {@link #handle} returns
     */
    public record Client(String address, BooleanSupplier mayHaveLeft, Consumer<Inbound> callback) {
        private void respond(Reply reply) {
            callback.accept(Refusal.of(reply, false));
        }
    }

    private record Waiter(Client client, Consumer<@Nullable StoredPassword> onChecked) {}

    private final PasswordWorker worker;
    private final ClusterSecret secret;
    private final VerifiedPasswordCache verified = new VerifiedPasswordCache();
    /**
     * The logins that wait for each pending password check. After a restart, many clients log in with the same
     * credentials at once.
     */
    private final Map<String, List<Waiter>> pendingChecks = new HashMap<>();

    private final Map<String, Long> failures =
            new TreeMap<>(Map.of("password", 0L, "user", 0L, "busy", 0L));

    private int joined;

    public PasswordRequests(PasswordWorker worker, ClusterSecret secret) {
        this.secret = secret;
        this.worker = worker;
    }

    /** Returns the number of failed logins since startup, by reason. */
    public Map<String, Long> failures() {
        return Map.copyOf(failures);
    }

    /** Handles the request of a client that has no connection of its own. */
    public void handle(Login login, Request request, String address, Consumer<Inbound> callback) {
        handle(login, request, new Client(address, () -> false, callback));
    }

    public void handle(Login login, Request request, Client client) {
        if (request.verb() == Verb.AUTH) {
            if (request.has(Option.REMOTE)) {
                login.treatAsRemote();
            }
            int last = request.arguments().size() - 1;
            String name = last == 0 ? User.DEFAULT : request.argument(0);
            logIn(login, name, request.arguments().get(last), client);
        } else {
            setUser(login.catalog(), request, client);
        }
    }

    // ---- AUTH

    private void logIn(Login login, String name, byte[] password, Client client) {
        if (!login.catalog().isKnown()) {
            // Released clients retry a login only if the server reports that it is busy.
            client.respond(Reply.error(ErrorCode.OVERLOADED, Login.USERS_UNKNOWN)
                    .with("retry-after", "1s"));
            return;
        }
        User user = enabledUser(login, name);
        if (user != null && user.nopass()) {
            boolean isAdmitted = !login.needsPassword()
                    || secret.admits(new String(password, StandardCharsets.UTF_8));
            client.respond(isAdmitted ? loggedIn(login, user) : refused(login, "password"));
            return;
        }
        byte[] digest = PasswordRule.digestOf(password);
        String attempt = verified.keyOf(name, digest);
        StoredPassword known = verified.find(attempt);
        if (user != null && known != null && user.passwords().contains(known)) {
            client.respond(loggedIn(login, user));
            return;
        }
        List<StoredPassword> stored = user == null ? List.of(DECOY) : user.passwords();
        String reason = user == null ? "user" : "password";
        Waiter waiter = new Waiter(client, matching -> {
            // The user may have changed meanwhile.
            User currentUser = enabledUser(login, name);
            client.respond(
                    currentUser != null
                                    && matching != null
                                    && currentUser.passwords().contains(matching)
                            ? loggedIn(login, currentUser)
                            : refused(login, reason));
        });
        if (!check(attempt, stored, digest, waiter)) {
            refuseAsBusy(client);
        }
    }

    private static @Nullable User enabledUser(Login login, String name) {
        User user = login.catalog().find(name);
        return user != null && user.on() ? user : null;
    }

    private boolean check(
            String attempt, List<StoredPassword> stored, byte[] digest, Waiter waiter) {
        List<Waiter> others = pendingChecks.get(attempt);
        if (others != null) {
            if (joined == JOINED_MAX) {
                return false;
            }
            joined++;
            others.add(waiter);
            return true;
        }
        List<Waiter> all = new ArrayList<>(List.of(waiter));
        boolean submitted = worker.submit(
                waiter.client.address,
                () -> matching(stored, digest),
                matching -> {
                    matching.forEach(password -> verified.add(attempt, password));
                    takeWaiters(attempt)
                            .forEach(one -> one.onChecked.accept(
                                    matching.isEmpty() ? null : matching.get(0)));
                },
                () -> all.stream().allMatch(one -> one.client.mayHaveLeft.getAsBoolean()),
                () -> takeWaiters(attempt).forEach(one -> refuseAsBusy(one.client)));
        if (submitted) {
            pendingChecks.put(attempt, all);
        }
        return submitted;
    }

    private List<Waiter> takeWaiters(String attempt) {
        List<Waiter> all = Objects.requireNonNull(pendingChecks.remove(attempt));
        joined -= all.size() - 1;
        return all;
    }

    private void refuseAsBusy(Client client) {
        failures.merge("busy", 1L, Long::sum);
        client.respond(busy());
    }

    /** Returns the stored password that matches the digest, or an empty list. */
    private static List<StoredPassword> matching(List<StoredPassword> stored, byte[] digest) {
        return stored.stream()
                .filter(one -> PasswordHash.matches(one, digest))
                .limit(1)
                .toList();
    }

    private static Reply loggedIn(Login login, User user) {
        login.logInAs(user);
        return Reply.ok().with("user", user.name());
    }

    private Reply refused(Login login, String reason) {
        failures.merge(reason, 1L, Long::sum);
        return Reply.error(
                ErrorCode.NOT_LOGGED_IN,
                login.loginError(
                        "wrong user name or password, or the user is disabled; the connection's login is unchanged"));
    }

    private static Reply busy() {
        return Reply.error(
                        ErrorCode.OVERLOADED,
                        "too many password checks are pending; nothing was done. Try again soon")
                .with("retry-after", "1s");
    }

    // ---- SET_USER

    private void setUser(Catalog catalog, Request request, Client client) {
        String name = request.argument(0);
        List<String> rules = new ArrayList<>();
        for (int i = 1; i < request.arguments().size(); i++) {
            rules.add(request.argument(i));
        }
        try {
            List<String> others = PasswordRule.withoutPasswordRules(rules);
            Catalog unused = catalog.with(name, others);
            if (others.size() == rules.size()) {
                client.callback.accept(request);
                return;
            }
        } catch (BadRuleException e) {
            client.respond(refused(e));
            return;
        }
        User before = catalog.find(name);
        List<StoredPassword> stored = before == null ? List.of() : before.passwords();
        Runnable refuse = () -> client.respond(busy());
        if (!worker.submit(
                client.address,
                () -> withHashes(name, rules, stored),
                client.callback,
                client.mayHaveLeft,
                refuse)) {
            refuse.run();
        }
    }

    private static Reply refused(BadRuleException error) {
        return Reply.error(
                ErrorCode.BAD_ARGUMENT, error.getMessage() + "; the user was not changed");
    }

    /** Returns the request with password hashes in place of its passwords. */
    private static Inbound withHashes(
            String name, List<String> rules, List<StoredPassword> stored) {
        // With one salt for all passwords of a user, one hash shows whether a password is among
        // them.
        String salt = stored.isEmpty() ? PasswordHash.newSalt() : stored.get(0).salt();
        Request.Builder next = Request.builder(Verb.SET_USER).argument(name);
        try {
            PasswordRule.hashed(rules, digest -> storedAs(digest, stored, salt))
                    .forEach(next::argument);
            return next.build();
        } catch (BadRuleException e) {
            return Refusal.of(refused(e), false);
        }
    }

    private static StoredPassword storedAs(
            byte[] digest, List<StoredPassword> stored, String salt) {
        List<StoredPassword> matching = matching(stored, digest);
        return matching.isEmpty() ? PasswordHash.of(digest, salt) : matching.get(0);
    }
}
