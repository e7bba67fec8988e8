package io.ringkv.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.server.BothRolesCommand;
import io.ringkv.transport.process.ServerCommand;
import io.ringkv.transport.process.ServerMain;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** {@code kv server} within the test's JVM, for tests that need neither a process nor several nodes. */
final class InProcessServer implements AutoCloseable {
    private final int port = Tool.freePort();
    private final int coordinatorPort = Tool.freePort();
    private final int redisPort = Tool.freePort();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final ServerCommand.Running running;

    /** Returns once it serves. */
    InProcessServer(Path dir) throws Exception {
        BothRolesCommand command = new BothRolesCommand();
        List<String> problems = ServerMain.problems(
                command,
                Map.of(),
                "--data-dir=" + dir,
                "--port=" + port,
                "--coordinator-port=" + coordinatorPort,
                "--redis-port=" + redisPort,
                "--log-port=" + Tool.freePort(),
                "--cluster-port=0",
                "--http-port=0");
        assertThat(problems).isEmpty();
        running = command.start(failures::add);
        Await.until("all databases are served", Duration.ofMinutes(2), () -> {
            try (Wire wire = Wire.open(port)) {
                return wire.ask("COUNT").isOk() && wire.ask("COUNT --db=15").isOk();
            }
        });
    }

    int port() {
        return port;
    }

    int coordinatorPort() {
        return coordinatorPort;
    }

    int redisPort() {
        return redisPort;
    }

    @Override
    public void close() {
        running.stop();
        assertThat(failures).isEmpty();
    }
}
