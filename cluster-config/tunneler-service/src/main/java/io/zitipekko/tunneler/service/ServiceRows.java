package io.zitipekko.tunneler.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.tunneler.protocol.ServiceRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks controllers which services their identities may dial, host or ask for. Blocks. */
public final class ServiceRows {
    private ServiceRows() {}

    /** Those that can be used come first. */
    public static List<ServiceRow> of(Collection<ZitiContext> identities) {
        List<ServiceRow> usable = identities.stream()
                .flatMap(
                        ziti -> Foreground.await(ziti.services(List.of("intercept.v1", SshNames.CONFIG_TYPE))).stream())
                .sorted(Comparator.comparing(ServiceDetail::name))
                .map(ServiceRows::row)
                .toList();
        Set<String> known = usable.stream().map(ServiceRow::id).collect(Collectors.toCollection(HashSet::new));
        Stream<ServiceRow> requestable = identities.stream()
                .flatMap(ServiceRows::requestable)
                .filter(service -> known.add(service.id()))
                .sorted(Comparator.comparing(ServiceRow::name));
        return Stream.concat(usable.stream(), requestable).toList();
    }

    private static ServiceRow row(ServiceDetail service) {
        List<String> permissions = new ArrayList<>();
        if (service.mayDial()) {
            permissions.add("Dial");
        }
        if (service.mayBind()) {
            permissions.add("Bind");
        }
        return new ServiceRow(
                service.id(),
                service.name(),
                Optional.of(permissions),
                Optional.of(Bodies.tree(service.config())),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The services that this identity may ask for. */
    static Stream<ServiceRow> requestable(ZitiContext ziti) {
        JsonNode services = Foreground.await(ziti.get("diagnosis/requestable")
                .exceptionallyCompose(failure ->
                        // OpenZiti's controllers lack the operation.
                        ZitiException.unwrapped(failure) instanceof ApiException refused && refused.status() == 404
                                ? CompletableFuture.completedStage(MissingNode.getInstance())
                                : CompletableFuture.failedStage(failure)));
        return Bodies.readAll(services, ServiceRow.class).stream();
    }
}
