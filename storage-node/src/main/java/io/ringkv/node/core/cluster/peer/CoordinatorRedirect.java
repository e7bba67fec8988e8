package io.ringkv.node.core.cluster.peer;

import io.ringkv.model.request.Hello;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/**
 * Redirects a node that mistakes this node for a coordinator. The address of any member is therefore enough to join a
 * cluster.
 */
public final class CoordinatorRedirect {
    /**
     * The {@code --to} value of a HELLO that is meant for a coordinator. The sender does not know coordinator ids at
     * that point.
     */
    public static final String ANY_COORDINATOR = "coordinator";

    private final NodeConfig config;
    private final Supplier<@Nullable Address> coordinator;

    /** @param coordinator returns a known coordinator, the leader if possible */
    public CoordinatorRedirect(NodeConfig config, Supplier<@Nullable Address> coordinator) {
        this.config = config;
        this.coordinator = coordinator;
    }

    boolean isForCoordinator(Hello hello) {
        return ANY_COORDINATOR.equals(hello.to()) && !ANY_COORDINATOR.equals(config.id());
    }

    Reply redirect() {
        Address to = coordinator.get();
        String message = "this is node " + config.node() + " and not a coordinator";
        return to == null
                ? Reply.error(ErrorCode.NOT_LEADER, message + "; it does not know one yet")
                : Reply.error(ErrorCode.NOT_LEADER, message + "; ask the one at this address")
                        .with("addr", to.toString());
    }
}
