package io.zitipekko.command.pki;

import io.zitipekko.command.WithoutLogin;
import io.zitipekko.pki.IssuedCertificate;
import io.zitipekko.pki.PkiException;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.CertificateNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pki renew}: replaces certificates by new ones with the same keys and names. */
@WithoutLogin
@Command(
        name = "renew",
        description = "Renew certificates, keeping their keys and any SANs that you do not change. Also works on"
                + " certificates from OpenZiti's 'ziti pki'.")
final class RenewCommand implements Runnable {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "Certificate files, as named in the config file: CA/certs/NAME.chain.pem.")
    List<Path> files = List.of();

    @Mixin
    PkiCommand.Names names = new PkiCommand.Names();

    @Option(
            names = "--add-dns",
            split = ",",
            paramLabel = "<dns>",
            description = "DNS names or IP addresses to add to the existing SANs.")
    List<String> further = List.of();

    @Mixin
    PkiCommand.Spiffe spiffe = new PkiCommand.Spiffe();

    @Override
    public void run() {
        // Nothing changes if one of them cannot be renewed.
        List<IssuedCertificate> found = files.stream().map(RenewCommand::issued).toList();
        for (int i = 0; i < found.size(); i++) {
            PkiCommand.Names wanted = further.isEmpty()
                    ? names
                    : names.orElse(CertificateNames.hosts(found.get(i).certificate()))
                            .and(further);
            var made = found.get(i).renew(wanted.hosts(), wanted.addresses(), spiffe.id());
            Invocation.out()
                    .println(files.get(i) + ": expires at " + made.getNotAfter().toInstant());
        }
    }

    private static IssuedCertificate issued(Path file) {
        if (!Files.isReadable(file)) {
            throw new PkiException(
                    file + " does not exist or cannot be read: pass the certificate path from the config file, and run"
                            + " this command as the node's user");
        }
        return IssuedCertificate.at(file)
                .orElseThrow(() -> new PkiException(
                        file + ": the issuing CA's key was not found (expected: PKI/CA/certs/NAME.chain.pem and"
                                + " PKI/CA/keys/CA.key): renew the certificate where that key is"));
    }
}
