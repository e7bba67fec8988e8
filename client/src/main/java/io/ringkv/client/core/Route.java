package io.ringkv.client.core;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

/** The destination of a request: the primary of its key, any node, any coordinator, any process, or one address. */
public record Route(Kind kind, @Nullable Address address) {
    enum Kind {
        PRIMARY,
        NODE,
        COORDINATOR,
        ANY_SERVER,
        ADDRESS
    }

    public static final Route PRIMARY = new Route(Kind.PRIMARY, null);
    public static final Route NODE = new Route(Kind.NODE, null);
    public static final Route COORDINATOR = new Route(Kind.COORDINATOR, null);
    public static final Route ANY_SERVER = new Route(Kind.ANY_SERVER, null);

    /** Returns the destination that the verb table gives for this request. */
    public static Route of(Request request) {
        return switch (request.verb().side()) {
            case EVERYONE -> ANY_SERVER;
            case COORDINATOR -> COORDINATOR;
            case STORAGE -> request.hasKey() ? PRIMARY : NODE;
        };
    }

    public static Route to(Address address) {
        return new Route(Kind.ADDRESS, address);
    }

    /** Returns the role of servers that would only redirect the request; null if any server will do. */
    Link.@Nullable Role roleThatCannotServe() {
        return switch (kind) {
            case NODE -> Link.Role.COORDINATOR;
            case COORDINATOR -> Link.Role.NODE;
            case PRIMARY, ADDRESS, ANY_SERVER -> null;
        };
    }
}
