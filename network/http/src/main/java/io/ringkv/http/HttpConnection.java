package io.ringkv.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.concurrent.ScheduledFuture;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.runtime.HttpCaller;
import io.ringkv.runtime.tls.CertifiedUser;
import io.ringkv.runtime.tls.TlsDetector;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * One HTTP connection, which handles one request at a time. The idle timeout and the request timeout are one minute
 * each.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    private static final int TIMEOUT_SECONDS = 60;

    /** Responses must not be cached, and no proxy may compress them, which would change their ETag. */
    private static final String CACHE = "no-store, no-transform";

    private final HttpPort port;
    private @Nullable ScheduledFuture<?> timeout;
    private @Nullable HttpRequest head;
    private RequestBody body;
    private boolean lacksTls;
    private String certifiedUser = "";
    private boolean isStreaming;
    /**
     * Whether the rest of a rejected body is being discarded. Closing instead would reset the client before it reads
     * the 413.
     */
    private boolean discardingBody;

    HttpConnection(HttpPort port) {
        this.port = port;
        this.body = port.newBody();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        restartTimeout(context);
        port.idle(context.channel());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        lacksTls |= event == TlsDetector.PLAIN_REFUSED;
        if (event instanceof CertifiedUser user) {
            certifiedUser = user.name();
        }
        context.fireUserEventTriggered(event);
    }

    private void restartTimeout(ChannelHandlerContext context) {
        cancelTimeout();
        timeout = context.executor()
                .schedule(() -> close(context), TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    private static void close(ChannelHandlerContext context) {
        var unused = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelTimeout();
        body.free();
        context.fireChannelInactive();
    }

    // ---- requests in

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (isStreaming) {
            // No request can be served after a streaming response.
            return;
        }
        if (discardingBody) {
            if (part instanceof LastHttpContent) {
                close(context);
            }
            return;
        }
        if (part instanceof HttpRequest request) {
            head = request;
            port.busy(context.channel());
            restartTimeout(context);
            if (request.decoderResult().isFailure()) {
                refuse(context, request, malformed(request.decoderResult().cause()));
                return;
            }
            boolean expectsContinue = HttpUtil.is100ContinueExpected(request);
            if (HttpUtil.getContentLength(request, 0L) > port.bodyBytesMax()) {
                refuseAsTooLong(context, request, !expectsContinue);
                return;
            }
            if (expectsContinue) {
                var unused = context.writeAndFlush(new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
            }
        }
        HttpRequest request = head;
        if (part instanceof HttpContent content && request != null) {
            if (content.decoderResult().isFailure()) {
                String problem = "the body's chunks are malformed; nothing was applied";
                refuse(context, request, HttpReply.text(400, problem));
                return;
            }
            body.add(content.content());
            if (part instanceof LastHttpContent) {
                reply(context, request, dispatch(context, request), HttpUtil.isKeepAlive(request));
            } else if (body.isTooLong()) {
                refuseAsTooLong(context, request, true);
            }
        }
    }

    private void refuseAsTooLong(
            ChannelHandlerContext context, HttpRequest request, boolean bodyFollows) {
        discardingBody = bodyFollows;
        refuse(context, request, RequestBody.tooLong(port.bodyBytesMax()));
    }

    /** Sends a response after which the connection is closed. */
    private void refuse(ChannelHandlerContext context, HttpRequest request, HttpReply refusal) {
        reply(context, request, completed(refusal), false);
    }

    private CompletionStage<HttpReply> dispatch(
            ChannelHandlerContext context, HttpRequest request) {
        HttpReply refusal = body.refusal();
        if (refusal != null) {
            return completed(refusal);
        }
        String host = request.headers().get(HttpHeaderNames.HOST);
        if (!port.hosts().allow(host)) {
            return completed(Problem.refused(
                    421,
                    ErrorCode.BAD_ARGUMENT.name(),
                    "this server does not accept that Host header; use its address, or start it with"
                            + " --http-names=NAME"));
        }
        // Some clients send an absolute URI.
        QueryStringDecoder uri = QueryStringDecoder.builder()
                .semicolonIsNormalChar(true)
                .build(request.uri().replaceFirst("^https?://[^/]*", ""));
        String path = uri.rawPath();
        if (lacksTls && !port.isProbePath(path)) {
            return completed(Problem.tlsRequired());
        }
        Endpoint endpoint = port.endpointOf(path);
        if (endpoint == null) {
            return completed(HttpReply.text(404, "there is nothing at this path"));
        }
        if (path.startsWith("/v1/") && isFromOtherSite(request)) {
            return completed(Problem.refused(
                    403,
                    ErrorCode.NOT_AUTHORIZED.name(),
                    "the pages of other sites may not use this API; nothing was applied"));
        }
        InetAddress from = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
        boolean isLocal = from.isLoopbackAddress() && port.hosts().cannotBeRebound(host);
        HttpCall call = new HttpCall(
                isHead(request) ? "GET" : request.method().name(),
                path,
                uri.parameters(),
                request.headers(),
                body.bytes(),
                new HttpCaller(from.getHostAddress(), isLocal, certifiedUser, null));
        try {
            return endpoint.handle(call);
        } catch (IllegalArgumentException invalid) {
            return completed(Problem.of(invalid));
        }
    }

    /** Another port of the same host is {@code same-site}. An address that the user has typed is {@code none}. */
    private static boolean isFromOtherSite(HttpRequest request) {
        return request.headers().get("Sec-Fetch-Site", "none").endsWith("-site");
    }

    private static boolean isHead(HttpRequest request) {
        return request.method().equals(HttpMethod.HEAD);
    }

    private static CompletionStage<HttpReply> completed(HttpReply reply) {
        return CompletableFuture.completedStage(reply);
    }

    private static HttpReply malformed(Throwable why) {
        return why instanceof TooLongFrameException
                ? HttpReply.text(431, "the request line or its headers are too long")
                : HttpReply.text(400, "this is not a valid HTTP request");
    }

    // ---- responses out

    /** Sends a response, and stops reading until it is written. */
    private void reply(
            ChannelHandlerContext context,
            HttpRequest request,
            CompletionStage<HttpReply> reply,
            boolean keepsAlive) {
        context.channel().config().setAutoRead(false);
        head = null;
        reply.whenCompleteAsync(
                (given, failure) -> write(
                        context,
                        failure == null ? given : failed(failure),
                        isHead(request),
                        keepsAlive),
                context.executor());
    }

    private static HttpReply failed(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        if (cause instanceof TimeoutException) {
            return HttpReply.text(503, "this process did not answer in time");
        }
        LOG.error("an HTTP request failed", cause);
        return HttpReply.text(500, "this request failed; the log of this process says why");
    }

    private void write(
            ChannelHandlerContext context, HttpReply reply, boolean isHead, boolean keepsAlive) {
        body.free();
        body = port.newBody();
        Consumer<Channel> streamer = reply.streamer();
        if (streamer != null) {
            writeStreaming(context, reply, streamer);
            if (isHead) {
                close(context);
            }
            return;
        }
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()),
                isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(reply.body()));
        setCommonHeaders(response, reply);
        if (reply.hasBody()) {
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, reply.body().length);
        }
        reply.headers().forEach((name, value) -> response.headers().set(name, value));
        HttpUtil.setKeepAlive(response, keepsAlive);
        ChannelFuture sent = context.writeAndFlush(response);
        sent.addListener((ChannelFutureListener) written -> {
            if (keepsAlive && written.isSuccess()) {
                restartTimeout(context);
                port.idle(context.channel());
                context.channel().config().setAutoRead(true);
            } else if (discardingBody && written.isSuccess()) {
                context.channel().config().setAutoRead(true);
            } else {
                close(context);
            }
        });
    }

    private static void setCommonHeaders(HttpResponse response, HttpReply reply) {
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, reply.type())
                .set(HttpHeaderNames.CACHE_CONTROL, CACHE)
                .set(HttpHeaderNames.DATE, Date.from(Instant.now()))
                .set("Cross-Origin-Resource-Policy", "same-origin")
                .set("X-Content-Type-Options", "nosniff");
    }

    /** Starts a streaming response. Reading continues only to detect a disconnect. */
    private void writeStreaming(
            ChannelHandlerContext context, HttpReply reply, Consumer<Channel> streamer) {
        cancelTimeout();
        isStreaming = true;
        HttpResponse response = new DefaultHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()));
        setCommonHeaders(response, reply);
        HttpUtil.setTransferEncodingChunked(response, true);
        HttpUtil.setKeepAlive(response, false);
        var unused = context.writeAndFlush(response);
        context.channel().config().setAutoRead(true);
        streamer.accept(context.channel());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException)) {
            LOG.warn("closing an HTTP connection: {}", cause.toString());
        }
        close(context);
    }
}
