package io.ringkv.simulation.search;

import io.ringkv.model.index.Indexes;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.client.SimRedisConnection;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Searches while other clients write, and takes each result as a read of every key: none may be missing, repeated or stale. Now
 * and then it alters the index, or damages a node's copy. After the faults, one more search must succeed.
 */
public final class SimSearcher {
    private static final long PAUSE_NANOS_MAX = 300_000_000L;
    private static final int WRITERS = 4;
    private static final int ALL = 10_000;
    private static final int RARE = 60;
    private static final List<String> TRANSIENT_ERRORS = List.of(
            "TRYAGAIN ",
            "CLUSTERDOWN ",
            "UNKNOWN ",
            "LOADING ",
            "Timeout limit",
            "Cursor not found",
            "docs: no such index",
            "Unknown index name");

    /** @param floors those of the documents when the search began */
    private record Search(@Nullable String color, int limit, List<Integer> floors) {
        String query() {
            return color == null ? "words" : "@color:{" + color + "}";
        }
    }

    private record Hit(String key, int state) {}

    private final World world;
    private final SimCluster cluster;
    private final SplittableRandom random;
    private final SimRedisConnection connection;
    private final List<DocumentHistory> documents = new ArrayList<>();
    private final List<DocumentWriter> writers = new ArrayList<>();
    private final IndexDropper dropper;
    private @Nullable Consumer<RespValue> onReply;
    private boolean hasIndex;
    private boolean isDone;
    private int names;

    public SimSearcher(World world, SimNetwork network, SimCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        this.random = world.stream("searcher");
        this.connection = new SimRedisConnection(
                world, network, "searcher", this::received, () -> onReply = null);
        this.dropper = new IndexDropper(world, network, cluster, this::newName);
        for (int i = 0; i < WRITERS; i++) {
            writers.add(new DocumentWriter(
                    world, network, cluster, "author" + i, this::newDocument, newName("beside:")));
        }
    }

    private String newName(String prefix) {
        String name;
        do {
            name = prefix + names++;
        } while (!cluster.hasSlotOf(name));
        return name;
    }

    private DocumentHistory newDocument() {
        documents.add(new DocumentHistory(newName("doc:")));
        return documents.get(documents.size() - 1);
    }

    public int keysMax() {
        return documents.size() + dropper.keysMax();
    }

    public void runUntil(long end) {
        writers.forEach(writer -> writer.runUntil(end));
        dropper.runUntil(end);
        continueUntil(end);
    }

    private void continueUntil(long end) {
        if (onReply == null && !isDone) {
            send(world.now() >= end);
        }
        if (!isDone) {
            world.after(random.nextLong(PAUSE_NANOS_MAX), () -> continueUntil(end));
        }
    }

    public boolean idle() {
        return isDone && dropper.idle() && writers.stream().allMatch(DocumentWriter::idle);
    }

    private void send(boolean isLast) {
        SimHost node = cluster.randomNode(random);
        if (!connection.isOpen()) {
            connection.open(node);
        }
        int choice = isLast ? RARE : random.nextInt(RARE);
        if (!hasIndex) {
            onReply = value -> hasIndex = true;
            connection.send("FT.CREATE docs PREFIX 1 doc: SCHEMA color TAG rank NUMERIC body TEXT");
        } else if (choice == 0) {
            onReply = value -> {};
            connection.send("FT.ALTER docs SCHEMA ADD " + newName("field") + " TAG");
        } else if (choice == 1) {
            cluster.disks().of(node).indexes().damage();
        } else if (choice == 2) {
            onReply = this::checkDocumentCount;
            connection.send("FT.INFO docs");
        } else if (choice < RARE / 4) {
            aggregate(newSearch(ALL));
        } else {
            search(newSearch(random.nextBoolean() ? ALL : 1 + random.nextInt(2)), isLast);
        }
    }

    private Search newSearch(int limit) {
        return new Search(
                random.nextBoolean() ? null : DocumentHistory.color(random.nextInt(4)),
                limit,
                documents.stream().map(DocumentHistory::floor).toList());
    }

    private void search(Search search, boolean isLast) {
        onReply = value -> {
            List<RespValue> reply = value.elements();
            List<Hit> hits = new ArrayList<>();
            for (int i = 1; i < reply.size(); i += 2) {
                hits.add(new Hit(
                        reply.get(i).text(), Integer.parseInt(valueOf("state", reply.get(i + 1)))));
            }
            if (search.limit == ALL && Integer.parseInt(reply.get(0).text()) != hits.size()) {
                throw new SafetyViolation("a search has counted " + reply.get(0).text()
                        + " hits, and returned " + hits.size());
            }
            check(search, hits);
            isDone = isLast;
        };
        connection.send("FT.SEARCH docs " + search.query()
                + " SORTBY rank RETURN 1 state TIMEOUT 3000 LIMIT 0 " + search.limit);
    }

    private void aggregate(Search search) {
        onReply = value -> readCursor(search, new ArrayList<>(), value.elements());
        connection.send("FT.AGGREGATE docs " + search.query()
                + " ADDSCORES LOAD 2 @__key @state SORTBY 2 @rank @__key MAX " + ALL
                + " WITHCURSOR COUNT 3 MAXIDLE 1000 TIMEOUT 3000");
    }

    private void readCursor(Search search, List<Hit> hits, List<RespValue> reply) {
        reply.get(0).elements().stream()
                .skip(1)
                .forEach(row -> hits.add(
                        new Hit(valueOf("__key", row), Integer.parseInt(valueOf("state", row)))));
        if (reply.get(1).text().equals("0")) {
            check(search, hits);
        } else {
            onReply = value -> readCursor(search, hits, value.elements());
            connection.send("FT.CURSOR READ docs " + reply.get(1).text());
        }
    }

    private static String valueOf(String name, RespValue pairs) {
        List<RespValue> flat = pairs.elements();
        for (int i = 0; i < flat.size(); i += 2) {
            if (flat.get(i).text().equals(name)) {
                return flat.get(i + 1).text();
            }
        }
        throw new SafetyViolation("the reply to a search command lacks " + name);
    }

    private void checkDocumentCount(RespValue info) {
        if (Integer.parseInt(valueOf("num_docs", info)) > documents.size()) {
            throw new SafetyViolation("FT.INFO has counted a document twice");
        }
    }

    private void received(RespValue value) {
        Consumer<RespValue> handler = Objects.requireNonNull(onReply);
        onReply = null;
        if (value.type() != RespValue.Type.ERROR || value.text().equals(Indexes.NAME_IN_USE)) {
            handler.accept(value);
        } else if (TRANSIENT_ERRORS.stream().anyMatch(value.text()::startsWith)
                && !value.text().contains("has failed")) {
            connection.close();
        } else {
            throw new SafetyViolation("a search command has failed: " + value.text());
        }
    }

    private void check(Search search, List<Hit> hits) {
        Map<String, Integer> states = new LinkedHashMap<>();
        String lastKey = "";
        int lastRank = -1;
        for (Hit hit : hits) {
            String key = hit.key;
            int state = hit.state;
            if (states.put(key, state) != null || !follows(state, key, lastRank, lastKey)) {
                throw new SafetyViolation(
                        "a search has returned " + key + " twice, or out of order");
            }
            lastKey = key;
            lastRank = DocumentHistory.rank(state);
        }
        checkDocuments(
                search,
                states,
                states.size() == search.limit ? lastRank : Integer.MAX_VALUE,
                lastKey);
    }

    /** @param lastRank with the last key, where the page ends */
    private void checkDocuments(
            Search search, Map<String, Integer> states, int lastRank, String lastKey) {
        IntPredicate matches = state -> DocumentHistory.exists(state)
                && (search.color == null || search.color.equals(DocumentHistory.color(state)));
        for (int i = 0; i < documents.size(); i++) {
            DocumentHistory document = documents.get(i);
            int from = i < search.floors.size() ? search.floors.get(i) : 0;
            Integer found = states.remove(document.key());
            if (found == null) {
                document.seen(
                        from,
                        matches.negate()
                                .or(state -> follows(state, document.key(), lastRank, lastKey)),
                        "has missed a key");
            } else {
                document.seen(
                        from,
                        matches.and(state -> state == found),
                        "for " + search.color + " has returned the state " + found);
            }
        }
        if (!states.isEmpty()) {
            throw new SafetyViolation(
                    "a search has returned keys that nobody wrote: " + states.keySet());
        }
    }

    private static boolean follows(int state, String key, int otherRank, String otherKey) {
        int rank = DocumentHistory.rank(state);
        return rank > otherRank || rank == otherRank && key.compareTo(otherKey) > 0;
    }
}
