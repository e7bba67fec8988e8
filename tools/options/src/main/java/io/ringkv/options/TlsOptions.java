package io.ringkv.options;

import io.ringkv.client.Tls;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The TLS options of every {@code kv} command. */
final class TlsOptions {
    private static final Tls SYSTEM = Tls.system();
    private static final String TLS = "--tls";
    private static final String CA = "--tls-ca";
    private static final String VARIABLE = "RINGKV_TLS";
    private static final String CA_VARIABLE = "RINGKV_TLS_CA";
    private static final String CERTIFICATE = "--tls-cert";
    private static final String CERTIFICATE_VARIABLE = "RINGKV_TLS_CERT";
    private static final String KEY = "--tls-key";
    private static final String KEY_VARIABLE = "RINGKV_TLS_KEY";

    @Option(
            names = TLS,
            scope = ScopeType.INHERIT,
            description = "Uses TLS with all servers (default: if $" + VARIABLE + " is true).")
    private boolean on;

    @Option(
            names = CA,
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Uses TLS, and trusts the CAs in this PEM file instead of the"
                    + " system's (default: $" + CA_VARIABLE + ").")
    private @Nullable Path caFile;

    @Option(
            names = CERTIFICATE,
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description =
                    "Uses TLS, and presents this client certificate (PEM), which servers may map to a user (default: $"
                            + CERTIFICATE_VARIABLE + ").")
    private @Nullable Path certificate;

    @Option(
            names = KEY,
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "The client certificate's key (PEM, PKCS #8, not encrypted; default: $"
                    + KEY_VARIABLE + ").")
    private @Nullable Path key;

    /** Returns these options as arguments for another command line. */
    List<String> toArguments() {
        List<String> all = new ArrayList<>();
        if (on) {
            all.add(TLS);
        }
        if (caFile != null) {
            all.add(CA + "=" + caFile);
        }
        if (certificate != null) {
            all.add(CERTIFICATE + "=" + certificate);
        }
        if (key != null) {
            all.add(KEY + "=" + key);
        }
        return all;
    }

    /** Returns null for connections without TLS. */
    @Nullable
    Tls read(Map<String, String> environment) {
        Tls tls = trusting(file(caFile, CA_VARIABLE, environment));
        Path certificateFile = file(certificate, CERTIFICATE_VARIABLE, environment);
        Path keyFile = file(key, KEY_VARIABLE, environment);
        if (certificateFile != null && keyFile != null) {
            return TlsFiles.read(
                    CERTIFICATE + "=" + certificateFile + " with " + KEY + "=" + keyFile,
                    () -> tls.with(certificateFile, keyFile));
        }
        if (certificateFile != null || keyFile != null) {
            throw CommandException.usage(
                    CERTIFICATE + " and " + KEY + " belong together; give both, or neither");
        }
        boolean wanted = on || tls != SYSTEM || isOn(environment.getOrDefault(VARIABLE, ""));
        return wanted ? tls : null;
    }

    private static Tls trusting(@Nullable Path caFile) {
        return caFile == null ? SYSTEM : TlsFiles.trusting(CA, caFile);
    }

    private static @Nullable Path file(
            @Nullable Path given, String variable, Map<String, String> environment) {
        String text = environment.getOrDefault(variable, "");
        return given != null || text.isEmpty() ? given : Path.of(text);
    }

    /** Rejects unknown values, because a user who sets the variable expects encryption. */
    private static boolean isOn(String text) {
        return switch (text) {
            case "true", "1" -> true;
            case "false", "0", "" -> false;
            default ->
                throw CommandException.usage(VARIABLE + "=" + text + " is neither true nor false");
        };
    }
}
