package io.zitipekko.command.fabric;

import com.google.protobuf.MessageLite;
import io.zitipekko.command.Progress;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementChannel;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.management.ManagementContentType;
import io.zitipekko.transport.management.proto.ComponentDetails;
import io.zitipekko.transport.management.proto.LinkState;
import io.zitipekko.transport.management.proto.RouterCircuitDetails;
import io.zitipekko.transport.management.proto.RouterLinkDetails;
import io.zitipekko.transport.management.proto.RouterTerminatorsDetails;
import io.zitipekko.transport.management.proto.TerminatorState;
import io.zitipekko.transport.management.proto.ValidateRouterDataModelRequest;
import io.zitipekko.transport.management.proto.ValidateRoutersRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric validate …}. The names are OpenZiti's. Exits with 1 if controller and routers disagree. */
@Command(
        name = "validate",
        description = "Check that the controller and its routers agree. Exits with 1 if they do not.")
@Subcommands({
    ValidateCommand.Circuits.class,
    ValidateCommand.Links.class,
    ValidateCommand.SdkTerminators.class,
    ValidateCommand.TunnelTerminators.class,
    ValidateCommand.DataModel.class,
    ValidateCommand.Connections.class,
    ValidateTerminators.class
})
public final class ValidateCommand {
    private ValidateCommand() {}

    /** One line about one thing that was compared. */
    record Finding(String text, boolean valid) {}

    /** The result for one router. {@code error} is empty unless it could not be asked. */
    record OfRouter(String name, String error, List<Finding> findings) {}

    /** A comparison with each selected router. */
    abstract static class Comparison implements Callable<Integer> {
        @Parameters(
                arity = "0..1",
                paramLabel = "FILTER",
                description = "Router filter, e.g. 'name=\"r1\"' (default: all routers).")
        String filter = "";

        @Option(
                names = {
                    "--include-valid",
                    "--include-valid-links",
                    "--include-valid-routers",
                    "--include-valid-terminators",
                    "--include-successes"
                },
                description = "Also print valid entries.")
        boolean includeValid;

        private final int contentType;

        Comparison(int contentType) {
            this.contentType = contentType;
        }

        MessageLite request() {
            return ValidateRoutersRequest.newBuilder().setFilter(filter).build();
        }

        abstract OfRouter read(Message result);

        boolean fixes() {
            return false;
        }

        @Override
        public Integer call() {
            int errors = 0;
            try (ManagementChannel channel = channel(fixes());
                    Progress progress = Progress.of("validating")) {
                long count = channel.validate(contentType, request());
                for (long i = 0; i < count; i++) {
                    progress.count(i, count);
                    errors += print(read(channel.next()), progress);
                }
                progress.println(count + " compared, " + errors + (errors == 1 ? " error" : " errors"));
            }
            return errors == 0 ? 0 : 1;
        }

        private int print(OfRouter result, Progress progress) {
            List<Finding> shown = result.findings().stream()
                    .filter(finding -> includeValid || !finding.valid())
                    .toList();
            if (!result.error().isEmpty()) {
                progress.println(result.name() + ": validation failed: " + result.error());
            } else if (includeValid || !shown.isEmpty()) {
                progress.println(result.name() + ":" + (shown.isEmpty() ? " valid" : ""));
            }
            shown.forEach(finding -> progress.println("  " + (finding.valid() ? "" : "ERROR ") + finding.text()));
            return (result.error().isEmpty() ? 0 : 1)
                    + (int) result.findings().stream()
                            .filter(finding -> !finding.valid())
                            .count();
        }
    }

    static ManagementChannel channel(boolean fixes) {
        ManagementClient client = SavedLogin.load().client();
        return (fixes ? client.requireWritable() : client).channel();
    }

    private static String error(boolean success, String message) {
        return success ? "" : message.isEmpty() ? "no reason given" : message;
    }

    @Command(name = "circuits", description = "Validate circuits.")
    static final class Circuits extends Comparison {
        Circuits() {
            super(ManagementContentType.VALIDATE_CIRCUITS_REQUEST);
        }

        @Override
        OfRouter read(Message result) {
            RouterCircuitDetails router = ManagementChannel.read(RouterCircuitDetails.parser(), result);
            List<Finding> findings = new ArrayList<>();
            router.getDetailsMap().forEach((id, circuit) -> {
                String missing = (circuit.getMissingInCtrl() ? ", unknown to the controller" : "")
                        + (circuit.getMissingInForwarder() ? ", unknown to the router" : "")
                        + (circuit.getMissingInEdge() ? ", edge connection missing" : "")
                        + (circuit.getMissingInSdk() ? ", unknown to the SDK" : "");
                findings.add(new Finding("circuit " + id + missing, missing.isEmpty()));
            });
            return new OfRouter(
                    router.getRouterName(), error(router.getValidateSuccess(), router.getMessage()), findings);
        }
    }

    @Command(name = "router-links", aliases = "links", description = "Validate links.")
    static final class Links extends Comparison {
        Links() {
            super(ManagementContentType.VALIDATE_LINKS_REQUEST);
        }

        @Override
        OfRouter read(Message result) {
            RouterLinkDetails router = ManagementChannel.read(RouterLinkDetails.parser(), result);
            List<Finding> findings = router.getLinkDetailsList().stream()
                    .map(link -> new Finding(
                            "link " + link.getLinkId() + (link.getDialed() ? " to " : " from ") + link.getDestRouterId()
                                    + (link.getDestConnected() ? "" : ", which is offline")
                                    + (link.getCtrlState() == LinkState.LINK_ESTABLISHED
                                            ? ""
                                            : ", unknown to the controller")
                                    + (link.getRouterState() == LinkState.LINK_ESTABLISHED
                                            ? ""
                                            : ", unknown to the router")
                                    + (link.getMessagesList().isEmpty()
                                            ? ""
                                            : ": " + String.join("; ", link.getMessagesList())),
                            link.getIsValid()))
                    .toList();
            return new OfRouter(
                    router.getRouterName(), error(router.getValidateSuccess(), router.getMessage()), findings);
        }
    }

    /** Compares terminators that a router announces. */
    abstract static class Hosted extends Comparison {
        Hosted(int contentType) {
            super(contentType);
        }

        @Override
        OfRouter read(Message result) {
            RouterTerminatorsDetails router = ManagementChannel.read(RouterTerminatorsDetails.parser(), result);
            List<Finding> findings = router.getDetailsList().stream()
                    .map(terminator -> new Finding(
                            "terminator " + terminator.getTerminatorId() + ", router state: "
                                    + terminator.getRouterState()
                                    + (terminator.getCtrlState() == TerminatorState.VALID
                                            ? ""
                                            : ", unknown to the controller"),
                            terminator.getIsValid()))
                    .toList();
            return new OfRouter(
                    router.getRouterName(), error(router.getValidateSuccess(), router.getMessage()), findings);
        }
    }

    @Command(
            name = "router-sdk-terminators",
            aliases = "sdk-terminators",
            description = "Validate the terminators of connected SDKs.")
    static final class SdkTerminators extends Hosted {
        SdkTerminators() {
            super(ManagementContentType.VALIDATE_SDK_TERMINATORS_REQUEST);
        }
    }

    @Command(name = "router-ert-terminators", description = "Validate the terminators of router tunnelers.")
    static final class TunnelTerminators extends Hosted {
        TunnelTerminators() {
            super(ManagementContentType.VALIDATE_TUNNEL_TERMINATORS_REQUEST);
        }
    }

    private static OfRouter component(Message result) {
        ComponentDetails component = ManagementChannel.read(ComponentDetails.parser(), result);
        List<Finding> findings = component.getErrorsList().stream()
                .map(error -> new Finding(error, false))
                .toList();
        return new OfRouter(
                component.getComponentName(),
                component.getValidateSuccess() || !findings.isEmpty() ? "" : "no reason given",
                findings);
    }

    @Command(name = "router-data-model", description = "Validate each router's data model.")
    static final class DataModel extends Comparison {
        @Option(names = "--fix", description = "Resync data models that differ.")
        boolean fix;

        @Option(
                names = "--validate-controller",
                arity = "0..1",
                fallbackValue = "true",
                defaultValue = "true",
                description = "Also validate the controller's own data model (default: ${DEFAULT-VALUE}).")
        boolean controller;

        DataModel() {
            super(ManagementContentType.VALIDATE_DATA_MODEL_REQUEST);
        }

        @Override
        boolean fixes() {
            return fix;
        }

        @Override
        MessageLite request() {
            return ValidateRouterDataModelRequest.newBuilder()
                    .setRouterFilter(filter)
                    .setValidateCtrl(controller)
                    .setFix(fix)
                    .build();
        }

        @Override
        OfRouter read(Message result) {
            return component(result);
        }
    }

    @Command(name = "identity-connection-statuses", description = "Validate which identities are connected.")
    static final class Connections extends Comparison {
        Connections() {
            super(ManagementContentType.VALIDATE_CONNECTIONS_REQUEST);
        }

        @Override
        OfRouter read(Message result) {
            return component(result);
        }
    }
}
