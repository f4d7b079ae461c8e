package io.zitipekko.command.pki;

import io.zitipekko.command.KeyOption;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.WithoutLogin;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.provider.NativeCryptography;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pki create root|intermediate|server|client|node} and its siblings: the certificates of a network. */
@Command(name = "pki", description = "Create, renew, rotate and retire CAs and certificates.")
@Subcommands({
    PkiCommand.Create.class,
    RenewCommand.class,
    RotateCommand.class,
    RetireCommand.class,
    ReplaceCommand.class,
    RevokePublicCommand.class
})
public final class PkiCommand {
    @WithoutLogin
    @Command(name = "create", description = "Create a CA, a certificate, a key or a CSR.")
    @Subcommands({
        Root.class,
        Intermediate.class,
        Server.class,
        Client.class,
        Node.class,
        CreateKey.class,
        CreateRequest.class
    })
    static final class Create {}

    static final class Where {
        @Option(
                names = "--pki-root",
                required = true,
                description = "PKI folder, which holds the CAs, certificates and keys.")
        Path folder = Path.of("pki");

        PkiFolder open() {
            return new PkiFolder(folder);
        }
    }

    static final class Names {
        @Option(names = "--dns", split = ",", description = "DNS SANs. IP addresses here are treated as --ip.")
        List<String> dns = List.of();

        @Option(names = "--ip", split = ",", description = "IP SANs.")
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
                    .map(HostPort::unbracketed)
                    .toList();
        }
    }

    static final class Spiffe {
        @Option(
                names = "--spiffe-id",
                paramLabel = "URI",
                description = "SPIFFE id (URI SAN), e.g. spiffe://example/controller/ctrl1.")
        String spiffe = "";

        Optional<SpiffeId> id() {
            return spiffe.isEmpty() ? Optional.empty() : Optional.of(SpiffeId.parse(spiffe));
        }
    }

    @Command(name = "root", aliases = "ca", description = "Create a self-signed root CA.")
    static final class Root implements Runnable {
        @Mixin
        Where where = new Where();

        @Mixin
        KeyOption token = new KeyOption();

        @Option(names = "--name", description = "Name of the CA (default: root-ca).")
        String name = "root-ca";

        @Option(
                names = "--trust-domain",
                required = true,
                description = "Trust domain of the network, without spiffe://.")
        String trustDomain = "";

        @Override
        public void run() {
            where.open().withToken(token.url()).createRoot(name, trustDomain);
            Invocation.out().println(where.open().chainFile(name, name));
        }
    }

    @Command(name = "intermediate", description = "Create an intermediate CA.")
    static final class Intermediate implements Runnable {
        @Mixin
        Where where = new Where();

        @Mixin
        KeyOption token = new KeyOption();

        @Option(names = "--ca-name", description = "Issuing CA (default: root-ca).")
        String issuer = "root-ca";

        @Option(names = "--name", description = "Name of the new CA (default: intermediate-ca).")
        String name = "intermediate-ca";

        @Option(
                names = "--trust-domain",
                required = true,
                description = "Trust domain of the network, without spiffe://.")
        String trustDomain = "";

        @Option(
                names = "--derive-key",
                description =
                        "Derive its key from the issuer's, so that this command gives the same key on every machine.")
        boolean derived;

        @Override
        public void run() {
            if (!derived) {
                where.open().withToken(token.url()).createIntermediate(issuer, name, trustDomain);
            } else if (token.url().isEmpty()) {
                where.open().deriveIntermediate(issuer, name, trustDomain);
            } else {
                throw new CommandFailure("--key and --derive-key exclude each other: leave one out");
            }
            Invocation.out().println(where.open().chainFile(name, name));
        }
    }

    /** Common options of server, client and node certificates. */
    abstract static class Leaf implements Runnable {
        @Mixin
        Where where = new Where();

        @Mixin
        Spiffe spiffe = new Spiffe();

        @Option(names = "--ca-name", description = "Issuing CA (default: intermediate-ca).")
        String issuer = "intermediate-ca";

        @Option(
                names = "--name",
                required = true,
                description = "Common name of the certificate, which is also the node id.")
        String name = "";

        @Option(names = "--file", description = "File name without extension (default: the common name).")
        String file = "";

        @Option(
                names = "--force",
                description =
                        "Replace an existing certificate, keeping its key. Its SANs are kept unless you pass --dns"
                                + " or --ip, and its SPIFFE id unless you pass --spiffe-id.")
        boolean force;

        @Option(
                names = "--private-key-size",
                paramLabel = "BITS",
                description = "Generate an RSA key of this size, e.g. 2048 (default: an EC P-256 key). Old SDKs need"
                        + " controllers with RSA keys.")
        int rsaBits;

        @Option(
                names = "--key-file",
                paramLabel = "NAME",
                description = "Use this key from 'pki create key' instead of a new one.")
        String key = "";

        @Mixin
        KeyOption token = new KeyOption();

        PkiFolder folder() {
            Optional<Pkcs11Url> url = token.url();
            if (url.isPresent() && (rsaBits != 0 || !key.isEmpty())) {
                throw new CommandFailure(
                        "--key cannot be combined with --key-file or --private-key-size: for an RSA key"
                                + " in a token, generate it with the token's own tool, and pass its id");
            }
            PkiFolder folder = (force ? where.open().replacing() : where.open()).withToken(url);
            if (!key.isEmpty()) {
                return folder.withKey(key);
            }
            if (rsaBits == 0) {
                return folder;
            }
            // The JDK takes many seconds to find large primes.
            NativeCryptography.install();
            return folder.withRsaKeys(rsaBits);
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
            Invocation.out()
                    .println(
                            folder().createServer(issuer, file(), name, names.hosts(), names.addresses(), spiffe.id()));
        }
    }

    @Command(name = "client", description = "Create a client certificate.")
    static final class Client extends Leaf {
        @Override
        public void run() {
            Invocation.out().println(folder().createClient(issuer, file(), name, spiffe.id()));
        }
    }

    @Command(name = "node", description = "Create a controller certificate, for both server and client authentication.")
    static final class Node extends Leaf {
        @Mixin
        Names names = new Names();

        @Override
        public void run() {
            Invocation.out()
                    .println(folder().createNode(issuer, file(), name, names.hosts(), names.addresses(), spiffe.id()));
        }
    }
}
