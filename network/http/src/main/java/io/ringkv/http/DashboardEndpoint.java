package io.ringkv.http;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The console at {@code /}. Its files are read once. */
public final class DashboardEndpoint implements Endpoint {
    /** Allows no external resources, and no embedding in frames. */
    private static final String POLICY =
            "default-src 'self'; img-src data:; frame-ancestors 'none'";

    private static final String MODULES =
            "dashboard activity cluster commands health indexes keys page prompt ring servers totals value";

    private final Map<String, HttpReply> files = new LinkedHashMap<>();

    public DashboardEndpoint() {
        add("/", "index.html", "text/html; charset=utf-8");
        add("/dashboard.css", "dashboard.css", "text/css; charset=utf-8");
        for (String module : MODULES.split(" ", -1)) {
            add("/" + module + ".js", module + ".js", "text/javascript; charset=utf-8");
        }
    }

    private void add(String path, String file, String type) {
        try (InputStream in = requireNonNull(
                DashboardEndpoint.class.getResourceAsStream("dashboard/" + file), file)) {
            files.put(
                    path,
                    HttpReply.of(200, type, in.readAllBytes())
                            .with("Content-Security-Policy", POLICY));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean serves(String path) {
        return files.containsKey(path);
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        return CompletableFuture.completedStage(
                httpRequest.method().equals("GET")
                        ? requireNonNull(files.get(httpRequest.path()))
                        : HttpReply.methodNotAllowed());
    }
}
