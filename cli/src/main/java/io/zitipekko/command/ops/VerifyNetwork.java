package io.zitipekko.command.ops;

import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.command.FullPackage;
import io.zitipekko.command.Progress;
import io.zitipekko.command.WithoutLogin;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ops verify network}. */
@Command(
        name = "network",
        description = "Check config files, and that this machine reaches each address that they advertise or dial.")
@WithoutLogin
@FullPackage
final class VerifyNetwork implements Callable<Integer> {
    private static final int CONNECT_MILLIS = 3000;

    @Option(
            names = {"-c", "--controller-config-file"},
            paramLabel = "FILE",
            description = "Controller config file.")
    @Nullable
    Path controller;

    @Option(
            names = {"-r", "--router-config-file"},
            paramLabel = "FILE",
            description = "Config file of an enrolled router.")
    @Nullable
    Path router;

    @Option(names = "--verbose", description = "Also print the notes about the config files that are no mistakes.")
    boolean verbose;

    @Option(names = "--config-only", description = "Only check that the nodes would start with these files.")
    boolean configOnly;

    /** @param listening the port that the node itself opens for this address */
    private record Check(String key, TransportAddress address, int listening) {}

    @Override
    public Integer call() {
        if (controller == null && router == null) {
            throw new CommandFailure("nothing to verify: add -c CONTROLLER.yml, -r ROUTER.yml or both");
        }
        List<Check> checks = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<String> mistakes = new ArrayList<>();
        if (controller != null) {
            ControllerConfig config = ControllerConfigReader.read(controller);
            warnings.addAll(config.warnings());
            mistakes.addAll(config.mistakes());
            addChecks(config, checks);
        }
        if (router != null) {
            RouterSettings settings = RouterConfigReader.readForRun(router, warnings);
            mistakes.addAll(settings.mistakes());
            addChecks(settings, checks);
        }
        warnings.removeAll(mistakes);
        if (configOnly) {
            mistakes.forEach(mistake -> Invocation.out().println("WARN  " + mistake));
            return 0;
        }
        int failed = 0;
        try (Progress progress = Progress.of("connecting")) {
            mistakes.forEach(mistake -> progress.println("WARN  " + mistake));
            if (verbose) {
                warnings.forEach(warning -> progress.println("note: " + warning));
            } else if (!warnings.isEmpty()) {
                progress.println("note: --verbose shows further notes about the config files");
            }
            for (Check check : checks) {
                progress.step("connecting to " + check.address().hostAndPort());
                Optional<String> fault = fault(check.address());
                failed += fault.isPresent() ? 1 : 0;
                progress.println((fault.isPresent() ? "ERROR " : "OK    ") + check.key() + " "
                        + check.address().hostAndPort()
                        + fault.map(why -> " cannot be reached: " + why).orElse("")
                        + (check.listening() == check.address().port()
                                ? ""
                                : " (the node listens on port " + check.listening() + ", so this needs forwarding)"));
            }
        }
        Invocation.out()
                .println(checks.size() + " addresses, " + failed + " unreachable"
                        + (mistakes.isEmpty() ? "" : "; mistakes in the config files: " + mistakes.size()));
        return failed == 0 ? 0 : 1;
    }

    private static void addChecks(ControllerConfig config, List<Check> checks) {
        ControllerSettings.Control control = config.settings().control();
        checks.add(new Check("controller: ctrl.options.advertiseAddress", control.advertise(), control.bindPort()));
        config.web()
                .forEach(server -> server.bindPoints()
                        .forEach(point -> checks.add(new Check(
                                "controller: web '" + server.name() + "'",
                                TransportAddress.parse("tls:" + point.address()),
                                point.bindPort()))));
    }

    private static void addChecks(RouterSettings config, List<Check> checks) {
        config.controllers()
                .endpoints()
                .forEach(each -> checks.add(new Check("router: ctrl.endpoint", each, each.port())));
        config.link()
                .listeners()
                .forEach(each -> checks.add(new Check(
                        "router: link listener", each.advertise(), each.bind().port())));
        config.edge()
                .ifPresent(edge -> edge.listeners()
                        .forEach(each -> checks.add(new Check(
                                "router: edge listener",
                                each.advertise(),
                                each.bind().port()))));
    }

    /** Clients try each address of a name, so one is enough. */
    private static Optional<String> fault(TransportAddress address) {
        Optional<String> fault = Optional.empty();
        try {
            for (InetAddress host : InetAddress.getAllByName(address.host())) {
                try (Socket socket = new Socket()) {
                    socket.connect(new InetSocketAddress(host, address.port()), CONNECT_MILLIS);
                    return Optional.empty();
                } catch (IOException e) {
                    fault = fault.or(() -> Optional.of(Explanation.of(e)));
                }
            }
            return fault;
        } catch (UnknownHostException e) {
            return Optional.of(Explanation.of(e));
        }
    }
}
