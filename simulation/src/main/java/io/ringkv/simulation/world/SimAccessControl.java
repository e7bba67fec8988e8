package io.ringkv.simulation.world;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.User;
import io.ringkv.model.request.Hello;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.VerbPermissions;

import org.jspecify.annotations.Nullable;

/**
 * Authenticates and authorizes the requests of one simulated connection, as the transport does in a real server. Users
 * log in without passwords.
 */
final class SimAccessControl {
    private Login login;
    private boolean isServerConnection;

    SimAccessControl(Catalog catalog) {
        login = new Login(catalog);
    }

    boolean isServer() {
        return isServerConnection;
    }

    void updateCatalog(Catalog catalog) {
        if (!isServerConnection) {
            boolean unused = login.updateCatalog(catalog);
        }
    }

    /** Returns the reply if the request is handled or rejected here; null if it is passed on to the process. */
    @Nullable
    Reply intercept(Request request) {
        if (request.verb() == Verb.HELLO && Hello.of(request).isFromServer()) {
            isServerConnection = true;
            login = Login.ofServer();
        }
        if (request.verb() == Verb.AUTH && !isServerConnection) {
            User user = login.catalog().find(request.argument(0));
            if (user != null && user.on() && user.nopass()) {
                login.logInAs(user);
                return Reply.ok();
            }
        }
        return VerbPermissions.refusal(login, request);
    }
}
