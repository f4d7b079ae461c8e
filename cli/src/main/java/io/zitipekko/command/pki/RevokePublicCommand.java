package io.zitipekko.command.pki;

import io.zitipekko.bodies.PublicRevocation;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.pem.Pem;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code pki revoke-public}: revokes a public certificate whose key no server has. */
@Command(
        name = "revoke-public",
        description =
                "Revoke a certificate of the public name or a web app at the ACME server, such as one that a thief has ordered.")
final class RevokePublicCommand implements Runnable {
    @Parameters(paramLabel = "CERT", description = "Certificate file, PEM or DER. Only the first of a chain counts.")
    Path file = Path.of("");

    @Override
    public void run() {
        X509Certificate certificate = RetireCommand.certificate(file);
        SavedLogin.load()
                .client()
                .network("POST", "public-revocations", Bodies.json(new PublicRevocation(Pem.write(certificate))));
        Invocation.out()
                .println("The certificate " + certificate.getSerialNumber().toString(16)
                        + " is revoked, or has expired.");
    }
}
