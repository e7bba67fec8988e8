package io.ringkv.protocol.codec;

import static io.ringkv.protocol.ErrorCode.SYNTAX;
import static io.ringkv.protocol.ErrorCode.UNSUPPORTED;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;

/**
 * Recognises other protocols by the first bytes of a connection: TLS, HTTP, and telnet negotiation. Each gets a reply
 * that its user can read, and none of its bytes is treated as a request. The HTTP check keeps a web page from sending
 * commands to a node, because GET, PUT and DELETE are HTTP methods as well as verbs.
 */
final class ForeignProtocols {
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int TELNET_COMMAND = 0xFF;

    private static final String HTTP_TEXT =
            "This port speaks RingKV's own protocol, not HTTP. Use the kv command, or telnet.\n";
    private static final byte[] HTTP_REPLY =
            ascii("HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\n" + "Content-Length: "
                    + HTTP_TEXT.length() + "\r\nConnection: close\r\n\r\n" + HTTP_TEXT);
    private static final byte[] PONG_REPLY = ascii("+PONG\r\n");
    private static final byte[] HTTP_VERSION = ascii(" HTTP/1.");

    private ForeignProtocols() {}

    /**
     * Checks a line's first byte before the line is complete. Returns the refusal, or null if a request may start with
     * this byte.
     *
     * @param hasEarlierBytes whether the connection has received bytes before; TLS is detected only by the very first byte
     */
    static @Nullable Refusal firstByte(byte first, boolean hasEarlierBytes) {
        return switch (first & 0xFF) {
            case TELNET_COMMAND ->
                close(
                        SYNTAX,
                        "the line starts with byte 0xFF, a telnet negotiation. This port is plain"
                                + " text: use nc, or a telnet without negotiation; the connection closes");
            case TLS_HANDSHAKE ->
                hasEarlierBytes
                        ? null
                        : close(
                                UNSUPPORTED,
                                "this is a TLS handshake, and this port does not"
                                        + " have TLS enabled. Connect without it; the connection closes");
            default -> null;
        };
    }

    /** Checks the first non-empty line. Returns the refusal, or null if the line is to be read as a request. */
    static @Nullable Refusal firstLine(byte[] bytes, int from, int to) {
        int version = to - 1 - HTTP_VERSION.length;
        if (version >= from && startsWith(HTTP_VERSION, bytes, version) && isDigit(bytes[to - 1])) {
            return Refusal.raw(HTTP_REPLY, true);
        }
        // redis-benchmark tries this inline form first. A RingKV client sends PING with a tag, or
        // HELLO before it.
        boolean ping = to - from == 4
                && (bytes[from] | 0x20) == 'p'
                && (bytes[from + 1] | 0x20) == 'i'
                && (bytes[from + 2] | 0x20) == 'n'
                && (bytes[from + 3] | 0x20) == 'g';
        return ping ? Refusal.raw(PONG_REPLY, false) : null;
    }

    private static boolean startsWith(byte[] wanted, byte[] bytes, int at) {
        for (int i = 0; i < wanted.length; i++) {
            if (bytes[at + i] != wanted[i]) {
                return false;
            }
        }
        return true;
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }

    private static Refusal close(ErrorCode code, String text) {
        return Refusal.of(Reply.error(code, text), true);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
