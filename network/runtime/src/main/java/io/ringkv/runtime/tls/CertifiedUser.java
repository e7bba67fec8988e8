package io.ringkv.runtime.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

import java.security.cert.X509Certificate;
import java.util.List;

import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * A pipeline event with the user name from a client's certificate, fired before the client's first request.
 *
 * @param name the certificate's CN; there may be no such user
 */
public record CertifiedUser(String name) {
    /** Reads the name once the handshake is complete. */
    static final class Finder extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            context.fireUserEventTriggered(event);
            if (event instanceof SslHandshakeCompletionEvent completion) {
                if (completion.isSuccess()) {
                    namesOf(context.pipeline().get(SslHandler.class))
                            .forEach(name ->
                                    context.fireUserEventTriggered(new CertifiedUser(name)));
                }
                context.pipeline().remove(this);
            }
        }

        /** Returns the name; an empty list if the client presented no certificate. */
        private static List<String> namesOf(SslHandler tls) {
            try {
                X509Certificate peerCertificate =
                        (X509Certificate) tls.engine().getSession().getPeerCertificates()[0];
                return new LdapName(peerCertificate.getSubjectX500Principal().getName())
                        .getRdns().stream()
                                .filter(part -> part.getType().equalsIgnoreCase("CN"))
                                .map(Rdn::getValue)
                                .map(String::valueOf)
                                .limit(1)
                                .toList();
            } catch (SSLPeerUnverifiedException | InvalidNameException e) {
                return List.of();
            }
        }
    }
}
