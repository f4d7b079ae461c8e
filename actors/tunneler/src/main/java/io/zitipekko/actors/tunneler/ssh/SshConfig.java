package io.zitipekko.actors.tunneler.ssh;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.transport.control.OwnerLimit;
import io.zitipekko.transport.ssh.SshNames;
import java.util.Optional;

/** What a host needs of a service's {@value SshNames#CONFIG_TYPE}. */
public record SshConfig(String user, boolean perMachine) {

    /** @throws IllegalArgumentException when the config cannot be used */
    public static SshConfig of(Service service) {
        try {
            JsonNode json = JSON.readTree(service.configs().getOrDefault(SshNames.CONFIG_TYPE, "{}"));
            return new SshConfig(
                    SshNames.requireUser(json.path("user").asText()),
                    json.path("perMachine").asBoolean());
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(SshNames.CONFIG_TYPE + ": " + e.getOriginalMessage(), e);
        }
    }

    /** Why this machine does not host it. */
    public Optional<String> blocked(Optional<SshServer> server) {
        if (server.filter(SshServer::outdated).isPresent()) {
            // Logs and tables show no command for root.
            return Optional.of(SshServer.OUTDATED + ": 'status' on the host says what to do");
        }
        return server.filter(own -> own.users().contains(user)).isPresent()
                ? Optional.empty()
                : Optional.of(OwnerLimit.SSH.refusal("the Unix user " + user, SshNames.typed(user)));
    }

    public String instance(Service service, Catalog host) {
        return perMachine ? SshNames.address(service.name(), host.name()) : "";
    }
}
