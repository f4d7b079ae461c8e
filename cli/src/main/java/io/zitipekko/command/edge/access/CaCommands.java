package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.Given;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for certificate authorities that do not belong to the network, but whose certificates it accepts. */
public final class CaCommands {
    private static final String COLLECTION = "cas";
    private static final int MAX_PEM = 1 << 20;
    private static final Duration PROOF_LIFE = Duration.ofMinutes(10);

    private CaCommands() {}

    private static String pem(Path file) {
        try {
            return SavedText.readAscii(file, MAX_PEM);
        } catch (IOException e) {
            throw new CommandFailure(file + " cannot be read: " + Explanation.of(e), e);
        }
    }

    static final class Fields {
        @Option(
                names = {"-e", "--auth"},
                arity = "0..1",
                fallbackValue = "true",
                description = "Allow authentication with certificates from this CA.")
        @Nullable
        Boolean logsIn;

        @Option(
                names = {"-u", "--autoca"},
                arity = "0..1",
                fallbackValue = "true",
                description =
                        "Allow auto-enrollment: any certificate from this CA can enroll, which creates an identity.")
        @Nullable
        Boolean enrolls;

        @Option(
                names = {"-o", "--ottca"},
                arity = "0..1",
                fallbackValue = "true",
                description = "Allow enrollment with a certificate from this CA and a one-time token.")
        @Nullable
        Boolean enrollsWithToken;

        @Option(
                names = {"-f", "--identity-name-format"},
                paramLabel = "FORMAT",
                description = "Name format for auto-enrolled identities, e.g. '[caName]-[commonName]'.")
        @Nullable
        String names;

        @Option(
                names = {"-l", "--location"},
                converter = Choice.ExternalIdClaim.class,
                description = "Certificate field that holds the external id: COMMON_NAME, SAN_URI or SAN_EMAIL.")
        @Nullable
        String location;

        @Option(
                names = {"-m", "--matcher"},
                converter = Choice.ExternalIdClaim.class,
                description = "Which values of that field to use: ALL, or those that match a PREFIX, SUFFIX or SCHEME.")
        @Nullable
        String matcher;

        @Option(
                names = {"-x", "--matcher-criteria"},
                description = "Prefix, suffix or scheme for --matcher.")
        @Nullable
        String matcherCriteria;

        @Option(
                names = {"-p", "--parser"},
                converter = Choice.ExternalIdClaim.class,
                description = "How to parse a value: NONE uses it as is, SPLIT splits it.")
        @Nullable
        String parser;

        @Option(
                names = {"-z", "--parser-criteria"},
                description = "Separator for --parser SPLIT.")
        @Nullable
        String parserCriteria;

        @Option(
                names = {"-d", "--index"},
                description = "Zero-based index of the result to use as the external id.")
        @Nullable
        Integer index;

        Given addTo(ObjectNode body) {
            return new Given(body)
                    .put("isAuthEnabled", logsIn)
                    .put("isAutoCaEnrollmentEnabled", enrolls)
                    .put("isOttCaEnrollmentEnabled", enrollsWithToken)
                    .put("identityNameFormat", names)
                    .put("externalIdClaim.location", location)
                    .put("externalIdClaim.matcher", matcher)
                    .put("externalIdClaim.matcherCriteria", matcherCriteria)
                    .put("externalIdClaim.parser", parser)
                    .put("externalIdClaim.parserCriteria", parserCriteria)
                    .put("externalIdClaim.index", index);
        }
    }

    @Command(
            name = "ca",
            description = "Register a third-party CA. Its certificates are accepted after 'edge verify ca'.")
    public static final class Create extends Creation.Tagged {
        @Mixin
        Named named = new Named();

        @Parameters(index = "1", paramLabel = "FILE", description = "CA certificate (PEM).")
        Path file = Path.of("");

        @Mixin
        RoleAttributes attributes = new RoleAttributes();

        @Mixin
        Fields fields = new Fields();

        @Override
        public void run() {
            ObjectNode body = JSON.objectNode()
                    .put("name", named.name)
                    .put("certPem", pem(file))
                    .put("isAuthEnabled", false)
                    .put("isAutoCaEnrollmentEnabled", false)
                    .put("isOttCaEnrollmentEnabled", false);
            body.set("identityRoles", texts(attributes.orEmpty()));
            if (fields.location != null) {
                body.putObject("externalIdClaim")
                        .put("matcher", "ALL")
                        .put("matcherCriteria", "")
                        .put("parser", "NONE")
                        .put("parserCriteria", "")
                        .put("index", 0);
            }
            fields.addTo(body);
            String id = create(COLLECTION, body);
            say("verification token: "
                    + client().get(COLLECTION + "/" + id)
                            .path("verificationToken")
                            .asText());
        }
    }

    @Command(name = "ca", description = "Update a third-party CA.")
    public static final class Update extends Change.Tagged {
        @Mixin
        Fields fields = new Fields();

        @Option(
                names = {"-a", "--identity-attributes"},
                split = ",",
                description = "Role attributes for auto-enrolled identities; '' for none.")
        @Nullable
        List<String> attributes;

        @Option(
                names = "--clear-external-id-claim",
                description = "Stop reading external ids from this CA's certificates.")
        boolean clear;

        @Override
        public void run() {
            ManagementClient client = client();
            ObjectNode body = fields.addTo(JSON.objectNode())
                    .put("identityRoles", attributes)
                    .body();
            if (clear) {
                body.putNull("externalIdClaim");
            }
            complete(body);
            String id = client.resolve(COLLECTION, entity);
            JsonNode now = client.get(COLLECTION + "/" + id);
            if (clear && !body.has("name")) {
                // OpenZiti removes a claim only together with another change, so send the present name, too.
                body.put("name", now.path("name").asText());
            } else if (!clear && now.path("externalIdClaim").isObject()) {
                // OpenZiti also removes a claim that the request does not mention. An empty object keeps it.
                body.withObjectProperty("externalIdClaim");
            }
            send(client, COLLECTION, id, body);
        }
    }

    @Command(
            name = "ca",
            description = "Prove that you hold a third-party CA's private key. Pass a certificate that the CA signed"
                    + " with the verification token as its common name, or pass the key, which never leaves this"
                    + " machine.")
    public static final class Verify implements Runnable {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name or id of the CA.")
        String entity = "";

        @Option(
                names = {"-c", "--cert"},
                paramLabel = "FILE",
                description = "Verification certificate (PEM).")
        Path certificate = Path.of("");

        @Option(
                names = {"-a", "--cacert"},
                paramLabel = "FILE",
                description = "CA certificate (PEM), for use with -k.")
        Path authority = Path.of("");

        @Option(
                names = {"-k", "--cakey"},
                paramLabel = "FILE|URL",
                description = "CA private key (PEM) or its pkcs11:// URL, used to sign the verification certificate.")
        String key = "";

        @Override
        public void run() {
            boolean made = !authority.toString().isEmpty() && !key.isEmpty();
            if (made != certificate.toString().isEmpty()) {
                throw new CommandFailure("pass either -c FILE, or both -a FILE and -k FILE");
            }
            ManagementClient client = SavedLogin.load().client();
            String id = client.resolve(COLLECTION, entity);
            String token =
                    client.get(COLLECTION + "/" + id).path("verificationToken").asText();
            client.verifyAuthority(id, made ? proof(token) : pem(certificate));
            Invocation.out().println("verified ca " + entity);
        }

        private String proof(String token) {
            try {
                Identity own = Identity.load(IdentityConfig.client(authority.toString(), key, null));
                return Pem.write(new CertificateAuthority(own.clientChain(), own.clientKey())
                        .issueClient(
                                CertificateSubject.of(token, KeyPairs.p256().getPublic(), AlternativeNames.NONE),
                                PROOF_LIFE));
            } catch (InvalidIdentityException | IllegalArgumentException e) {
                throw new CommandFailure("cannot use the CA key: " + Explanation.of(e), e);
            }
        }
    }

    /** {@code edge verify}. */
    @Command(name = "verify", description = "Verify a third-party CA.", subcommands = Verify.class)
    public static final class VerifyCommand {
        private VerifyCommand() {}
    }
}
