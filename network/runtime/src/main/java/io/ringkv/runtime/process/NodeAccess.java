package io.ringkv.runtime.process;

import io.ringkv.protocol.view.Address;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * How a process that a node has started connects to the cluster, as a server. It has the cluster secret, so it goes to the
 * process' standard input. The process ends when that is closed, so that it does not outlive its node.
 *
 * @param node where the node listens
 */
public record NodeAccess(Address node, String cluster, String secret, boolean requiresTls) {
    public static NodeAccess of(ListenOptions.Listen listen, int port, String cluster) {
        ListenOptions.Tls tls = listen.tls();
        return new NodeAccess(
                new Address(
                        Address.isWildcard(listen.host()) ? Address.LOOPBACK : listen.host(), port),
                cluster,
                listen.secret(),
                tls != null && tls.required());
    }

    public void writeTo(DataOutputStream out) throws IOException {
        out.writeUTF(node.toString());
        out.writeUTF(cluster);
        out.writeUTF(secret);
        out.writeBoolean(requiresTls);
    }

    public static NodeAccess readFrom(DataInputStream in) throws IOException {
        return new NodeAccess(
                Address.parse(in.readUTF()), in.readUTF(), in.readUTF(), in.readBoolean());
    }

    @Override
    public String toString() {
        return "the access to " + node;
    }
}
