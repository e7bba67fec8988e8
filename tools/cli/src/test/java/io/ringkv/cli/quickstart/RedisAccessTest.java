package io.ringkv.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class RedisAccessTest {
    @TempDir
    private Path dir;

    private RedisAccess after(String log) throws IOException {
        Launcher launcher = new Launcher(dir);
        Files.createDirectories(dir.resolve("n1"));
        Files.writeString(launcher.log("n1"), log);
        List<ServerProcess> servers = List.of(
                ServerProcess.withoutProcess("coordinator", 5000),
                ServerProcess.withoutProcess("n1", 5001));
        return RedisAccess.of(new StartedServers(servers), launcher);
    }

    @Test
    void redis_cli_needs_no_arguments_if_the_first_node_got_its_port() throws IOException {
        RedisAccess access = after("ready node n1 on 127.0.0.1:5001; Redis port 6379\n");

        assertThat(access.command()).isEqualTo("redis-cli");
        assertThat(access.explanation()).startsWith("n1 also listens on port 6379");
    }

    @Test
    void only_the_last_start_counts() throws IOException {
        RedisAccess access = after("""
                ready node n1 on 127.0.0.1:5001; Redis port 6379
                ready node n1 on 127.0.0.1:5001
                """);

        assertThat(access.command()).isEqualTo("redis-cli -p 5001");
        assertThat(access.explanation()).contains("port 6379 was not free", "redis-cli -p 5001");
    }

    @Test
    void only_the_first_node_requests_the_redis_port() {
        assertThat(List.of("coordinator", "c1", "n2", "n10", "s2"))
                .allMatch(name -> RedisAccess.optionsOf(name, port -> false).isEmpty());
    }

    @Test
    void the_redis_port_gets_another_number_if_the_default_is_taken() throws IOException {
        assertThat(RedisAccess.optionsOf("n1", port -> port <= 6380)).contains("--redis-port=6381");
        assertThat(after("ready node n1 on 127.0.0.1:5001; Redis port 6381\n").command())
                .isEqualTo("redis-cli -p 6381");
    }
}
