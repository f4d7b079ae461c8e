package io.zitipekko.command.edge.login;

import io.zitipekko.command.systemd.Handover;
import io.zitipekko.command.systemd.ServerUnit;
import io.zitipekko.local.ServerHome;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Root's login on the machine of {@code server --service}. It is never saved, so it follows the server's keys and port. */
final class ServiceLogin {
    private static final String INLINE = "pem:";

    private ServiceLogin() {}

    /** The identity file of the server's administrator, if this is root on such a machine. */
    static Optional<Path> file() {
        return ServerUnit.homeForRoot().map(home -> home.resolve(ServerHome.ADMINISTRATOR_FILE));
    }

    static SavedLogin of(Path file) {
        ZitiIdentityFile identity = read(file);
        URI api = identity.controllers().getFirst();
        return SavedLogin.lasting(
                "https://" + api.getRawAuthority(),
                file,
                Objects.requireNonNull(identity.ca()).substring(INLINE.length()));
    }

    static ZitiIdentityFile read(Path file) {
        try {
            return selfContained(file, Handover.read(file));
        } catch (IOException e) {
            throw new CommandFailure(
                    "cannot read the server's login: " + Explanation.of(e) + ". Has " + ServerUnit.UNIT.name()
                            + " started?",
                    e);
        }
    }

    /** The service writes the file, and must not make root open another one, or load a PKCS #11 module. */
    static ZitiIdentityFile selfContained(Path file, String json) {
        ZitiIdentityFile identity = ZitiIdentityFile.parse(json);
        if (!Stream.of(identity.cert(), identity.key(), identity.ca())
                .allMatch(part -> part != null && part.startsWith(INLINE))) {
            throw new CommandFailure(file + " is not as the server writes it (expected: certificate, key and CA in the"
                    + " file itself): delete it, and restart " + ServerUnit.UNIT.name());
        }
        return identity;
    }
}
