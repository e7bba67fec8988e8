package io.ringkv.node.core.execution.script;

import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.request.forward.FrameSender;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.command.ScriptSource;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.InvalidRequestException;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.script.KeyAnalysis;
import io.ringkv.script.Script;
import io.ringkv.script.ScriptException;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The script cache for EVALSHA: script sources by SHA1 digest. A node broadcasts each new script to the other nodes,
 * and sends all its scripts to a node that connects. Scripts are kept only in memory; once no node has a script,
 * clients must send it again. Scripts of EVAL are evicted before those of SCRIPT LOAD, whose clients may not do that.
 */
public final class ScriptTable implements Peers.Listener {
    private static final String PEER_SUBCOMMAND = "KEEP";

    /** Marks a script of SCRIPT LOAD between nodes. */
    private static final String LOADED = "LOADED";

    /** Between nodes, resets the variables of a library. */
    private static final String RESET = "RESET";

    private static final int ENTRY_BYTES = 256;

    private final Peers peers;
    private final FrameSender frames;
    private final DurableView views;
    private final Scripts scripts;
    private final LibraryStates libraries;
    private final BackgroundCompiler compiler;
    private final Functions functions;
    private final PinnedScripts pinned;
    /** The sources by digest, oldest first. */
    private final Map<String, ScriptSource> sources = new LinkedHashMap<>();

    /** The same sources, to recognize one without computing its digest. */
    private final Map<ScriptSource, ScriptSource> cached = new LinkedHashMap<>();

    /** The digests of the scripts that only EVAL has sent, oldest first. */
    private final Set<String> evaluated = new LinkedHashSet<>();

    private final Reservation memory;
    private final long bytesMax;

    public ScriptTable(
            ClusterLinks cluster,
            Scripts scripts,
            LibraryStates libraries,
            NodePorts ports,
            NodeBounds bounds) {
        this.views = cluster.views();
        this.frames = cluster.frames();
        this.peers = cluster.peers();
        this.libraries = libraries;
        this.memory = ports.memory().reservation(Purpose.SCRIPTS);
        this.bytesMax = bounds.scriptSourceBytes();
        this.scripts = scripts;
        this.compiler = new BackgroundCompiler(ports, bounds);
        this.functions = new Functions(compiler, this::resetEverywhere);
        this.pinned = new PinnedScripts(ports.memory().reservation(Purpose.SCRIPTS), bytesMax);
    }

    public int count() {
        return sources.size();
    }

    public PinnedScripts pinned() {
        return pinned;
    }

    public Functions functions() {
        return functions;
    }

    /**
     * Returns the action with script digests and function names replaced by their sources, where the digests are known.
     * A batch has each of its sources only once.
     */
    public Action withSources(long connection, Action action) throws InvalidRequestException {
        if (!(action instanceof BatchAction batch)) {
            return action instanceof ScriptAction script
                    ? withSource(connection, script, Collections.emptyMap())
                    : action;
        }
        List<Action> parts = new ArrayList<>();
        Map<String, ScriptSource> earlier = new LinkedHashMap<>();
        for (Action part : batch.parts()) {
            if (part instanceof ScriptAction script) {
                ScriptAction eval = withSource(connection, script, earlier);
                parts.add(markRepetition(eval, earlier));
            } else {
                parts.add(part);
            }
        }
        return batch.with(parts);
    }

    private static ScriptAction markRepetition(
            ScriptAction eval, Map<String, ScriptSource> earlier) {
        ScriptCall call = eval.call();
        ScriptSource source = call.source();
        ScriptSource repetition = call.digest()
                ? null
                : earlier.putIfAbsent(source.digest(Script::digest), source.asRepetition());
        return repetition == null ? eval : eval.with(call.with(repetition));
    }

    /** @param earlier the sources of the earlier calls of the same batch, by digest */
    private ScriptAction withSource(
            long connection, ScriptAction eval, Map<String, ScriptSource> earlier)
            throws InvalidRequestException {
        ScriptCall call = eval.call();
        String function = call.function();
        String digest = eval.pinnedDigest();
        if (digest != null) {
            ScriptSource repetition = earlier.get(digest);
            return eval.with(
                    call.with(repetition != null ? repetition : pinned.get(connection, digest)));
        }
        if (function != null && call.script().length == 0) {
            return functions.resolve(eval, function);
        }
        ScriptSource source = function == null ? cachedSource(call) : null;
        return source == null ? eval : eval.with(call.with(source));
    }

    /** Whether {@link KeyAnalysis} has proved this of the script. It cannot for a function. */
    public boolean usesOnlyDeclaredKeys(ScriptCall call) {
        ScriptSource source = call.digest()
                ? sourceOfDigest(call)
                : cached.getOrDefault(call.source(), call.source());
        return call.function() == null
                && source != null
                && source.usesOnlyDeclaredKeys(ScriptTable::usesOnlyDeclaredKeys);
    }

    static boolean usesOnlyDeclaredKeys(byte[] source) {
        return KeyAnalysis.usesOnlyDeclaredKeys(source, name -> {
            Command command = RedisCommands.TABLE.named(name.toLowerCase(Locale.ROOT));
            return command == null ? -1 : command.lastKeyArgument();
        });
    }

    private @Nullable ScriptSource sourceOfDigest(ScriptCall call) {
        return sources.get(new String(call.script(), StandardCharsets.US_ASCII));
    }

    private @Nullable ScriptSource cachedSource(ScriptCall call) {
        if (call.digest()) {
            return sourceOfDigest(call);
        }
        if (cache(call.source(), false)) {
            broadcast(peerRequest(call.script(), false));
        }
        return cached.get(call.source());
    }

    /** @param respond receives the reply, in a later event loop turn if a long script has to be compiled */
    public void request(Request request, Consumer<Reply> respond) {
        String subcommand =
                request.arguments().isEmpty() ? "" : request.argument(0).toUpperCase(Locale.ROOT);
        byte[] source = request.value();
        if (source != null && subcommand.equals("LOAD")) {
            load(source, respond);
        } else {
            respond.accept(respond(request, subcommand, source));
        }
    }

    private Reply respond(Request request, String subcommand, byte @Nullable [] source) {
        if (subcommand.equals("EXISTS")) {
            return exists(request);
        }
        if (subcommand.equals("SHOW") && request.argumentCount() == 2) {
            ScriptSource known = sources.get(request.argument(1).toLowerCase(Locale.ROOT));
            return known == null ? Scripts.NO_SCRIPT : Reply.ok().withBlock(known.bytes());
        }
        if (subcommand.equals("FLUSH")) {
            return flush(request);
        }
        if (subcommand.equals(RESET) && source != null) {
            libraries.reset(new String(source, StandardCharsets.ISO_8859_1));
            return Reply.ok();
        }
        if (source != null && subcommand.equals(PEER_SUBCOMMAND)) {
            cache(
                    new ScriptSource(source),
                    request.argumentCount() > 1 && request.argument(1).equals(LOADED));
            return Reply.ok();
        }
        return Reply.error(
                ErrorCode.SYNTAX,
                "expected SCRIPT LOAD --length=n, SCRIPT EXISTS sha1, SCRIPT SHOW sha1, SCRIPT FLUSH or SCRIPT KILL");
    }

    private void load(byte[] source, Consumer<Reply> respond) {
        try {
            Script compiled = scripts.compile(source, new TimeSliceBudget());
            if (cache(new ScriptSource(source), true)) {
                broadcast(peerRequest(source, true));
            }
            respond.accept(loadedReply(compiled));
        } catch (ScriptException e) {
            respond.accept(compileError(e));
        } catch (StoppedException e) {
            // Cache the source now, because a pipelining client may run it before it has the reply.
            // Broadcast it only once it has compiled.
            boolean isNew = !cached.containsKey(new ScriptSource(source));
            cache(new ScriptSource(source), true);
            compiler.compile(
                    (own, budget) -> own.compile(source, budget),
                    script -> {
                        scripts.adopt(script);
                        broadcast(peerRequest(source, true));
                        respond.accept(loadedReply(script));
                    },
                    cause -> {
                        if (isNew) {
                            evict(Script.digest(source));
                        }
                        respond.accept(cause);
                    });
        }
    }

    private static Reply loadedReply(Script script) {
        return Reply.ok().with("sha1", script.sha1());
    }

    static Reply compileError(ScriptException cause) {
        return Reply.error(ErrorCode.BAD_ARGUMENT, String.valueOf(cause.getMessage()));
    }

    /** Returns whether the cache has changed. */
    private boolean cache(ScriptSource source, boolean isLoaded) {
        if (ENTRY_BYTES + source.bytes().length > bytesMax) {
            return false;
        }
        if (cached.putIfAbsent(source, source) != null) {
            return isLoaded && evaluated.remove(source.digest(Script::digest));
        }
        memory.add(ENTRY_BYTES + source.bytes().length);
        // The new script always stays, because a client that got NOSCRIPT has sent it for its next
        // EVALSHA.
        while (memory.bytes() > bytesMax) {
            evict((evaluated.isEmpty() ? sources.keySet() : evaluated)
                    .iterator()
                    .next());
        }
        String digest = source.digest(Script::digest);
        sources.put(digest, source);
        if (!isLoaded) {
            evaluated.add(digest);
        }
        return true;
    }

    private void evict(String digest) {
        evaluated.remove(digest);
        ScriptSource source = sources.remove(digest);
        if (source != null) {
            cached.remove(source);
            memory.release(ENTRY_BYTES + source.bytes().length);
        }
    }

    /** Whether only nodes may send this request. */
    public static boolean isReset(Request request) {
        return request.argumentCount() > 0 && request.argument(0).equalsIgnoreCase(RESET);
    }

    private static Request peerRequest(byte[] source, boolean isLoaded) {
        Request.Builder keep =
                Request.builder(Verb.SCRIPT).argument(PEER_SUBCOMMAND).value(source);
        return (isLoaded ? keep.argument(LOADED) : keep).build();
    }

    /** A change of the cache must not overtake the calls that precede it in a pipeline. */
    private void broadcast(Request request) {
        frames.flush();
        peers.all().stream().filter(Peer::ready).forEach(peer -> peer.sendOneWay(request));
    }

    private void resetEverywhere(String library) {
        libraries.reset(library);
        if (views.view().format() >= Formats.SAFE_DEFAULTS) {
            broadcast(Request.builder(Verb.SCRIPT)
                    .argument(RESET)
                    .value(library.getBytes(StandardCharsets.ISO_8859_1))
                    .build());
        }
    }

    private Reply flush(Request request) {
        sources.clear();
        cached.clear();
        evaluated.clear();
        memory.releaseAll();
        if (request.arguments().size() == 1) {
            broadcast(request.toBuilder().tag(null).argument(PEER_SUBCOMMAND).build());
        }
        return Reply.ok();
    }

    private Reply exists(Request request) {
        List<Item> items = new ArrayList<>();
        for (int i = 1; i < request.arguments().size(); i++) {
            String name = request.argument(i).toLowerCase(Locale.ROOT);
            items.add(Item.of(name).with("exists", sources.containsKey(name) ? 1 : 0));
        }
        return Reply.ok().withItems(items);
    }

    /** The peer may have just started, with an empty cache. */
    @Override
    public void opened(long now, Peer peer) {
        sources.forEach((digest, source) ->
                peer.sendOneWay(peerRequest(source.bytes(), !evaluated.contains(digest))));
    }

    @Override
    public void lost(long now, Peer peer) {
        // The peer receives all scripts again when it reconnects.
    }
}
