package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.Given;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for external JWT signers: identity providers whose tokens the network accepts. */
public final class SignerCommands {
    static final String COLLECTION = "external-jwt-signers";
    private static final int MAX_PEM = 1 << 20;

    private SignerCommands() {}

    static final class Fields {
        @Option(
                names = {"-a", "--audience"},
                description = "Required audience (aud claim).")
        @Nullable
        String audience;

        @Option(
                names = {"-u", "--jwks-endpoint"},
                paramLabel = "URL",
                description = "JWKS URL of the signer's public keys.")
        @Nullable
        String keysUrl;

        @Option(
                names = {"-f", "--cert-file"},
                paramLabel = "FILE",
                description = "Signing certificate file (PEM), instead of -u.")
        @Nullable
        Path certificateFile;

        @Option(
                names = {"-p", "--cert-pem"},
                paramLabel = "PEM",
                description = "Signing certificate as PEM text, instead of -f.")
        @Nullable
        String certificate;

        @Option(
                names = {"-k", "--kid"},
                description = "Key id (kid header) of its tokens; required with -f or -p.")
        @Nullable
        String keyId;

        @Option(
                names = {"-c", "--claims-property"},
                paramLabel = "CLAIM",
                description = "Claim that identifies the identity (default: sub).")
        @Nullable
        String claim;

        @Option(
                names = {"-x", "--external-id", "--use-external-id"},
                arity = "0..1",
                fallbackValue = "true",
                description = "Match the claim against the identity's external id instead of its id (default: true).")
        @Nullable
        Boolean externalIds;

        @Option(
                names = {"-e", "--enabled"},
                arity = "0..1",
                fallbackValue = "true",
                description = "Accept tokens from this signer (default: true).")
        @Nullable
        Boolean enabled;

        @Option(
                names = {"-y", "--external-auth-url"},
                paramLabel = "URL",
                description = "URL of the identity provider, where users log in.")
        @Nullable
        String url;

        @Option(
                names = "--client-id",
                paramLabel = "ID",
                description = "OIDC client id that SDKs use to request tokens.")
        @Nullable
        String clientId;

        @Option(names = "--scopes", split = ",", description = "OIDC scopes that SDKs request.")
        @Nullable
        List<String> scopes;

        @Option(
                names = "--target-token",
                converter = Choice.TargetToken.class,
                paramLabel = "ACCESS|ID",
                description = "Which token clients present: the access token or the ID token (default: ACCESS).")
        @Nullable
        String targetToken;

        @Option(
                names = "--enroll-to-cert",
                arity = "0..1",
                fallbackValue = "true",
                description = "Let the provider's users self-enroll and get a certificate.")
        @Nullable
        Boolean enrollToCertificate;

        @Option(
                names = "--enroll-to-token",
                arity = "0..1",
                fallbackValue = "true",
                description = "Let the provider's users self-enroll and log in with its tokens.")
        @Nullable
        Boolean enrollToToken;

        @Option(
                names = "--enroll-auth-policy",
                paramLabel = "NAME",
                description = "Auth policy for self-enrolled identities (default: the policy 'default').")
        @Nullable
        String enrollPolicy;

        @Option(
                names = "--enroll-name-claims-selector",
                paramLabel = "CLAIM",
                description = "Claim that holds the name of a self-enrolled identity (default: /sub).")
        @Nullable
        String enrollName;

        @Option(
                names = "--enroll-attr-claims-selector",
                paramLabel = "CLAIM",
                description = "Claim that holds the role attributes of a self-enrolled identity.")
        @Nullable
        String enrollAttributes;

        ObjectNode addTo(ObjectNode body, ManagementClient client) {
            if (certificateFile != null) {
                certificate = text(certificateFile);
            }
            if (certificate != null && keysUrl != null) {
                throw new CommandFailure("pass either a JWKS URL (-u) or a certificate (-f or -p), not both");
            }
            new Given(body)
                    .put("audience", audience)
                    .put("jwksEndpoint", keysUrl)
                    .put("certPem", certificate)
                    .put("kid", keyId)
                    .put("claimsProperty", claim)
                    .put("useExternalId", externalIds)
                    .put("enabled", enabled)
                    .put("externalAuthUrl", url)
                    .put("clientId", clientId)
                    .put("scopes", scopes)
                    .put("targetToken", targetToken)
                    .put("enrollToCertEnabled", enrollToCertificate)
                    .put("enrollToTokenEnabled", enrollToToken)
                    .put(
                            "enrollAuthPolicyId",
                            enrollPolicy == null ? null : client.resolve("auth-policies", enrollPolicy))
                    .put("enrollNameClaimsSelector", enrollName)
                    .put("enrollAttributeClaimsSelector", enrollAttributes);
            return body;
        }

        private static String text(Path file) {
            try {
                return SavedText.readAscii(file, MAX_PEM);
            } catch (IOException e) {
                throw new CommandFailure("-f " + file + " cannot be read: " + Explanation.of(e), e);
            }
        }
    }

    @Command(
            name = "ext-jwt-signer",
            aliases = "external-jwt-signer",
            description = "Create an external JWT signer: an identity provider whose tokens the network accepts.")
    public static final class Create extends Creation.Tagged {
        @Mixin
        Named named = new Named();

        @Parameters(index = "1", paramLabel = "ISSUER", description = "Required issuer (iss claim).")
        String issuer = "";

        @Mixin
        Fields fields = new Fields();

        @Override
        public void run() {
            if (fields.audience == null) {
                throw new CommandFailure(
                        "add -a AUDIENCE: without it, tokens issued for other applications would be accepted too");
            }
            ObjectNode body = JSON.objectNode()
                    .put("name", named.name)
                    .put("issuer", issuer)
                    .put("claimsProperty", "sub")
                    .put("useExternalId", true)
                    .put("enabled", true)
                    .put("targetToken", "ACCESS");
            create(COLLECTION, fields.addTo(body, client()));
        }
    }

    @Command(name = "ext-jwt-signer", aliases = "external-jwt-signer", description = "Update an external JWT signer.")
    public static final class Update extends Change.Tagged {
        @Option(
                names = {"-l", "--issuer"},
                description = "Required issuer (iss claim).")
        @Nullable
        String issuer;

        @Mixin
        Fields fields = new Fields();

        @Override
        public void run() {
            ManagementClient client = client();
            ObjectNode body = fields.addTo(JSON.objectNode(), client);
            change(client, COLLECTION, new Given(body).put("issuer", issuer).body());
        }
    }
}
