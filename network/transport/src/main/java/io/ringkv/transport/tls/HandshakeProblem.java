package io.ringkv.transport.tls;

import org.jspecify.annotations.Nullable;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;

/** Explains why a TLS handshake failed, and what to do, which the JDK's messages do not. */
public final class HandshakeProblem {
    /** Part of the message about a server whose certificate has expired. */
    public static final String EXPIRED = "its certificate has expired";

    private HandshakeProblem() {}

    /** Returns a text that continues the sentence "it cannot be reached, ...". */
    public static String why(@Nullable Throwable failure, String host) {
        return why(failure, host, "--tls-ca, or Tls.trusting in Java");
    }

    /** @param caOption the option with which the user specifies a trusted CA */
    public static String why(@Nullable Throwable failure, String host, String caOption) {
        String last = "";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                return EXPIRED + "; renew it";
            }
            if (cause instanceof CertificateNotYetValidException) {
                return "its certificate is not valid yet; compare the clocks";
            }
            if (cause instanceof CertPathBuilderException) {
                return "its certificate is not signed by a trusted CA; specify the CA with "
                        + caOption;
            }
            last = String.valueOf(cause.getMessage());
            String knownProblem = knownProblem(last.toLowerCase(Locale.ROOT), host);
            if (!knownProblem.isEmpty()) {
                return knownProblem;
            }
        }
        return "TLS failed: " + last;
    }

    /**
     * Whether two servers failed to authenticate each other. Their certificates have the same name and do not expire,
     * so the only possible reason is a different cluster secret, or none.
     */
    public static boolean isSecretMismatch(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (cause instanceof CertificateException
                    || message.contains("certificate_unknown")
                    || message.contains("unrecognized_name")) {
                return true;
            }
        }
        return false;
    }

    private static String knownProblem(String message, String host) {
        if (message.startsWith("no subject alternative")
                || message.startsWith("no name matching")) {
            return "its certificate does not name " + host + "; connect by a name that it has, or"
                    + " give it one for the host of --advertise";
        }
        if (message.contains("not an ssl/tls record")
                || message.contains("unrecognized ssl message")) {
            return "it does not speak TLS; start it with --tls-cert, or connect without TLS";
        }
        if (message.contains("unrecognized_name")) {
            return "it has no certificate for clients; start it with --tls-cert, or connect without"
                    + " TLS";
        }
        // Newer JDKs also name the alert that they send themselves, but without the word "alert".
        if (message.matches("(?s).*alert.*(certificate_unknown|bad_certificate|unknown_ca).*")) {
            return "it refuses this client's certificate, which must be signed by a CA in its"
                    + " --tls-client-ca";
        }
        return message.contains("closed")
                ? "it closed the connection during the TLS handshake"
                : "";
    }
}
