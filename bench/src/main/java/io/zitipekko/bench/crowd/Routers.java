package io.zitipekko.bench.crowd;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.management.ManagementClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Real edge routers in one process, which return to the restarted server of a {@link Company}. Each dials a link to it. */
final class Routers {
    static final int MAX_COUNT = 400;

    private static final int FIRST_PORT = 10_000;
    private static final Duration POLL = Duration.ofMillis(250);
    private static final String FILE = """
            v: 3
            identity: {cert: '%1$s/cert', server_cert: '%1$s/server.cert', key: '%1$s/key', ca: '%1$s/ca'}
            ctrl: {endpoint: 'tls:%2$s:%3$d', endpointsFile: '%1$s/endpoints.yml'}
            link: {dialers: [{binding: transport}]}
            listeners: [{binding: edge, address: 'tls:%2$s:%4$d', options: {advertise: '%2$s:%4$d'}}]
            edge: {csr: {sans: {dns: [localhost], ip: ['%2$s']}}}
            """;

    private Routers() {}

    static void restart(String name, Setting setting, Company company) throws IOException {
        int count = setting.crowd().routers(setting.sizes());
        setting.progress().say("%s: %d routers enroll and connect", name, count);
        try (Agent agent = setting.crowd()
                .ofClients(setting.launcher())
                .withOption("routers", "-Xmx" + (512 + 32 * count) + "m")
                .startAgent("routers")) {
            for (int i = 0; i < count; i++) {
                start(agent, company, i);
            }
            awaitAll(agent, company, count);
            CpuMeter.awaitIdle(List.of(agent.process(), company.server().process()));
            company.server().close();
            Costs costs = new Costs(company.servers(), agent.process());
            long began = System.nanoTime();
            company.server().start().awaitRunning();
            awaitAll(agent, company, count);
            setting.report().add(Figure.of(name, "s", (System.nanoTime() - began) / 1e9));
            costs.report(name, setting.report());
        }
    }

    private static void start(Agent agent, Company company, int number) throws IOException {
        String name = "site-" + number;
        Path folder = Files.createDirectories(company.folder().resolve(name));
        Path file = Files.writeString(
                folder.resolve("router.yml"),
                String.format(Locale.ROOT, FILE, folder, Company.ADDRESS, Company.PORT, FIRST_PORT + number));
        ManagementClient management = company.management();
        String id = management
                .create("edge-routers", Agent.arguments().put("name", name))
                .path("id")
                .asText();
        String jwt = management.get("edge-routers/" + id).path("enrollmentJwt").asText();
        agent.call(
                "router-start", Agent.arguments().put("file", file.toString()).put("jwt", jwt));
    }

    /** Both sides must agree. The server has a router of its own. */
    private static void awaitAll(Agent agent, Company company, int count) {
        LocalNetwork.awaitUntil("every router is online", () -> {
            Crowd.pause(POLL);
            return agent.call("routers-online", Agent.arguments())
                                    .path("online")
                                    .asInt()
                            == count
                    && synchronizedRouters(company) == count + 1;
        });
    }

    private static int synchronizedRouters(Company company) {
        int done = 0;
        for (JsonNode router : company.management()
                .list("edge-routers", "limit " + (MAX_COUNT + 1))
                .path("data")) {
            done += router.path("isOnline").asBoolean()
                            && router.path("syncStatus").asText().equals("SYNC_DONE")
                    ? 1
                    : 0;
        }
        return done;
    }
}
