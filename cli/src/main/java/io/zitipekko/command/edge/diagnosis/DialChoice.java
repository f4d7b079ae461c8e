package io.zitipekko.command.edge.diagnosis;

import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.tunneler.diagnosis.DialSelection;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say which dial of a service is meant. */
final class DialChoice {

    @Option(
            names = "--instance",
            paramLabel = "NAME",
            description = "Instance name of the host, if the service's hosts have one.")
    String instance = "";

    @Option(
            names = "--address",
            paramLabel = "[udp:]HOST:PORT",
            description = "Address to dial, if the service has several (default: the first of its intercept.v1).")
    String address = "";

    DialSelection selection() {
        return new DialSelection(instance, address);
    }

    /** Empty if no tunneler runs. It makes only dials that a program could make, so none for a chosen instance. */
    <R extends Response> Optional<R> atTunneler(Request<R> request) {
        return instance.isEmpty() ? LocalTunneler.ask(request) : Optional.empty();
    }
}
