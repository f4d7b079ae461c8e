package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.ServerHome;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.node.trace.TracedSystem;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.EchoTraffic;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe of docs/guides/high-availability.md, for each server of a cluster in turn. */
@Tag("slow")
@Tag("long")
final class ReplacedServersIT {

    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final int PORT = FreePorts.neighbors(12);
    private static final int ECHOED = 64 << 10;

    @TempDir
    Path folder;

    private final Map<Integer, Commands.Background> servers = new HashMap<>();
    private final ActorSystem<Void> system =
            TracedSystem.ofApplication("application", LocalSystem.config("ziti-application"));

    @AfterEach
    void stop() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
        servers.values().forEach(Commands.Background::close);
    }

    @Test
    void noConnectionEndsAndTheHistoryKeepsEveryChange() throws IOException {
        serve(1);
        Files.writeString(
                home(1).resolve("controller.yml"),
                "events: {audit: {subscriptions: [{type: grant}], handler: {type: file, format: json, path: %s}}}\n"
                        .formatted(home(1).resolve("grants.log")),
                StandardOpenOption.APPEND);
        assertThat(grow(1)).contains("get these settings: events");
        servers.remove(1).close();
        serve(1);
        ZitiContext host = connect("db1");
        ZitiContext client = connect("alice");
        connect("bob");
        run(1, "expose db --on db1 --to 5432 --allow alice --requesters bob --approvers alice");
        host.bind("db", BindOptions.DEFAULTS.withKeepsTrying(true))
                .to(Sink.foreach(connection -> connection.handleWith(Flow.create(), system)))
                .run(system);
        EchoTraffic traffic = await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> EchoTraffic.start(system, client, "db"), _ -> true);
        run(1, "request db --for 1h --reason pending -i " + identity("bob"));
        join(2, 1);
        join(3, 1);
        for (String name : List.of("alice", "db1", "bob")) {
            await(name)
                    .atMost(PATIENCE)
                    .until(() ->
                            ZitiIdentityFile.read(identity(name)).controllers().size() == 3);
        }
        followersStreamGrants();
        String before = Files.readString(identity("bob"));
        run(7, "login -f " + identity("bob"));
        assertThat(cli(2).attempt("status").out()).doesNotContain("settings");

        // The first one has signed the tokens of both ends, and still runs.
        assertThat(replace(1, traffic)).isEmpty();
        // Neither needs the first server, nor the right to list controllers.
        run(7, "login token");
        run(8, "login -f " + Files.writeString(folder.resolve("copy.json"), before));
        assertThat(run(2, "history --kind connection --service db")).contains("alice");
        assertThat(run(2, "unexpose db --dry-run")).contains("alice may no longer dial db (used it ");
        servers.remove(2).close();
        await().atMost(PATIENCE).until(() -> run(3, "ops cluster list").contains("unreachable"));
        await().atMost(PATIENCE)
                .until(() -> cli(3).refusal("ops", "cluster", "remove", id(4), "--yes")
                        .contains("would have no quorum"));
        assertThat(replace(2, traffic)).contains("loses the connections and logins");
        assertThat(replace(3, traffic)).isEmpty();

        traffic.stopAndVerify();
        assertThat(run(6, "requests")).containsOnlyOnce("pending  ");
        Commands.Result history = cli(6).attempt("history", "--kind", "change,grant,request", "--csv");
        assertThat(history.code()).isZero();
        assertThat(history.out())
                .containsOnlyOnce("created service 'db'")
                .containsOnlyOnce("requested (request")
                .containsOnlyOnce("incident-412");
        IntStream.rangeClosed(1, 3)
                .forEach(n -> assertThat(history.out()).containsOnlyOnce("created identity 'after-" + n));
        assertThat(history.out().lines().filter(line -> line.contains("removed controller '")))
                .as("under their administrator")
                .hasSize(3)
                .allMatch(line -> line.contains("-admin,") && line.endsWith("127.0.0.1,0,"));
        assertThat(history.err())
                .containsOnlyOnce("the controller was removed")
                .contains("Gap in the history of controller '" + id(2));
        await("the peers")
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(config(4).cluster().others())
                        .extracting(TransportAddress::port)
                        .containsExactlyInAnyOrder(port(5), port(6)));
        assertThat(config(6).events()).hasSize(1);
    }

    private void followersStreamGrants() {
        List<Commands.Background> streams = IntStream.rangeClosed(1, 3)
                .mapToObj(n -> cli(n).start("fabric", "stream", "events", "--grants", "--authentications"))
                .toList();
        for (int n = 1; n <= 3; n++) {
            int server = n;
            await("the stream").atMost(PATIENCE).until(() -> {
                run(server, "list grants");
                return streams.get(server - 1).out().contains("authentication");
            });
        }
        run(2, "grant db1 db --for 1h --reason incident-412");
        streams.forEach(stream -> stream.awaitOutput("incident-412").close());
    }

    /** Gives the warnings of the removal. */
    private String replace(int number, EchoTraffic traffic) {
        int next = number + 1;
        boolean dead = !servers.containsKey(number);
        if (dead) {
            assertThat(cli(next).refusal("ops", "cluster", "remove", id(number)))
                    .contains("loses the connections", "nothing changed", "--yes");
        }
        Commands.Result removal = dead
                ? cli(next).attempt("ops", "cluster", "remove", id(number), "--yes")
                : cli(next).attempt("ops", "cluster", "remove", id(number));
        assertThat(removal.code()).as(removal.err()).isZero();
        Optional.ofNullable(servers.remove(number)).ifPresent(Commands.Background::close);
        run(next, "edge delete edge-router " + ServerHome.routerName(config(number)));
        run(next, "edge delete identity " + id(number) + "-admin");
        run(next, "invite after-" + number);
        traffic.awaitProgress(ECHOED);
        grow(next);
        join(number + 3, next);
        traffic.awaitProgress(ECHOED);
        return removal.err();
    }

    private String grow(int number) {
        return run(
                number,
                "server grow --home %s -o %s --cluster-port %s"
                        .formatted(home(number), home(number).resolve("join.json"), port(number) + 1));
    }

    private void join(int number, int at) {
        serve(number, "--join", home(at).resolve("join.json").toString(), "--cluster-port", "" + (port(number) + 1));
    }

    private void serve(int number, String... more) {
        String[] options = Stream.concat(
                        Stream.of("--address", "127.0.0.1:" + port(number), "--router-port", "" + port(number)),
                        Stream.of(more))
                .toArray(String[]::new);
        servers.put(number, cli(number).server(home(number), options));
        servers.get(number).serving();
    }

    private ZitiContext connect(String name) throws IOException {
        String token = run(1, "invite " + name).strip().substring("ziti-pekko up ".length());
        run(1, "up " + token + " --enroll-only --home " + folder.resolve(name));
        ZitiOptions options = ZitiOptions.DEFAULTS.withResumeTimeout(Duration.ofMinutes(5));
        return ZitiContext.connect(system, identity(name), options)
                .toCompletableFuture()
                .join();
    }

    private Path identity(String name) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(name).resolve("identities"))) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .findAny()
                    .orElseThrow();
        }
    }

    private String run(int server, String line) {
        return cli(server).run(line.split(" "));
    }

    private Commands cli(int server) {
        return new Commands(folder.resolve("logins" + server));
    }

    private ControllerConfig config(int server) {
        return ControllerConfigReader.readOnce(home(server).resolve("controller.yml"));
    }

    private String id(int server) {
        return config(server).settings().nodeId();
    }

    private Path home(int server) {
        return folder.resolve("net" + server);
    }

    private static int port(int server) {
        return PORT + 2 * (server - 1);
    }
}
