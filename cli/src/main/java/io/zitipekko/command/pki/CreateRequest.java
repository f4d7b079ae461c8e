package io.zitipekko.command.pki;

import io.zitipekko.terminal.Invocation;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pki create csr}. */
@Command(name = "csr", description = "Create a certificate signing request (CSR) for an existing key.")
final class CreateRequest implements Runnable {
    @Mixin
    PkiCommand.Where where = new PkiCommand.Where();

    @Option(
            names = "--key-name",
            paramLabel = "NAME",
            required = true,
            description = "A CA, whose own key is used; with --ca-name, a key in that CA's folder.")
    String key = "";

    @Option(names = "--ca-name", description = "CA in whose folder the key is kept.")
    String issuer = "";

    @Option(
            names = "--csr-file",
            paramLabel = "NAME",
            description = "File name without extension (default: ${DEFAULT-VALUE}).")
    String file = "csr";

    @Option(
            names = "--csr-name",
            paramLabel = "NAME",
            description = "Common name of the subject (default: the key's name).")
    String name = "";

    @Option(names = "--pki-organization", description = "Organization of the subject.")
    String organization = "";

    @Option(names = "--pki-organizational-unit", description = "Organizational unit of the subject.")
    String unit = "";

    @Option(names = "--pki-locality", description = "Locality of the subject.")
    String locality = "";

    @Option(names = "--pki-province", description = "State or province of the subject.")
    String province = "";

    @Option(names = "--pki-country", description = "Country code of the subject.")
    String country = "";

    /** OpenZiti accepts these, too. A CSR has neither value. */
    @Option(
            names = {"--expire-limit", "--max-path-len"},
            hidden = true)
    List<Integer> ofCertificates = List.of();

    @Override
    public void run() {
        String subject = Stream.of(
                        Map.entry("CN", name.isEmpty() ? key : name),
                        Map.entry("OU", unit),
                        Map.entry("O", organization),
                        Map.entry("L", locality),
                        Map.entry("ST", province),
                        Map.entry("C", country))
                .filter(part -> !part.getValue().isEmpty())
                .map(part -> part.getKey() + "=" + Rdn.escapeValue(part.getValue()))
                .collect(Collectors.joining(","));
        Invocation.out()
                .println(where.open()
                        .createRequest(issuer.isEmpty() ? key : issuer, key, file, new X500Principal(subject)));
    }
}
