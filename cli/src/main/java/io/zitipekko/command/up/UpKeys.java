package io.zitipekko.command.up;

import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.pkcs11.Pkcs11Exception;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys of an {@link UpHome} that are in PKCS #11 tokens. */
record UpKeys(UpHome home) {
    private static final int MAX_BYTES = 1 << 20;

    /** The key file of the router that {@code up} configures. */
    Path routerKey() {
        return home.routerCertificates().resolve("key");
    }

    List<Pkcs11Url> inTokens() {
        return Stream.concat(home.identityFiles().stream(), Stream.of(routerKey()))
                .flatMap(file -> urlIn(file).stream())
                .toList();
    }

    /** The URL in an identity file or in the router's key file. Whoever loads an unusable file reports it. */
    Optional<Pkcs11Url> urlIn(Path file) {
        try {
            String key = file.equals(routerKey())
                    ? SavedText.readAscii(file, MAX_BYTES)
                    : ZitiIdentityFile.read(file).key();
            return Optional.ofNullable(key).filter(Pkcs11Url::is).map(Pkcs11Url::parse);
        } catch (IOException | IllegalArgumentException | Pkcs11Exception unusable) {
            return Optional.empty();
        }
    }

    /** A unit may repeat the option of the first run. But nobody shall believe that it has moved a key. */
    void requireEnrolledWith(Pkcs11Url wanted) {
        List<Pkcs11Url> present = inTokens();
        if (present.stream().noneMatch(wanted::hasTokenAndPinOf)) {
            throw new CommandFailure("--key takes effect only with a new token, from 'invite NAME --re-enroll'. "
                    + (present.isEmpty()
                            ? "The key in " + home.folder() + " is in a file"
                            : "To change only the PIN, slot or driver, edit the URL in " + home.folder()));
        }
    }
}
