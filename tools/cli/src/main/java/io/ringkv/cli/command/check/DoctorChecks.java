package io.ringkv.cli.command.check;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CoordinatorStatus;
import io.ringkv.cli.command.cluster.Counters;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.client.KvException;
import io.ringkv.client.core.Health;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;
import io.ringkv.runtime.process.Lookups;
import io.ringkv.transport.tls.HandshakeProblem;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The checks of {@code kv doctor}: first each server, then a comparison of all servers, then the whole cluster. */
final class DoctorChecks {
    /** Far above the round-trip time of any network that a cluster runs on. */
    private static final long SKEW_MILLIS_MAX = 500;

    /** A server accepts 10,000 connections, and its store opens files as well. */
    private static final long FILES_MIN = 16_384;

    /** A healthy server replies within a few ms, and each unresponsive server costs this much time. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private static final int CONNECT_MILLIS_MAX = 500;

    private static final String COORDINATOR_FIX =
            "start the coordinator; until then no node can join and no primary is replaced";

    private static final String FORMING_FIX =
            "wait; if it stays so, check that all servers run and reach each other";
    private static final String UNRESPONSIVE_FIX =
            "it accepts connections, so its process exists: check its log, whether it is paused "
                    + "(kill -CONT), and whether its disk hangs";

    private static final String CERTIFICATE_FIX =
            "renew the certificate of that server, in the file of its --tls-cert; the server reads "
                    + "the changed file automatically";

    private static final String LOGIN_FIX =
            "log in as a user who has the permission: --user NAME --password-file FILE";

    private final ClusterClient cluster;
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, ServerProcessInfo> responders = new LinkedHashMap<>();
    private final Map<String, String> valueBytesMax = new LinkedHashMap<>();
    private long maxSkewMillis;
    private long minFileLimit = Long.MAX_VALUE;

    DoctorChecks(ClusterClient cluster) {
        this.cluster = cluster;
    }

    List<Finding> findings() {
        return findings;
    }

    int problemCount() {
        return (int) findings.stream()
                .filter(finding -> finding.level() == Finding.Level.WRONG)
                .count();
    }

    /** @param othersKnown whether there are other servers to try if none of these responds */
    void run(List<Address> servers, boolean othersKnown) {
        for (Address server : servers) {
            probe(
                    server(server),
                    server,
                    "start it; until then name any other server of the cluster, also a node: "
                            + "--server HOST:PORT");
        }
        if (!responders.isEmpty() || othersKnown) {
            members(servers);
            compare();
            health();
        }
    }

    private static String server(Address address) {
        return "server " + address;
    }

    /** Compares the servers that responded. */
    void compare() {
        checkUniform(
                "version",
                ServerProcessInfo::version,
                "upgrade the others; mix versions only during an upgrade");
        checkUniform("Java", ServerProcessInfo::jvm, "run all servers with the same Java");
        if (!valueBytesMax.isEmpty()) {
            checkUniform(
                    "--max-value-bytes",
                    valueBytesMax,
                    "restart every node with the same limit: one node refuses values that "
                            + "another accepts");
        }
        if (maxSkewMillis <= SKEW_MILLIS_MAX) {
            findings.add(Finding.fine(
                    "clocks",
                    "all differ from this machine's by at most " + maxSkewMillis + " ms"));
        }
        if (minFileLimit >= FILES_MIN && minFileLimit < Long.MAX_VALUE) {
            findings.add(Finding.fine(
                    "limits",
                    "each server may open " + minFileLimit + " files and sockets or more"));
        }
    }

    private void members(List<Address> servers) {
        List<Servers.Server> members;
        try {
            View view = cluster.view();
            members = Servers.nodes(view);
            findings.addAll(RegionChecks.of(view));
        } catch (KvException e) {
            findings.add(
                    Finding.wrong("view", String.valueOf(e.getMessage()), "see the servers' logs"));
            return;
        }
        for (Servers.Server member : members) {
            Address advertised = member.address();
            String node = "node " + member.name() + " at " + advertised;
            String subject = servers.contains(advertised) ? server(advertised) : node;
            if (!servers.contains(advertised)) {
                probe(
                        node,
                        advertised,
                        "start it; if it runs, this machine cannot reach the address that it "
                                + "advertises: restart it with --advertise HOST:PORT");
            }
            // A server that did not respond already has a finding.
            if (responders.containsKey(subject)) {
                checkStore(node, advertised);
            }
        }
    }

    private void probe(String subject, Address address, String fix) {
        long before = System.currentTimeMillis();
        ServerProcessInfo info;
        try {
            Request request = Request.builder(Verb.INFO).argument("process").build();
            info = ServerProcessInfo.of(cluster.sendChecked(request, address, PROBE_TIMEOUT));
        } catch (KvException e) {
            String problem = String.valueOf(e.getMessage());
            String next = e.errorClass() == ErrorClass.AUTH
                    ? LOGIN_FIX
                    : problem.contains(HandshakeProblem.EXPIRED)
                            ? CERTIFICATE_FIX
                            : acceptsConnections(address) ? UNRESPONSIVE_FIX : fix;
            findings.add(Finding.wrong(subject, problem, next));
            return;
        }
        checkProcess(subject, info, before, System.currentTimeMillis());
    }

    /** The OS accepts connections even for a hung process. */
    private static boolean acceptsConnections(Address address) {
        try {
            Lookups.connect(address, CONNECT_MILLIS_MAX).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void checkStore(String subject, Address address) {
        try {
            Request hello = Request.builder(Verb.HELLO).argument("1").build();
            recordValueLimit(subject, cluster.sendChecked(hello, address, PROBE_TIMEOUT));
            checkStats(
                    subject, cluster.sendChecked(Request.of(Verb.STATS), address, PROBE_TIMEOUT));
        } catch (KvException e) {
            findings.add(Finding.wrong(subject, String.valueOf(e.getMessage()), "see its log"));
        }
    }

    void checkStats(String subject, Reply stats) {
        Map<String, Long> counters = Counters.of(stats);
        Stream.of(FsyncCheck.of(subject, counters), BacklogCheck.of(subject, counters))
                .filter(Objects::nonNull)
                .forEach(findings::add);
        if (counters.getOrDefault("search-awaiting-disk", 0L) > 0) {
            findings.add(
                    Finding.wrong(
                            subject,
                            "a search index waits for disk space, so searches are slow or time out",
                            "enlarge the disk, delete keys, or drop the index; FT.INFO of that index has waits_for_disk_space"));
        }
    }

    /** Records a node's value size limit from its HELLO reply. A node of another version may omit it. */
    void recordValueLimit(String subject, Reply hello) {
        String bytes = hello.field("value");
        if (bytes != null) {
            valueBytesMax.put(subject, bytes);
        }
    }

    /** Checks a server that replied between these two local timestamps. */
    void checkProcess(String subject, ServerProcessInfo info, long before, long after) {
        responders.put(subject, info);
        findings.add(Finding.fine(subject, "answers; " + info.summary()));
        checkClock(subject, info, before, after);
        if (info.filesMax() >= 0) {
            minFileLimit = Math.min(minFileLimit, info.filesMax());
        }
        if (info.filesMax() >= 0 && info.filesMax() < FILES_MIN) {
            findings.add(Finding.wrong(
                    subject,
                    "it may open " + info.filesMax() + " files and sockets",
                    "start it with a higher limit: ulimit -n " + FILES_MIN));
        }
    }

    /**
     * Compares the server's clock with the local one. The server read its clock at some time between request and reply,
     * so only a difference beyond that interval is certain.
     */
    private void checkClock(String subject, ServerProcessInfo info, long before, long after) {
        long skew = Math.max(Math.max(before - info.clock(), info.clock() - after), 0);
        if (info.clock() > 0) {
            maxSkewMillis = Math.max(maxSkewMillis, skew);
        }
        if (info.clock() > 0 && skew > SKEW_MILLIS_MAX) {
            findings.add(Finding.wrong(
                    subject,
                    "its clock differs from this machine's by " + skew + " ms",
                    "synchronise both clocks (NTP); writes are not ordered by them, but logs are"));
        }
    }

    private void checkUniform(
            String what, Function<ServerProcessInfo, String> property, String fix) {
        Map<String, String> values = new LinkedHashMap<>();
        responders.forEach((subject, info) -> values.put(subject, property.apply(info)));
        checkUniform(what, values, fix);
    }

    private void checkUniform(String what, Map<String, String> values, String fix) {
        Map<String, List<String>> byValue = new TreeMap<>();
        values.forEach((subject, value) ->
                byValue.computeIfAbsent(value, first -> new ArrayList<>()).add(subject));
        if (byValue.size() == 1) {
            findings.add(Finding.fine(what, byValue.keySet().iterator().next()));
        } else {
            findings.add(Finding.wrong(what, "differs: " + byValue, fix));
        }
    }

    /**
     * Returns the fix for a reason in the status. If any reason names a command, that command is the fix for all of
     * them, because none clears without it.
     */
    private static String fix(Reply status, Item subject) {
        if (subject.field("forming") != null) {
            return FORMING_FIX;
        }
        String text = subject.line().text();
        if (text.startsWith("no coordinator answers") || text.startsWith("not registered yet")) {
            return COORDINATOR_FIX;
        }
        return status.items().stream()
                .map(reason -> reason.field("next"))
                .filter(Objects::nonNull)
                .findFirst()
                .map(next -> "kv " + next + ", once every node that can come back is back")
                .orElse("restart the nodes that do not answer; the cluster then repairs itself");
    }

    private void health() {
        Reply status;
        try {
            CoordinatorStatus coordinatorStatus = CoordinatorStatus.fetch(cluster);
            status = coordinatorStatus.status();
            if (!coordinatorStatus.fallbackWarning().isEmpty()) {
                findings.add(Finding.wrong(
                        "coordinator", coordinatorStatus.fallbackWarning(), COORDINATOR_FIX));
            }
        } catch (KvException e) {
            findings.add(Finding.wrong("health", String.valueOf(e.getMessage()), "kv status"));
            return;
        }
        Health health = Health.of(status);
        if (health == Health.HEALTHY) {
            findings.add(Finding.fine("health", health.name()));
        }
        String crossSlot = status.field("cross-slot");
        if (crossSlot != null) {
            findings.add(Finding.fine(
                    "cross-slot", crossSlot + ": " + CrossSlot.parse(crossSlot).meaning()));
        }
        // The status already has this note if the ports are reachable from other machines.
        boolean alreadyNoted = status.items().stream()
                .anyMatch(item -> item.line().text().equals(Catalog.NO_USERS_WARNING));
        if ("anybody".equals(status.field("access")) && !alreadyNoted) {
            findings.add(Finding.note("cluster", Catalog.NO_USERS_WARNING));
        }
        for (Item reason : status.items()) {
            @Nullable String node = reason.field("node");
            if ("blocked".equals(reason.field("colocation"))) {
                findings.add(ColocationCheck.of(cluster, reason.line().text()));
                continue;
            }
            if (reason.word(0).equals("NOTE")) {
                String subject = reason.field("epoch") == null ? "cluster" : "loss";
                findings.add(Finding.note(subject, reason.line().text()));
                continue;
            }
            findings.add(Finding.wrong(
                    node == null ? "health" : "node " + node,
                    health + ": " + reason.line().text(),
                    fix(status, reason)));
        }
    }
}
