package io.zitipekko.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What both launchers decide before the JVM starts. */
@Tag("full")
@Isolated("starts processes")
class JvmOptionsTest {
    private SourceTree tree;

    @BeforeEach
    void script(@TempDir Path folder) throws IOException {
        tree = new SourceTree(folder).with("packaging/jvm-options.sh");
    }

    /** The packages' launcher has no bash. */
    private String inPlainShell(String commands) throws Exception {
        tree.write("script", ". packaging/jvm-options.sh\n" + commands + "\n");
        return tree.run("sh -eu script");
    }

    @ParameterizedTest
    @CsvSource({
        "'', command",
        "edge list services, command",
        "tunnel status, command",
        "controller run --help, command",
        "run controller c.yml, controller",
        "edge quickstart, controller",
        "server, controller",
        "router run r.yml, router",
        "tunnel run, tunneler",
        "exec -i a.json -- curl -h, tunneler",
        "explain db -i a.json, tunneler",
        "explain db alice, command",
        "--help, quick",
        "version, quick",
        "version -v, command",
        "connect box.ziti 22, quick",
        "connect box.ziti --help, command",
        "connect --proxy-port 1080 box.ziti 22, command",
        "status -j, command"
    })
    void theArgumentsDecideTheRole(String arguments, String role) throws Exception {
        assertThat(inPlainShell("choose_role " + arguments + "; echo $role")).isEqualTo(role);
    }

    @ParameterizedTest
    @CsvSource({
        "'',         up --home laptop,           true",
        "'',         up --strict --home=laptop,  true",
        "laptop:new, up,                         true",
        "router,     up --home laptop,           true",
        "laptop,     up --home router,           false",
        "laptop,     up token --home new,        false",
        "laptop,     up --service,               false",
        "new,        up token,                   false",
        "'',         up --home both,             false",
        "laptop,     server --home laptop,       false"
    })
    void upLeavesOutTheServersJarsOnlyWhereItCannotRunARouter(String ofUnit, String arguments, boolean leftOut)
            throws Exception {
        for (String file :
                List.of("laptop/identities/a.json", "router/router.yml", "both/identities/a.json", "both/router.yml")) {
            tree.write(file, "");
        }

        assertThat(inPlainShell("STATE_DIRECTORY=" + ofUnit + "; set -- " + arguments
                        + "; choose_role \"$@\"; if needs_only_client \"$@\"; then echo true; else echo false; fi"))
                .isEqualTo(String.valueOf(leftOut));
    }

    @ParameterizedTest
    @CsvSource({
        "router,     16384, 2, , ,                               1024",
        "router,     16384, 8, , ,                               4096",
        "tunneler,   16384, 8, , ,                               1024",
        "controller, 16384, 2, , ,                               4096",
        "controller, 1900,  2, , ,                               1024",
        "controller, 900,   2, , ,                               386",
        "controller, 262144, 2, , ,                              30720",
        "router,     16384, 8, memory.max, 268435456,            64",
        "tunneler,   16384, 8, memory.max, 268435456,            96",
        "router,     16384, 2, slice/memory.max, 8589934592,     4032",
        "router,     16384, 2, slice/unit/memory.max, max,       1024",
        "router,     16384, 2, memory/memory.limit_in_bytes, 536870912, 256",
        "router,     16384, 2, memory/memory.limit_in_bytes, 9223372036854771712, 1024"
    })
    void theHeapFitsTheMachineOrItsContainer(String role, int mib, int cores, String file, String limit, String heap)
            throws Exception {
        tree.write("root/proc/meminfo", "MemTotal:    " + mib * 1024 + " kB\nMemFree: 1 kB\n");
        tree.write("root/proc/self/cgroup", "5:cpu:/\n4:memory:/docker/1f\n0::/slice/unit\n");
        tree.write("root/sys/devices/system/cpu/cpu" + (cores - 1) + "/online", "1\n");
        if (file != null) {
            tree.write("root/sys/fs/cgroup/" + file, limit + "\n");
        }

        assertThat(inPlainShell("fit_heap " + role + " root; echo $heap_mib")).isEqualTo(heap);
    }

    @ParameterizedTest
    @CsvSource({
        "router,     1g,    '',                        -Xmx1g,    -XX:+UseSerialGC",
        "router,     1025m, '',                        -Xmx1025m, -XX:+UseG1GC",
        "router,     64m,   -Xmx4G,                    -Xmx4G,    -XX:+UseG1GC",
        "router,     1.5g,  '',                        -Xmx1.5g,  -XX:+UseSerialGC",
        "router,     1g,    -XX:+UseG1GC,              -Xmx1g,    -XX:+UseG1GC",
        "controller, 1g,    '',                        -Xmx1g,    -XX:+UseG1GC",
        "controller, 4g,    -XX:+UseSerialGC,          -Xmx4g,    -XX:+UseSerialGC",
        "controller, 4g,    -XX:-UseG1GC -XX:+UseZGC,  -Xmx4g,    ''"
    })
    void theUsersHeapAndCollectorWin(String role, String heap, String own, String largest, String collector)
            throws Exception {
        List<String> options = List.of(inPlainShell("ZITI_PEKKO_HEAP=" + heap + " ZITI_PEKKO_JAVA_OPTS='" + own
                        + "'; jvm_options " + role + "; echo \"$options\"")
                .split(" "));

        assertThat(options).filteredOn(option -> option.startsWith("-Xmx")).containsExactly(largest);
        assertThat(String.join(
                        " ", options.stream().filter(one -> one.endsWith("GC")).toList()))
                .isEqualTo(collector);
    }

    @ParameterizedTest
    @CsvSource({
        "server,               1g,  '',               true",
        "edge quickstart,      1g,  '',               true",
        "controller run c.yml, 1g,  '',               false",
        "server --help,        1g,  '',               false",
        "server,               64m, '',               false",
        "server,               1g,  -XX:+UseSerialGC, false"
    })
    void trafficDoesNotGrowTheHeapOfAControllerWithARouter(String arguments, String heap, String own, boolean held)
            throws Exception {
        String options = inPlainShell("ZITI_PEKKO_HEAP=" + heap + " ZITI_PEKKO_JAVA_OPTS='" + own + "'; choose_role "
                + arguments + "; jvm_options $role; echo \"$options\"");

        assertThat(options.contains("-XX:G1ExpandByPercentOfAvailable=0")).isEqualTo(held);
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS,    -Xshare:off,                 ''",
        "_JAVA_OPTIONS,        -XX:SharedArchiveFile=a.jsa, ''",
        "JDK_JAVA_OPTIONS,     @options,                    ''",
        "ZITI_PEKKO_JAVA_OPTS, -Xshare:auto,                ''",
        "ZITI_PEKKO_JAVA_OPTS, -XX:AOTMode=record,          ''",
        "ZITI_PEKKO_JAVA_OPTS, -Dmail=a@b,                  -XX:AOTCache=ours"
    })
    void theUsersOwnClassSharingReplacesTheArchive(String variable, String option, String archive) throws Exception {
        assertThat(inPlainShell(variable + "=" + option + "; use_archive ours; echo $archive_option"))
                .isEqualTo(archive);
    }
}
