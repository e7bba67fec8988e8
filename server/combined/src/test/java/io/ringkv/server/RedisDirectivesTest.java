package io.ringkv.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.settings.Setting;
import io.ringkv.redis.state.SavePoints;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.server.redis.RedisConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

class RedisDirectivesTest {
    @TempDir
    private Path dir = Path.of("");

    private BothRolesCommand command = new BothRolesCommand();

    private List<String> problems(String... args) {
        command = new BothRolesCommand();
        return ServerMain.problems(command, Map.of("KV_MAX_VALUE_BYTES", "1024"), args);
    }

    private RedisConfig accept(String... args) {
        assertThat(problems(args)).isEmpty();
        return Objects.requireNonNull(command.settings().redis());
    }

    private String option(String name) {
        return String.valueOf(command.spec().findOption(name).<Object>getValue());
    }

    /** Semicolons separate the lines. */
    private String file(String lines) throws IOException {
        return Files.writeString(
                        dir.resolve("redis.conf"),
                        lines.replace(";", "\n").replace("DIR", dir.toString().replace('\\', '/')))
                .toString();
    }

    @Test
    void theOptionsOfAComposeFileOpenTheRedisPortWithAPassword() {
        RedisConfig config = accept(
                "--appendonly",
                "yes",
                "--save",
                "60",
                "1",
                "--requirepass",
                "--$ecret",
                "--maxmemory",
                "256mb");

        assertThat(config.users())
                .containsExactly(Map.entry("default", List.of("resetpass", ">--$ecret")));
        assertThat(config.settings()).containsExactly(Map.entry(Setting.MAXMEMORY, "268435456"));
        assertThat(config.savePoints()).isEqualTo(SavePoints.parse("60 1"));
        assertThat(config.notes()).isEmpty();
        assertThat(option("--redis-port")).isEqualTo("6379");
        assertThat(option("--redis-host")).isEqualTo("*,-::*");
        assertThat(option("--redis-protected-mode")).isEqualTo("true");
        assertThat(command.settings().node().listen().host()).isEqualTo("127.0.0.1");
    }

    @Test
    void ringKvsOwnOptionsOpenNoRedisPort() {
        assertThat(problems("--port", "5001", "--cluster-port", "0", "--max-store-bytes", "2gb"))
                .isEmpty();

        assertThat(command.settings().redis()).isNull();
        assertThat(command.settings().node().storeLimit().bytesMax()).isEqualTo(2L << 30);
        assertThat(option("--redis-port")).isEqualTo("0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            port 7001                                  | --port=7002         | --redis-port           | 7001
            port 7001                                  | --port=7002         | --port                 | 7002
            port 7001                                  | --redis-port=7002   | --redis-port           | 7002
            hz 10                                      | --port=7002         | --redis-port           | 0
            port 0                                     | --id=s1             | --redis-port           | 0
            bind 10.0.0.1 -::1                         | --id=s1             | --redis-host           | 10.0.0.1,-::1
            bind 10.0.0.1                              | --id=s1             | --host                 | null
            hz 10                                      | --host=127.0.0.2    | --redis-host           | null
            protected-mode yes                         | --protected-mode=no | --redis-protected-mode | false
            APPENDFSYNC Always                         | --id=s1             | --durability           | fsync
            appendonly no;appendfsync always           | --id=s1             | --durability           | fsync
            appendonly no                              | --durability=fsync  | --durability           | fsync
            unixsocketperm 0                           | --id=s1             | --unixsocketperm       | 700
            tls-ciphers HIGH;tls-cert-file missing.pem | --id=s1             | --redis-tls-cert       | null
            """)
    void directivesBecomeOptions(String lines, String argument, String name, String value)
            throws IOException {
        accept(file(lines), argument);

        assertThat(option(name)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            requirepas s3cret                           | line 1: requirepas is not a directive
            hz 10;requirepass s3cret s3cret             | line 2: requirepass takes one value
            requirepass "s3cret                         | line 1: a quote is not closed
            rename-command CONFIG s3cret                | deny the command with an ACL rule
            user app on >s3cret +nosuch                 | app cannot be created
            user app on #s3cret                         | app cannot be created
            user app on;user app off                    | app is declared twice
            user default off;user app on >s3cret +get   | could change users
            aclfile DIR/missing                         | missing cannot be read
            include DIR/missing                         | missing cannot be read
            include DIR/redis.conf                      | does a file include itself
            dbfilename a/b.rdb                          | not a path
            dir ""                                      | needs a directory
            protected-mode maybe                        | must be one of yes, no
            bind ""                                     | write port 0
            bind ::*                                    | line 1: bind: --redis-host=::* has every IPv6 address
            port 70000                                  | line 1: port: --redis-port=70000 must be a number
            tls-port 7001                               | give tls-ca-cert-file, or tls-auth-clients no
            tls-port 7001;tls-auth-clients no           | needs a certificate
            tls-port 7001;tls-protocols TLSv1.3         | allow both
            tls-port 7001;tls-ciphers HIGH              | a fixed list of ciphers
            tls-port 7001;tls-key-file-pass s3cret      | decrypt the key
            tls-replication yes                         | --tls-required
            replicaof 10.0.0.1 6379                     | --peers
            cluster-enabled yes                         | --cluster-port
            databases 17                                | 0 to 15
            loadmodule /opt/auth.so                     | other modules cannot be loaded
            maxmemory much                              | must be a memory value
            hz 10 other.conf                            | malformed
            backup-destination /tmp                     | is not a directive
            """)
    void aDirectiveIsRefusedWithAdviceAndWithoutItsSecret(String lines, String advice)
            throws IOException {
        assertThat(problems(file(lines)))
                .anyMatch(problem -> problem.contains(advice))
                .noneMatch(problem -> problem.contains("s3cret"));
    }

    @Test
    void anOptionCannotOpenThePlaintextPortThatTheFileCloses() throws IOException {
        assertThat(problems(file("port 0"), "--redis-port=6379"))
                .singleElement()
                .asString()
                .contains("no plaintext port");
    }

    @Test
    void whatWouldProtectNoPortIsRefused() {
        assertThat(problems(
                        "--host=10.0.0.1",
                        "--port=6379",
                        "--protected-mode",
                        "yes",
                        "--bind",
                        "127.0.0.1"))
                .hasSize(2)
                .allMatch(problem -> problem.contains("--redis-port"));
    }

    @Test
    void redisPort0IsNamedForPort0() {
        assertThat(problems("--port=0", "--appendonly", "yes"))
                .first()
                .asString()
                .contains("--redis-port=0");
    }

    @Test
    void aRedisConfAsConfigNamesTheRightWay() throws IOException {
        assertThat(problems("--config", file("requirepass s3cret")))
                .singleElement()
                .asString()
                .contains("a redis.conf as its argument")
                .doesNotContain("remove it", "s3cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "windows-1252"})
    void aFileFromWindowsIsRead(String encoding) throws IOException {
        String text = (encoding.startsWith("UTF") ? "\uFEFF" : "")
                + "port 7001\r\n  # Zürich's \"cache\r\nrequirepass \"a b\"\r\n";

        RedisConfig config =
                accept(Files.writeString(dir.resolve("redis.conf"), text, Charset.forName(encoding))
                        .toString());

        assertThat(option("--redis-port")).isEqualTo("7001");
        assertThat(config.users().get("default")).contains(">a b");
    }

    @Test
    void laterLinesIncludedFilesAndOptionsOverrideEarlierOnes() throws IOException {
        Files.writeString(dir.resolve("1.part"), "timeout 2\nmaxclients 2\n");
        Files.writeString(dir.resolve("2.part"), "timeout 3\nslowlog-max-len 3\n");

        RedisConfig config = accept(
                file("timeout 1;include DIR/*.part;include DIR/*.none;maxclients 4"),
                "--slowlog-max-len 5");

        assertThat(config.settings())
                .containsOnly(
                        Map.entry(Setting.TIMEOUT, "3"),
                        Map.entry(Setting.MAXCLIENTS, "4"),
                        Map.entry(Setting.SLOWLOG_MAX_LEN, "5"));
    }

    @Test
    void requirepassProtectsTheDefaultUserUnlessItsOwnLineDoes() throws IOException {
        assertThat(accept(file("requirepass old;user default on nopass ~* +@all"))
                        .users()
                        .get("default"))
                .endsWith("resetpass", ">old");
        assertThat(accept(file("requirepass old;user default on >new ~* +@all"))
                        .users()
                        .get("default"))
                .contains(">new")
                .doesNotContain(">old");
    }

    @ParameterizedTest
    @CsvSource({
        "hz 10, fsync",
        "appendonly yes, fsync",
        "appendonly no;appendonly yes, fsync",
        "appendonly no, interval",
        "appendonly yes;appendfsync everysec, interval",
        "appendfsync no, interval"
    })
    void onlyAnExplicitLineLowersTheDurability(String lines, String durability) throws IOException {
        command = new BothRolesCommand();
        new CommandLine(command);
        String byDefault = option("--durability");

        accept(file(lines));

        assertThat(option("--durability"))
                .isEqualTo(durability.equals("fsync") ? byDefault : durability);
    }

    private void write(String name, String text) throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dir DIR/data;include conf.d/*.conf",
                "dir DIR;dir data;include conf.d/auth.conf",
                "dir DIR;include data/conf.d/[!b-z]uth.conf;dir data",
                "include DIR/*/*/auth.conf",
                "include DIR/d?ta/conf.d/*"
            })
    void anIncludeIsAPatternBelowTheCurrentDir(String lines) throws IOException {
        write("data/conf.d/auth.conf", "requirepass pw");
        write("data/conf.d/.hidden.conf", "malformed");
        write("data/conf.d/folder.conf/other", "malformed");
        write("data/other/file", "malformed");

        assertThat(accept(file(lines)).users().get("default")).contains(">pw");
    }

    @Test
    void otherRelativePathsStartAtTheLastDir() throws IOException {
        write("data/sub/users.acl", "user app on");

        RedisConfig config = accept(file("aclfile users.acl;unixsocket s;dir DIR/data;dir sub"));

        Path last = dir.toRealPath().resolve("data/sub");
        assertThat(config.users()).containsKey("app");
        assertThat(option("--unixsocket")).isEqualTo(last.resolve("s").toString());
        assertThat(command.settings().dataDir()).isEqualTo(last.resolve("ringkv-s1"));
    }

    @Test
    void quotesInAnAclFileAreOrdinaryCharacters() throws IOException {
        write("users.acl", "user q on  >\"s3cret\" >it's ~\"app:*\" +@all\r\n");

        assertThat(accept(file("aclfile DIR/users.acl")).users().get("q"))
                .containsExactly("reset", "on", ">\"s3cret\"", ">it's", "~\"app:*\"", "+@all");
    }

    @Test
    void anOptionAndItsValuesInOneArgumentAreSplitLikeALine() {
        RedisConfig config =
                accept("--requirepass \"p w\"", "--save \"\"", "--user app on >p=q ~* +@all");

        assertThat(config.users().get("default")).contains(">p w");
        assertThat(config.users().get("app")).containsExactly("reset", "on", ">p=q", "~*", "+@all");
        assertThat(accept("--requirepass=\"p w\"").users().get("default")).contains(">\"p w\"");
        assertThat(problems("--requirepass \"s3cret"))
                .singleElement()
                .asString()
                .contains("a quote is not closed")
                .doesNotContain("s3cret");
    }
}
