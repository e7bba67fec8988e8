package io.ringkv.coordinator.server;

import io.ringkv.coordinator.core.CoordinatorCore;
import io.ringkv.coordinator.log.RatisLog;
import io.ringkv.coordinator.log.RatisLogConfig;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.http.ClusterEndpoint;
import io.ringkv.http.CommandsEndpoint;
import io.ringkv.http.HealthEndpoint;
import io.ringkv.http.HttpPort;
import io.ringkv.http.MembersEndpoint;
import io.ringkv.http.NoKeysEndpoint;
import io.ringkv.http.console.CommandRelay;
import io.ringkv.http.metrics.CertificateMetrics;
import io.ringkv.http.metrics.LoopMetrics;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.AccessPolicy;
import io.ringkv.runtime.MemberClient;
import io.ringkv.runtime.ProcessShards;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.DataDirectoryGuard;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.tls.ServerTls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Wires up a coordinator: its directory, log, core and event loop. A single coordinator listens once it leads, so that
 * every connection gets replies. One of several listens at once, because the others query it.
 */
public final class CoordinatorProcess implements ServerCommand.Running {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorProcess.class);
    private static final Logger JOURNAL = LoggerFactory.getLogger("io.ringkv.coordinator");
    private static final int SNAPSHOT_ENTRIES = 1_000;
    private static final long ELECTION_TIMEOUT_SECONDS = 30;
    private static final long LEADERSHIP_TRANSFER_MILLIS = 3_000;

    private final CoordinatorSettings settings;
    private final Consumer<Throwable> onFailure;
    private final CoordinatorDirectory directory;
    private final ServerLoop loop;
    private final AccessPolicy access;
    private volatile LongSupplier timesElected = () -> 0;
    private final ServerTls tls;
    private final DeferredLog log;
    private final MembershipCheck membershipCheck;
    private final Joining joining;
    private final ProcessWatch watch;
    private @Nullable HttpPort http;

    private CoordinatorProcess(
            CoordinatorSettings settings,
            MemoryBudget memory,
            AccessPolicy access,
            Consumer<Throwable> reportFailure)
            throws IOException {
        this.settings = settings;
        this.access = access;
        this.directory = CoordinatorDirectory.open(
                settings.listen().dataDir(), settings.self().id());
        Standalone.check(settings, directory);
        DataDirectoryGuard directoryGuard =
                DataDirectoryGuard.of(settings.listen().dataDir());
        this.onFailure = failure -> reportFailure.accept(directoryGuard.rootCause(failure));
        if (!directory.newlyCreated().isEmpty()) {
            LOG.info("{} starts with {}", settings.self().id(), directory.newlyCreated());
        }
        this.loop = ServerLoop.create(
                "coordinator",
                new ProcessShards(memory, access),
                0,
                Limits.DEFAULT,
                settings.listen().slowAfter(),
                onFailure);
        this.tls = ServerTls.open(settings.listen().tls(), settings.listen().secret());
        loop.useTls(tls);
        this.log = new DeferredLog(settings.self(), settings.peers());
        this.membershipCheck = new MembershipCheck(
                settings.self().coordinator(), directory, settings.listen().dataDir(), access());
        this.joining = new Joining(settings.self(), settings.peers(), access());
        this.watch =
                new ProcessWatch(settings, directory, log, membershipCheck, joining, onFailure);
    }

    public static CoordinatorProcess start(
            CoordinatorSettings settings,
            MemoryBudget memory,
            AccessPolicy access,
            Consumer<Throwable> onFailure)
            throws IOException, InterruptedException {

        CoordinatorProcess process = new CoordinatorProcess(settings, memory, access, onFailure);
        process.start();
        return process;
    }

    private void start() throws IOException, InterruptedException {
        long startedAt = System.nanoTime();
        boolean hasLog =
                directory.hasLog() && !directory.cluster().isEmpty() && !directory.rejoining();
        if (!directory.cluster().isEmpty()) {
            joining.requireSameCluster(directory.cluster());
        }
        if (!directory.cluster().isEmpty() && !directory.rejoining()) {
            membershipCheck.requireMember(peers(), directory.cluster());
        }
        if (settings.isStandalone() || hasLog) {
            RatisLog opened = open(initialMembers(), singleMemberGroupId());
            loop.run(core());
            opened.start();
            if (isAloneIn(opened.group())) {
                awaitLeadership(opened);
            }
            bind();
            LOG.info("accepting requests after {} ms", (System.nanoTime() - startedAt) / 1_000_000);
        } else {
            bind();
            loop.run(core());
            new Thread(this::join, "join").start();
        }
        watch.start();
        warnIfEvenMemberCount();
    }

    private CoordinatorClient.Access access() {
        return new CoordinatorClient.Access(settings.listen().secret(), tls);
    }

    private boolean isAloneIn(LogGroup group) {
        return group.members().stream()
                .allMatch(member -> member.id().equals(settings.self().id()));
    }

    private List<Coordinator> peers() {
        return settings.peers().stream().map(LogMember::coordinator).toList();
    }

    private void warnIfEvenMemberCount() {
        String advice = Coordinator.adviceOn(initialMembers().size());
        if (!advice.isEmpty()) {
            LOG.warn(advice);
        }
    }

    /** A starting coordinator replays old epochs, which are no news. So only a leader's count as events. */
    private void journal(String event) {
        if (access.catalogGate().isClosed() && event.equals(Catalog.NO_USERS_WARNING)) {
            // The server's configuration may be about to create them.
            return;
        }
        JOURNAL.info(event);
        if (timesElected.getAsLong() > 0 || !event.startsWith("epoch ")) {
            loop.activity().addEvent(event);
        }
    }

    private CoordinatorCore core() {
        CoordinatorCore core = new CoordinatorCore(
                CoordinatorSettings.configFor(
                        settings.cluster(),
                        directory.newClusterId(),
                        settings.listen().secret()),
                loop.network(),
                log,
                System::currentTimeMillis,
                this::journal);
        timesElected = core::timesElected;
        core.setSavedCluster(directory.cluster());
        core.whenCreated(directory::bindToCluster);
        if (settings.rebuild()) {
            core.rebuild(settings.rebuildWithout());
        }
        return core;
    }

    private LogMember self() {
        return settings.self().withDisk(directory.disk());
    }

    private List<LogMember> initialMembers() {
        return settings.isStandalone()
                ? List.of(self())
                : settings.peers().stream()
                        .map(peer -> peer.id().equals(self().id()) ? self() : peer)
                        .toList();
    }

    /**
     * Returns the id for the log of a single coordinator. It derives from the cluster id, which distinguishes it from
     * other logs.
     */
    private @Nullable String singleMemberGroupId() {
        return settings.isStandalone()
                ? UUID.nameUUIDFromBytes(
                                directory.newClusterId().getBytes(StandardCharsets.US_ASCII))
                        .toString()
                : null;
    }

    private RatisLog open(List<LogMember> initialMembers, @Nullable String groupId)
            throws IOException {
        RatisLogConfig logConfig = new RatisLogConfig(
                settings.listen().dataDir(),
                self(),
                settings.logHost(),
                initialMembers,
                groupId,
                access.olderServers().areAdmitted() ? "" : settings.listen().secret(),
                SNAPSHOT_ENTRIES);
        RatisLog opened = RatisLog.open(logConfig, loop, onFailure);
        log.use(opened);
        return opened;
    }

    private void awaitLeadership(RatisLog opened) throws IOException, InterruptedException {
        if (!opened.awaitLeading(ELECTION_TIMEOUT_SECONDS)) {
            throw new IOException(
                    "the metadata log did not come up within " + ELECTION_TIMEOUT_SECONDS
                            + " s; is its port " + settings.self().logPort() + " free?");
        }
    }

    private void bind() throws IOException {
        loop.bind(settings.listen().host(), settings.listen().port());
        MemberClient members = new MemberClient(settings.listen().secret(), tls);
        http = HttpPort.open(
                settings.listen(),
                tls,
                loop.boundPort(),
                Limits.DEFAULT.valueBytesMax(),
                loop.memory(),
                new HealthEndpoint(loop, Request.of(Verb.INFO), Reply::text),
                List.of(
                        new LoopMetrics("coordinator", loop),
                        new CoordinatorMetrics(loop),
                        new CertificateMetrics(tls)),
                List.of(
                        new ClusterEndpoint(loop),
                        new NoKeysEndpoint(),
                        new CommandsEndpoint(loop, new CommandRelay(loop, members)::runAs),
                        new MembersEndpoint(loop, members)));
    }

    /** Finds the log and joins it. This runs on a thread of its own, because it waits for other coordinators. */
    private void join() {
        try {
            Joining.Discovery found = joining.discoverLog();
            if (found.log() == null) {
                open(initialMembers(), null).start();
                return;
            }
            boolean hadLog = directory.hasLog();
            if (found.listed() && hadLog && !directory.rejoining()) {
                // This coordinator is already a member of the log. It has only not learnt its
                // cluster yet.
                open(initialMembers(), found.log()).start();
                return;
            }
            if (found.listed() && !hadLog) {
                directory.rejoining(true);
                joining.removeOldMembership();
            }
            directory.nameDisk();
            open(List.of(), found.log()).start();
            if (directory.rejoining()) {
                joining.addSelf();
                directory.rejoining(false);
                JOURNAL.info(
                        "{} is one of the coordinators again", settings.self().id());
            } else {
                joining.markWaiting();
            }
        } catch (IOException | RuntimeException e) {
            onFailure.accept(e);
        }
    }

    /** Returns the id of the cluster; empty while it is unknown. */
    public String cluster() {
        return directory.cluster();
    }

    /** Returns the members of the metadata log. */
    public List<Coordinator> coordinators() {
        return log.group().members();
    }

    public ServerLoop loop() {
        return loop;
    }

    @Override
    public String ready() {
        return "ready coordinator on " + new Address(settings.listen().host(), loop.boundPort())
                + (directory.newlyCreated().isEmpty() ? "" : " with " + directory.newlyCreated());
    }

    /** Transfers leadership first. Then it closes the log, while the event loop still takes the last entries. */
    @Override
    public void stop() {
        if (http != null) {
            http.stopping();
        }
        watch.close();
        RatisLog opened = log.opened();
        if (opened != null) {
            opened.stepDownForShutdown(LEADERSHIP_TRANSFER_MILLIS);
            try {
                opened.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        if (http != null) {
            http.close();
        }
        loop.close();
        tls.close();
        directory.close();
        LOG.info("stopped");
    }
}
