package io.ringkv.node.server;

import io.ringkv.http.ClusterEndpoint;
import io.ringkv.http.CommandsEndpoint;
import io.ringkv.http.FollowEndpoint;
import io.ringkv.http.HealthEndpoint;
import io.ringkv.http.HttpPort;
import io.ringkv.http.KeyEndpoint;
import io.ringkv.http.MembersEndpoint;
import io.ringkv.http.metrics.CertificateMetrics;
import io.ringkv.http.metrics.LoopMetrics;
import io.ringkv.http.metrics.RequestMetrics;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.MemberClient;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.tls.ServerTls;

import java.io.IOException;
import java.util.List;

/** The HTTP endpoints of a node. */
final class NodeHttp {
    private NodeHttp() {}

    static HttpPort open(
            NodeSettings settings,
            NodeMetrics metrics,
            ServerTls tls,
            ServerLoop loop,
            Readiness readiness)
            throws IOException {
        return HttpPort.open(
                settings.listen(),
                tls,
                loop.boundPort(),
                settings.limits().valueBytesMax(),
                loop.memory(),
                new HealthEndpoint(loop, Request.of(Verb.STATS), readiness::problem),
                List.of(
                        new LoopMetrics("node", loop),
                        new RequestMetrics(loop),
                        new CertificateMetrics(tls),
                        metrics),
                List.of(
                        new KeyEndpoint(loop, settings.limits().keyBytesMax()),
                        new FollowEndpoint(loop),
                        new CommandsEndpoint(loop, loop::runAs),
                        new ClusterEndpoint(loop),
                        new MembersEndpoint(
                                loop, new MemberClient(settings.listen().secret(), tls))));
    }
}
