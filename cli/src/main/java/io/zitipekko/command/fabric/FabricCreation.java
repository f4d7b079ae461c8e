package io.zitipekko.command.fabric;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.edge.CreateCommand;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.RoutingFields;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric create …}. The management API does not show such a service, so no policy can select it. */
@Command(name = "create", description = "Create a router, a service or a terminator in the fabric.")
@Subcommands({FabricCreation.Router.class, FabricCreation.Service.class, FabricCreation.Terminator.class})
public final class FabricCreation {
    private static final int MAX_PEM = 1 << 20;

    private FabricCreation() {}

    abstract static class InFabric extends Creation.Tagged {
        @Override
        protected ManagementClient client() {
            return super.client().inFabric();
        }
    }

    @Command(
            name = "router",
            description = "Create a router that has its certificate already, and needs no enrollment.")
    public static final class Router extends InFabric {
        @Parameters(
                paramLabel = "CERT",
                description = "The router's client certificate (PEM). Its common name is the id.")
        Path file = Path.of("");

        @Option(names = "--name", description = "Name of the router (default: its id).")
        String name = "";

        @Mixin
        FabricRouterFields fields = new FabricRouterFields();

        @Override
        public void run() {
            X509Certificate certificate = certificate();
            String id = CertificateNames.commonName(certificate);
            ObjectNode body = JSON.objectNode()
                    .put("id", id)
                    .put("name", name.isEmpty() ? id : name)
                    .put("fingerprint", Fingerprint.of(certificate).hex())
                    .put("cost", 0)
                    .put("noTraversal", false);
            create("routers", fields.addTo(body, client()).body());
        }

        private X509Certificate certificate() {
            try {
                return Pem.certificates(SavedText.readAscii(file, MAX_PEM)).getFirst();
            } catch (IOException | InvalidIdentityException e) {
                throw new CommandFailure(file + " cannot be read: " + Explanation.of(e), e);
            }
        }
    }

    @Command(name = "service", description = "Create a service that only the fabric knows. SDKs cannot dial it.")
    public static final class Service extends InFabric {
        @Mixin
        Named named = new Named();

        @Mixin
        RoutingFields fields = new RoutingFields();

        @Override
        public void run() {
            create(
                    "services",
                    fields.addTo(JSON.objectNode().put("name", named.name)).body());
        }
    }

    @Command(
            name = "terminator",
            description = "Create a terminator, which connects a service to a server through a router.")
    public static final class Terminator extends CreateCommand.Terminator {
        @Override
        protected ManagementClient client() {
            return super.client().inFabric();
        }

        @Override
        protected String defaultBinding() {
            return "edge_transport";
        }

        @Override
        protected String instanceField() {
            return "instanceId";
        }
    }
}
