package io.zitipekko.command.pki;

import io.zitipekko.pki.IssuedCertificate;
import io.zitipekko.pki.PkiException;
import io.zitipekko.transport.identity.CertificateNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pki renew}: replaces certificates by new ones with the same keys and names. */
@Command(
        name = "renew",
        description = "Renew certificates. They keep their keys, and the names that you do not change. Also for"
                + " certificates that OpenZiti's 'ziti pki' made.")
final class RenewCommand implements Runnable {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "Files of the certificates, as the node's file names them: AUTHORITY/certs/NAME.chain.pem.")
    List<Path> files = List.of();

    @Mixin
    PkiCommand.Names names = new PkiCommand.Names();

    @Option(
            names = "--add-dns",
            split = ",",
            paramLabel = "<dns>",
            description = "Further DNS names or IP addresses. The certificate keeps those that it has.")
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
            System.out.println(files.get(i) + ": until " + made.getNotAfter().toInstant());
        }
    }

    private static IssuedCertificate issued(Path file) {
        if (!Files.isReadable(file)) {
            throw new PkiException(file + " does not exist or cannot be read: name the file of the certificate, as the"
                    + " node's file does, and run this command as the node's user");
        }
        return IssuedCertificate.at(file)
                .orElseThrow(() -> new PkiException(file + " is not beside the key of its authority (expected:"
                        + " PKI/AUTHORITY/certs/NAME.chain.pem and PKI/AUTHORITY/keys/AUTHORITY.key): renew it where"
                        + " that key is"));
    }
}
