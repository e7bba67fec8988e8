package io.ringkv.runtime.upgrade;

import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.process.ServerSecret;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Admits the servers of format 5 that run on this machine without {@code --secret-file}, and so present no secret. It does
 * so only while the cluster is known to have an older format. Any thread may use this class.
 */
public final class ServersWithoutSecret {
    private static final int UNKNOWN = 0;

    private final ServerSecret secret;
    private final AtomicInteger format = new AtomicInteger(UNKNOWN);

    public ServersWithoutSecret(ServerSecret secret) {
        this.secret = secret;
    }

    public void useFormat(int enabled) {
        format.accumulateAndGet(enabled, Math::max);
    }

    public boolean areAdmitted() {
        int known = format.get();
        return secret.isShared() && known != UNKNOWN && known < Formats.SAFE_DEFAULTS;
    }

    /** Returns the {@code HELLO} of such a server as if it had presented the secret. */
    public Request withSecret(Request hello) {
        return hello.toBuilder().option(Option.TOKEN, secret.text()).build();
    }
}
