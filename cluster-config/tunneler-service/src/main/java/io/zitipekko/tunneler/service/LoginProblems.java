package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out why a network does not serve one of the tunneler's identities. Blocks. */
record LoginProblems(Tunneler tunneler) {
    /** Those that a controller refuses. Only {@code up} knows them. */
    Stream<TunnelerStatus.Login> refused() {
        return tunneler.up().stream().flatMap(up -> up.logins().refused());
    }

    Optional<TunnelerStatus.Login> refused(ServedIdentity identity) {
        return refused().filter(login -> login.file().equals(identity.key())).findAny();
    }

    /** Says in a clause that the identity of this service is refused. */
    Optional<String> ofService(String service) {
        return tunneler.table()
                .named(service)
                .flatMap(dialed -> refused(dialed.identity()))
                .map(LoginProblems::summary);
    }

    static String summary(TunnelerStatus.Login refused) {
        return refused.expired() ? "your login has expired" : "this machine cannot log in";
    }

    /** Asks the network now. Empty if it serves the identity. */
    Optional<String> check(ServedIdentity identity) {
        Optional<String> problem = Foreground.await(identity.overlay().check()).or(identity.catalog()::problem);
        if (problem.isEmpty() || tunneler.context(identity).isPresent()) {
            return problem;
        }
        // Before the first login, only the SSO logins know why no controller responds.
        return tunneler.up().flatMap(up -> up.logins().failure(identity.key())).or(() -> problem);
    }

    /** @throws CommandFailure with the reason if the network does not serve the identity */
    ZitiContext requireConnected(ServedIdentity identity) {
        Optional<String> problem = check(identity);
        Optional<ZitiContext> context = tunneler.context(identity);
        if (problem.isEmpty() && context.isPresent()) {
            return context.get();
        }
        throw new CommandFailure(refused(identity)
                .map(TunnelerStatus.Login::text)
                .or(() -> problem.map(text -> withNetwork(identity, text)))
                .orElse("not logged in"));
    }

    /** Names the network before its problem, if the machine is in several. */
    String withNetwork(ServedIdentity identity, String problem) {
        Optional<String> network = tunneler.table().owners().toName(identity.key());
        return network.map(name -> "network " + name + ": ").orElse("") + NetworkText.of(problem);
    }
}
