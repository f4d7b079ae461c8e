package io.zitipekko.command.edge.login;

import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import javax.net.ssl.SSLContext;

/**
 * The files of the client certificate of a log-in. The session is valid only together with this certificate, so later commands read the files, too.
 *
 * @param identity path of an identity file, or empty
 * @param certificate path of a PEM file with the certificate and its issuers, or empty
 * @param key path of a PEM file with the certificate's key, or its URL in a token, or empty
 */
record KeyFiles(String identity, String certificate, String key) {
    static final KeyFiles NONE = new KeyFiles("", "", "");

    /** Makes the paths absolute, because later commands may start in another folder. */
    static KeyFiles of(Path identity, Path certificate, String key) {
        return new KeyFiles(
                absolute(identity), absolute(certificate), Pkcs11Url.is(key) ? key : absolute(Path.of(key)));
    }

    /** Leaves out the key, whose URL may have a PIN. */
    @Override
    public String toString() {
        return "KeyFiles[" + identity + certificate + "]";
    }

    private static String absolute(Path file) {
        return file.toString().isEmpty()
                ? ""
                : file.toAbsolutePath().normalize().toString();
    }

    boolean isEmpty() {
        return identity.isEmpty() && certificate.isEmpty();
    }

    /** Settings for TLS connections that trust the controllers under these authorities, and present the certificate, if there is one. */
    SSLContext tls(String caPem, ControllerCheck check) {
        return isEmpty()
                ? SslContexts.anonymousClientOfControllers(
                        TrustAnchors.of(Pem.certificates(caPem)).with(retirements()), Clock.systemUTC(), check)
                : SslContexts.client(load(caPem).dialingControllers(check));
    }

    Identity load(String caPem) {
        String source = identity.isEmpty() ? certificate : identity;
        try {
            IdentityConfig config = identity.isEmpty()
                    ? IdentityConfig.client(certificate, key, "pem:" + caPem)
                    : ofIdentityFile(caPem);
            return Identity.load(config).withRetirements(retirements());
        } catch (IOException e) {
            throw new CommandFailure(source + " cannot be read: " + Explanation.of(e), e);
        } catch (InvalidIdentityException e) {
            throw new CommandFailure("the certificate in " + source + " cannot be used: " + Explanation.of(e), e);
        }
    }

    private static KnownRetirements retirements() {
        return LoginFiles.retirements(LoginFiles.of(LoginFiles.selected()));
    }

    private IdentityConfig ofIdentityFile(String caPem) throws IOException {
        Path path = Path.of(identity);
        ZitiIdentityFile file = ServiceLogin.file().filter(path::equals).isPresent()
                ? ServiceLogin.read(path)
                : ZitiIdentityFile.read(path);
        if (file.cert() == null || file.key() == null) {
            throw new CommandFailure(
                    identity + " has no certificate: log in with a username (-u) or an external JWT (-e)");
        }
        return IdentityConfig.client(file.cert(), file.key(), "pem:" + caPem);
    }
}
