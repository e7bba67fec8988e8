package io.ringkv.node.core.execution.script;

import io.ringkv.model.library.Libraries;
import io.ringkv.model.library.Library;
import io.ringkv.model.library.LibraryChange;
import io.ringkv.node.core.cluster.coordinator.CatalogSync;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.command.ScriptSource;
import io.ringkv.redis.rdb.Payload;
import io.ringkv.redis.request.InvalidRequestException;
import io.ringkv.redis.request.ScriptAction;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Serves {@code LIBRARIES}, and looks up the functions of {@code FCALL}. A call then carries its library, so the primary
 * needs no copy. Requests run one at a time, so that a short one does not overtake a library that is being compiled.
 */
public final class Functions {
    private static final int WAITING_MAX = 64;

    private record Waiting(Request request, Consumer<Reply> respond) {}

    private final BackgroundCompiler compiler;
    private final Consumer<String> reset;
    /** The first one is running. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /** The sources of the libraries that were called since the last change, by name. */
    private final Map<String, ScriptSource> sources = new LinkedHashMap<>();

    private @Nullable Libraries librariesOfSources;
    private @Nullable CatalogSync store;

    /** @param reset takes the name of each library that was loaded or deleted, whose variables must go */
    Functions(BackgroundCompiler compiler, Consumer<String> reset) {
        this.reset = reset;
        this.compiler = compiler;
    }

    public void use(CatalogSync libraries) {
        store = libraries;
    }

    private CatalogSync store() {
        return Objects.requireNonNull(store);
    }

    /** Returns the request with the library of its function. */
    ScriptAction resolve(ScriptAction eval, String function) throws InvalidRequestException {
        ScriptCall call = eval.call();
        Libraries.Match match = store().libraries().find(function);
        if (match == null && !store().isCurrent()) {
            throw new InvalidRequestException(
                    ErrorCode.COMMAND_FAILED,
                    "TRYAGAIN this node lacks the function, but may not have the newest libraries yet;"
                            + " nothing was applied");
        }
        if (match == null) {
            return failing(eval, "ERR Function not found");
        }
        boolean readOnly = match.function().flags().contains("no-writes");
        if (!readOnly && eval.options().readOnly()) {
            return failing(
                    eval, "ERR Can not execute a script with write flag using *_ro command.");
        }
        ScriptAction resolved = eval.with(new ScriptCall(
                false,
                sourceOf(match.library()),
                call.keys(),
                call.arguments(),
                match.function().name()));
        return readOnly ? resolved.asReadOnly() : resolved;
    }

    @SuppressWarnings("ReferenceEquality") // Every change creates a new instance.
    private ScriptSource sourceOf(Library library) {
        if (librariesOfSources != store().libraries()) {
            librariesOfSources = store().libraries();
            sources.clear();
        }
        return sources.computeIfAbsent(library.name(), any -> new ScriptSource(library.source()));
    }

    /** Returns a script that replies with the error, so that the rest of a transaction still runs. */
    private static ScriptAction failing(ScriptAction eval, String error) {
        byte[] script = ("return {err='" + error + "'}").getBytes(StandardCharsets.US_ASCII);
        return eval.with(new ScriptCall(false, script, eval.call().keys(), List.of()));
    }

    public void request(Request request, Consumer<Reply> respond) {
        if (waiting.size() == WAITING_MAX) {
            respond.accept(
                    Reply.error(
                            ErrorCode.OVERLOADED,
                            "too many FUNCTION commands wait on this node; nothing was changed. Try again soon"));
            return;
        }
        waiting.add(new Waiting(request, respond));
        if (waiting.size() == 1) {
            start(request);
        }
    }

    private void finish(Reply reply) {
        Consumer<Reply> respond = waiting.element().respond;
        respond.accept(reply);
        waiting.remove();
        if (!waiting.isEmpty()) {
            start(waiting.element().request);
        }
    }

    private void start(Request request) {
        byte[] source = request.value();
        if (!request.changes()) {
            finish(Reply.ok().withBlock(store().libraries().encode()));
            return;
        }
        Runnable change;
        try {
            if (source != null && LibraryChange.is(request, "LOAD")) {
                Libraries.Policy policy = LibraryChange.policy(request);
                change = () -> load(List.of(source), policy);
            } else if (source != null
                    && LibraryChange.is(request, "RESTORE")
                    && source.length <= 2 * Libraries.BYTES_MAX
                    && Payload.isIntact(source)) {
                Libraries.Policy policy = LibraryChange.policy(request);
                List<byte[]> sourcesOfDump = Payload.libraries(source);
                change = () -> load(sourcesOfDump, policy);
            } else {
                LibraryChange.validate(request);
                change = () -> change(request, List.of());
            }
        } catch (IllegalArgumentException e) {
            change = () -> finish(LibraryChange.refusal(e));
        }
        change.run();
    }

    private void change(Request request, List<Library> loaded) {
        List<Library> before = store().libraries().all();
        store().change(request, reply -> {
            if (reply.isOk()) {
                Set<String> remaining = new TreeSet<>();
                store().libraries().all().forEach(library -> remaining.add(library.name()));
                before.stream()
                        .map(Library::name)
                        .filter(name -> !remaining.contains(name))
                        .forEach(reset);
                loaded.forEach(library -> reset.accept(library.name()));
            }
            finish(
                    reply.isOk() && loaded.size() == 1
                            ? reply.with("library", loaded.get(0).name())
                            : reply);
        });
    }

    private void load(List<byte[]> librarySources, Libraries.Policy policy) {
        compiler.compile(
                (scripts, budget) -> librarySources.stream()
                        .map(source -> scripts.library(source, budget))
                        .toList(),
                libraries -> restore(libraries, policy),
                // The text of a compilation error has its code already.
                error -> finish(
                        error.isError(ErrorCode.BAD_ARGUMENT)
                                ? Reply.error(ErrorCode.COMMAND_FAILED, error.text())
                                : error));
    }

    private void restore(List<Library> libraries, Libraries.Policy policy) {
        Request change;
        try {
            change = LibraryChange.restore(new Libraries(libraries).encode(), policy);
        } catch (IllegalArgumentException e) {
            finish(LibraryChange.refusal(e));
            return;
        }
        change(change, libraries);
    }
}
