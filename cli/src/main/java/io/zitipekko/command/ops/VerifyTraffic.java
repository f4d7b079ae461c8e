package io.zitipekko.command.ops;

import io.zitipekko.command.Progress;
import io.zitipekko.command.edge.login.LoginFlags;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ops verify traffic}. Names, role attributes and the test line are OpenZiti's, so either side can be its {@code ziti} program. */
@Command(
        name = "traffic",
        description = "Send a line through a temporary service, and check the reply. Deletes its entities afterwards.",
        footer = {
            "",
            "It uses the saved login, unless the options give credentials. The network's own router policies must cover the new identities and the service."
        })
final class VerifyTraffic implements Runnable {
    @Option(
            names = {"-m", "--mode"},
            paramLabel = "both|server|client",
            description =
                    "To test between two machines, run 'server' on one and 'client' on the other (default: both).")
    String mode = "both";

    @Option(
            names = {"-x", "--prefix"},
            description = "Start of the entities' names. Server and client need the same one (default: the time).")
    String prefix = "";

    @Option(names = "--cleanup", description = "First delete what an interrupted run with this prefix has left.")
    boolean cleanup;

    @Option(
            names = "--allow-multiple-servers",
            description = "Host the service beside another server with this prefix.")
    boolean several;

    @Option(names = "--controller-url", paramLabel = "URL", description = "Controller to log in to, with credentials.")
    String url = "";

    @Mixin
    LoginFlags flags = new LoginFlags();

    @Override
    public void run() {
        if (!Set.of("both", "server", "client").contains(mode)) {
            throw new CommandFailure("--mode '" + mode + "' (expected: both, server or client)");
        }
        if (prefix.isEmpty() && !mode.equals("both")) {
            throw new CommandFailure("--mode " + mode + " needs a --prefix, the same on both machines");
        }
        if (prefix.isEmpty()) {
            prefix = "verify-" + Instant.now().toEpochMilli();
        }
        boolean own = flags.hasCredentials() || !url.isEmpty();
        SavedLogin login = own ? flags.logIn(url).login() : SavedLogin.load();
        try (TemporaryEntities entities = new TemporaryEntities(new RefreshingLogin(login))) {
            verify(entities);
        } finally {
            if (own && !flags.hasSessionToken()) {
                login.endSession();
            }
        }
    }

    private void verify(TemporaryEntities entities) {
        String service = prefix + ".traffic";
        if (cleanup) {
            entities.deleteNamed("service-policies", prefix + ".dial", prefix + ".bind");
            entities.deleteNamed("identities", prefix + ".client", prefix + ".server");
            entities.deleteNamed("services", service);
        }
        try (Progress progress = Progress.of("creating the test service");
                TestTraffic traffic = new TestTraffic(service)) {
            if (!mode.equals("client")) {
                if (!several || !entities.exists("services", service)) {
                    entities.service(service);
                    entities.policy(prefix + ".bind", "Bind", service + ".binders", service);
                    entities.policy(prefix + ".dial", "Dial", service + ".dialers", service);
                }
                String name = prefix + ".server" + (several ? Long.toString(System.nanoTime()) : "");
                ZitiIdentityFile host = entities.identity(name, service + ".binders");
                progress.step("hosting " + service);
                CompletionStage<?> served = traffic.host(host);
                progress.println("hosting " + service);
                if (mode.equals("server")) {
                    progress.step("waiting for a client");
                    Foreground.await(served);
                    progress.println("traffic test passed: answered a client");
                    return;
                }
            } else if (!entities.exists("services", service)) {
                throw new CommandFailure(
                        "there is no service '" + service + "': start '--mode server' with this prefix first");
            }
            progress.step("dialing " + service);
            traffic.dial(entities.identity(prefix + ".client", service + ".dialers"));
            progress.println("traffic test passed: dialed " + service + " and got the reply");
        }
    }
}
