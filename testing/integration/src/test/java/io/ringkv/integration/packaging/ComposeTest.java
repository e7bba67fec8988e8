package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** No containers run here, so each service is a process in a common network namespace, with its own home directory. */
@Tag("machine")
@Tag("packages")
class ComposeTest {
    /** Turns the output of docker compose config into shell commands. Each volume is a directory. */
    private static final String LAUNCHER = """
            import json, os, shlex, sys
            for name, service in json.load(sys.stdin)['services'].items():
                mounts = {v['target']: os.path.abspath(v['source']) for v in service.get('volumes', [])}
                def mounted(word):
                    for target, source in mounts.items():
                        word = source + word[len(target):] if (word + '/').startswith(target + '/') else word
                    return word.replace('$$', '$')
                words = ['env', '-u', 'XDG_STATE_HOME', 'HOME=' + os.path.abspath(name + '-home')]
                words += [key + '=' + mounted(value) for key, value in service.get('environment', {}).items()]
                words += (service['entrypoint'] or ['kv']) + [mounted(word) for word in service['command'] or []]
                print(shlex.join(words), '>' + name + '.log 2>&1 &', name + '=$!')
            """;

    private static final String SCRIPT = """
            PATH=$0/bin:$PATH
            ip link set lo up && ip address add 192.0.2.1/32 dev lo
            RINGKV_PASSWORD='s3 cret' docker-compose -f "$0/docker/compose.yaml" config --format json | python3 -c "$1" >up
            . ./up
            wait "$password" || cat password.log
            until [ "$(REDISCLI_AUTH='s3 cret' redis-cli -h 192.0.2.1 -p 6380 set k value)" = OK ]; do sleep 0.2; done 2>/dev/null
            for port in 5000 5001 6379 15003; do redis-cli -h 192.0.2.1 -p $port get k | grep .; done
            REDISCLI_AUTH='s3 cret' redis-cli -h 192.0.2.1 -p 6381 get k
            eval "$(sed -n '/RINGKV_PASSWORD/,$p' up)"
            wait "$password" && echo 'the next start keeps the password'
            """;

    @Test
    void theServicesFormAClusterThatNeedsThePassword(@TempDir Path dir) throws IOException {
        String home = PackageTest.unpackInto(dir).toString();

        Tool.Result result = Tool.run(
                dir,
                "",
                "unshare",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "sh",
                "-c",
                SCRIPT,
                home,
                LAUNCHER);

        assertThat(result.assertSucceeded().out().lines())
                .as(result.err())
                .map(line -> line.split(" ", -1)[0])
                .containsExactly("NOAUTH", "NOAUTH", "NOAUTH", "NOAUTH", "value", "the");
    }
}
