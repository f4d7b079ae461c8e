package io.zitipekko.bench.path;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.local.LocalNetwork;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The services of a network, and the tunnelers that host and dial them. Each identity has a service policy with its name. */
public final class Ends implements AutoCloseable {
    private static final int PROXY_PORTS = 10_000;

    private final LocalNetwork setup;
    private final Launcher launcher;
    private final boolean intercepts;
    private final List<String> offers = new ArrayList<>();
    private final Map<String, RunningProcess> tunnelers = new LinkedHashMap<>();

    /** With clients that offer each service on a local port. */
    public Ends(LocalNetwork setup, Launcher launcher) {
        this(setup, launcher, false);
    }

    /** With clients that also intercept each service, at its {@link #intercepted} address. */
    public static Ends intercepting(LocalNetwork setup, Launcher launcher) {
        return new Ends(setup, launcher, true);
    }

    /** @param offered from {@link #expose} */
    public static InetSocketAddress intercepted(InetSocketAddress offered) {
        return new InetSocketAddress(Machine.INTERCEPTED, offered.getPort());
    }

    private Ends(LocalNetwork setup, Launcher launcher, boolean intercepts) {
        this.intercepts = intercepts;
        this.setup = setup;
        this.launcher = launcher;
        setup.createPolicy("service-edge-router-policies", "ends", "", List.of("#all"), List.of("#all"));
    }

    /**
     * Creates a service for a port on the loopback of its host.
     *
     * @return where the clients that start afterwards offer it
     */
    public InetSocketAddress expose(String service, String host, String protocol, int port, boolean verified) {
        ObjectNode body = Agent.arguments().put("name", service).put("encryptionRequired", true);
        body.putArray("roleAttributes").add(host);
        ObjectNode target = Agent.arguments().put("protocol", protocol).put("address", "127.0.0.1");
        ArrayNode configs = body.putArray("configs").add(config(service, "host.v1", target.put("port", port)));
        if (verified) {
            configs.add(config(service, "verified.v1", Agent.arguments()));
        }
        int offered = PROXY_PORTS + offers.size();
        ObjectNode proxy = Agent.arguments().put("port", offered);
        proxy.putArray("protocols").add(protocol);
        ObjectNode intercept = Agent.arguments();
        intercept.putArray("protocols").add(protocol);
        intercept.putArray("addresses").add(Machine.INTERCEPTED);
        intercept.putArray("portRanges").addObject().put("low", offered).put("high", offered);
        if (intercepts) {
            configs.add(config(service, "proxy.v1", proxy)).add(config(service, "intercept.v1", intercept));
        }
        setup.management().create("services", body);
        offers.add(service + ":" + offered + (protocol.equals("udp") ? ":udp" : ""));
        return new InetSocketAddress("127.0.0.1", offered);
    }

    private String config(String service, String type, ObjectNode data) {
        ObjectNode body = Agent.arguments().put("name", service + "." + type);
        body.put("configTypeId", id("config-types", type)).set("data", data);
        return setup.management().create("configs", body).path("id").asText();
    }

    private String id(String collection, String name) {
        return setup.management().resolve(collection, "name:" + name);
    }

    /** Lets an identity host the services that name it. */
    public void mayBind(String host) {
        setup.createPolicy("service-policies", host, "Bind", role(host), List.of("#" + host));
    }

    private List<String> role(String identity) {
        return List.of("@" + id("identities", identity));
    }

    /** Lets an identity use further routers, such as {@code #a}. */
    public void mayUse(String identity, String... routers) {
        setup.createPolicy("edge-router-policies", identity + List.of(routers), "", role(identity), List.of(routers));
    }

    /** Starts {@code tunnel host}. @param where see {@link Machine#within}; empty for a host beside the nodes */
    public void startHost(String name, List<String> where, String... routers) {
        setup.enrollIdentity(name);
        mayBind(name);
        mayUse(name, routers);
        start(name, where, "host", List.of());
    }

    /** Starts {@code tunnel proxy} or {@code tunnel run} for all services. Its identity has the attribute {@code dialers}. */
    public void startClient(Machine machine, String... routers) {
        String name = machine.name();
        setup.enrollIdentity(name, "dialers");
        setup.createPolicy("service-policies", name, "Dial", role(name), List.of("#all"));
        mayUse(name, routers);
        if (intercepts) {
            // The machines share their files, and so their resolver.
            String state = setup.home().identityFile(name) + ".state";
            start(name, machine.within(), "run", List.of("--systemResolver", "none", "--state-dir", state));
        } else {
            start(name, machine.within(), "proxy", offers);
        }
    }

    private void start(String name, List<String> where, String command, List<String> arguments) {
        List<String> line = new ArrayList<>(
                List.of("tunnel", command, "-i", setup.home().identityFile(name).toString()));
        line.addAll(arguments);
        tunnelers.put(name, launcher.within(where, name).start(name, line.toArray(String[]::new)));
    }

    /** Takes an identity out of its service policy, or puts it back. */
    public void setAllowed(String identity, boolean allowed) {
        ObjectNode fields = Agent.arguments();
        ArrayNode roles = fields.putArray("identityRoles");
        if (allowed) {
            role(identity).forEach(roles::add);
        }
        setup.management().patch("service-policies", id("service-policies", identity), fields);
    }

    public void setEnabled(String identity, boolean enabled) {
        String path = "identities/" + id("identities", identity) + (enabled ? "/enable" : "/disable");
        setup.management().call("POST", path, enabled ? null : Agent.arguments().put("durationMinutes", 0));
    }

    public RunningProcess tunneler(String name) {
        return Objects.requireNonNull(tunnelers.get(name), name);
    }

    public List<RunningProcess> tunnelers() {
        return List.copyOf(tunnelers.values());
    }

    @Override
    public void close() {
        tunnelers.values().forEach(RunningProcess::kill);
    }
}
