package io.zitipekko.command.pki;

import io.zitipekko.pki.PkiFolder;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.SpiffeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pki create root|intermediate|server|client|node} and {@code pki renew}: the certificates of a network. */
@Command(
        name = "pki",
        description = "Create and renew the certificate authorities and certificates of a network.",
        subcommands = {PkiCommand.Create.class, RenewCommand.class})
public final class PkiCommand {
    @Command(
            name = "create",
            description = "Create an authority or a certificate.",
            subcommands = {Root.class, Intermediate.class, Server.class, Client.class, Node.class})
    static final class Create {}

    static final class Where {
        @Option(names = "--pki-root", required = true, description = "Folder for authorities and certificates.")
        Path folder = Path.of("pki");

        PkiFolder open() {
            return new PkiFolder(folder);
        }
    }

    static final class Names {
        @Option(
                names = "--dns",
                split = ",",
                description = "DNS names in the certificate. An IP address counts as --ip.")
        List<String> dns = List.of();

        @Option(names = "--ip", split = ",", description = "IP addresses in the certificate.")
        List<String> ips = List.of();

        /** These names, or others if the user gave none. */
        Names orElse(List<String> others) {
            return dns.isEmpty() && ips.isEmpty() ? new Names().and(others) : this;
        }

        Names and(List<String> further) {
            Names all = new Names();
            all.dns = Stream.concat(dns.stream(), further.stream()).distinct().toList();
            all.ips = ips;
            return all;
        }

        /** Clients look for an address among the addresses only. */
        List<String> hosts() {
            return dns.stream()
                    .filter(name -> CertificateNames.literalAddress(name) == null)
                    .toList();
        }

        List<String> addresses() {
            return Stream.concat(
                            dns.stream().filter(name -> CertificateNames.literalAddress(name) != null), ips.stream())
                    .map(address -> address.replaceAll("^\\[|]$", ""))
                    .toList();
        }
    }

    static final class Spiffe {
        @Option(
                names = "--spiffe-id",
                description = "SPIFFE id in the certificate, e.g. spiffe://example/controller/ctrl1.")
        String spiffe = "";

        Optional<SpiffeId> id() {
            return spiffe.isEmpty() ? Optional.empty() : Optional.of(SpiffeId.parse(spiffe));
        }
    }

    @Command(name = "root", aliases = "ca", description = "Create a self-signed root authority.")
    static final class Root implements Runnable {
        @Mixin
        Where where = new Where();

        @Option(names = "--name", description = "Name of the authority (default: root-ca).")
        String name = "root-ca";

        @Option(
                names = "--trust-domain",
                required = true,
                description = "Trust domain of the network, without spiffe://.")
        String trustDomain = "";

        @Override
        public void run() {
            where.open().createRoot(name, trustDomain);
            System.out.println(where.open().chainFile(name, name));
        }
    }

    @Command(name = "intermediate", description = "Create an authority whose certificate another authority signs.")
    static final class Intermediate implements Runnable {
        @Mixin
        Where where = new Where();

        @Option(names = "--ca-name", description = "Authority that signs the certificate (default: root-ca).")
        String issuer = "root-ca";

        @Option(names = "--name", description = "Name of the new authority (default: intermediate-ca).")
        String name = "intermediate-ca";

        @Option(
                names = "--trust-domain",
                required = true,
                description = "Trust domain of the network, without spiffe://.")
        String trustDomain = "";

        @Override
        public void run() {
            where.open().createIntermediate(issuer, name, trustDomain);
            System.out.println(where.open().chainFile(name, name));
        }
    }

    /** Common options of server, client and node certificates. */
    abstract static class Leaf implements Runnable {
        @Mixin
        Where where = new Where();

        @Mixin
        Spiffe spiffe = new Spiffe();

        @Option(names = "--ca-name", description = "Authority that signs the certificate (default: intermediate-ca).")
        String issuer = "intermediate-ca";

        @Option(
                names = "--name",
                required = true,
                description = "Common name of the certificate. It is the id of the node.")
        String name = "";

        @Option(names = "--file", description = "File name without extension (default: the common name).")
        String file = "";

        @Option(
                names = "--force",
                description =
                        "Replace the certificate with this name. The new one has the same key. It also has the same DNS"
                                + " names and IP addresses if you give neither, and the same SPIFFE id if you give none.")
        boolean force;

        @Option(
                names = "--private-key-size",
                paramLabel = "BITS",
                description =
                        "Make a new RSA key of this size, e.g. 2048 (default: a key on the curve P-256). Old SDKs need it"
                                + " at the controllers.")
        int rsaBits;

        PkiFolder folder() {
            PkiFolder folder = force ? where.open().replacing() : where.open();
            return rsaBits == 0 ? folder : folder.withRsaKeys(rsaBits);
        }

        String file() {
            return file.isEmpty() ? name : file;
        }
    }

    @Command(name = "server", description = "Create a server certificate.")
    static final class Server extends Leaf {
        @Mixin
        Names names = new Names();

        @Override
        public void run() {
            System.out.println(
                    folder().createServer(issuer, file(), name, names.hosts(), names.addresses(), spiffe.id()));
        }
    }

    @Command(name = "client", description = "Create a client certificate.")
    static final class Client extends Leaf {
        @Override
        public void run() {
            System.out.println(folder().createClient(issuer, file(), name, spiffe.id()));
        }
    }

    @Command(name = "node", description = "Create the certificate of a controller, which is both server and client.")
    static final class Node extends Leaf {
        @Mixin
        Names names = new Names();

        @Override
        public void run() {
            System.out.println(
                    folder().createNode(issuer, file(), name, names.hosts(), names.addresses(), spiffe.id()));
        }
    }
}
