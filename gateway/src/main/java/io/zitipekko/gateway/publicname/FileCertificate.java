package io.zitipekko.gateway.publicname;

import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A certificate in files that another program renews. Unusable files leave the last usable ones in force. */
public final class FileCertificate implements PublicCertificate {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(30);

    private final String host;
    private final PublicName.Files files;
    private volatile Optional<Identity> current = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();

    FileCertificate(String host, PublicName.Files files) {
        this.host = host;
        this.files = files;
        look();
    }

    /** @throws InvalidIdentityException unless the values hold a certificate for this host, and its key */
    public static Identity load(String host, String cert, String key) {
        Identity identity =
                Identity.load(new IdentityConfig(cert, key, null, null, null, List.of()).withClientCertAsServerCert());
        if (!identity.coversHost(host)) {
            throw new InvalidIdentityException("the certificate is for "
                    + CertificateNames.hosts(identity.clientChain().getFirst()) + " (expected: " + host + ")");
        }
        return identity;
    }

    @Override
    public Duration look() {
        try {
            current = Optional.of(load(host, files.cert(), files.key()));
            failure = Optional.empty();
        } catch (RuntimeException e) {
            failure = Optional.of("cannot use public.cert and public.key: " + Explanation.of(e));
        }
        return LOOK_EVERY;
    }

    @Override
    public Optional<Identity> current() {
        return current;
    }

    @Override
    public Optional<String> failure() {
        return failure;
    }
}
