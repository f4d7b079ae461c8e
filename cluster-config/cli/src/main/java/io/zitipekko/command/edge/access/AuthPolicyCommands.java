package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.Given;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Commands for authentication policies: which credentials may log in, and which second factors are required. */
public final class AuthPolicyCommands {
    private static final String COLLECTION = "auth-policies";

    private AuthPolicyCommands() {}

    static final class Fields {
        @Option(
                names = "--primary-cert-allowed",
                arity = "0..1",
                fallbackValue = "true",
                description = "Allow log-ins by certificate.")
        @Nullable
        Boolean certificates;

        @Option(
                names = "--primary-cert-expired-allowed",
                arity = "0..1",
                fallbackValue = "true",
                description = "Also allow expired certificates.")
        @Nullable
        Boolean expired;

        @Option(
                names = "--primary-ext-jwt-allowed",
                arity = "0..1",
                fallbackValue = "true",
                description = "Allow log-ins by tokens (JWT) of identity providers.")
        @Nullable
        Boolean tokens;

        @Option(
                names = "--primary-ext-jwt-allowed-signers",
                split = ",",
                paramLabel = "NAME",
                description = "Allow only tokens of these ext-jwt-signers (names or ids; default: all).")
        @Nullable
        List<String> signers;

        @Option(
                names = "--primary-updb-allowed",
                arity = "0..1",
                fallbackValue = "true",
                description = "Allow log-ins by user name and password.")
        @Nullable
        Boolean passwords;

        @Option(
                names = "--primary-updb-lockout-min",
                paramLabel = "MINUTES",
                description =
                        "Minutes for which too many wrong passwords disable an identity; 0: until an administrator"
                                + " enables it.")
        @Nullable
        Integer lockoutMinutes;

        @Option(
                names = "--primary-updb-max-attempts",
                description = "Number of wrong passwords that disables an identity; 0: no limit.")
        @Nullable
        Integer attempts;

        @Option(names = "--primary-updb-min-length", description = "Minimum length of passwords (default: 5).")
        @Nullable
        Integer length;

        @Option(
                names = "--primary-updb-req-mixed-case",
                arity = "0..1",
                fallbackValue = "true",
                description = "Passwords must contain upper-case and lower-case letters.")
        @Nullable
        Boolean mixedCase;

        @Option(
                names = "--primary-updb-req-numbers",
                arity = "0..1",
                fallbackValue = "true",
                description = "Passwords must contain a digit.")
        @Nullable
        Boolean digits;

        @Option(
                names = "--primary-updb-req-special",
                arity = "0..1",
                fallbackValue = "true",
                description = "Passwords must contain a character that is neither letter nor digit.")
        @Nullable
        Boolean special;

        @Option(
                names = "--secondary-req-ext-jwt-signer",
                paramLabel = "NAME",
                description = "Require a token of this ext-jwt-signer in each request, too; '' for none.")
        @Nullable
        String secondSigner;

        @Option(
                names = "--secondary-req-totp",
                arity = "0..1",
                fallbackValue = "true",
                description = "Require a one-time password at each log-in, too.")
        @Nullable
        Boolean oneTimePasswords;

        ObjectNode addTo(ObjectNode body, ManagementClient client) {
            new Given(body)
                    .put("primary.cert.allowed", certificates)
                    .put("primary.cert.allowExpiredCerts", expired)
                    .put("primary.extJwt.allowed", tokens)
                    .put(
                            "primary.extJwt.allowedSigners",
                            signers == null
                                    ? null
                                    : signers.stream()
                                            .filter(signer -> !signer.isBlank())
                                            .map(signer -> client.resolve(SignerCommands.COLLECTION, signer))
                                            .toList())
                    .put("primary.updb.allowed", passwords)
                    .put("primary.updb.lockoutDurationMinutes", lockoutMinutes)
                    .put("primary.updb.maxAttempts", attempts)
                    .put("primary.updb.minPasswordLength", length)
                    .put("primary.updb.requireMixedCase", mixedCase)
                    .put("primary.updb.requireNumberChar", digits)
                    .put("primary.updb.requireSpecialChar", special)
                    .put("secondary.requireTotp", oneTimePasswords)
                    .put(
                            "secondary.requireExtJwtSigner",
                            secondSigner == null || secondSigner.isBlank()
                                    ? secondSigner
                                    : client.resolve(SignerCommands.COLLECTION, secondSigner));
            return body;
        }
    }

    @Command(
            name = "auth-policy",
            description = "Create an authentication policy. It allows only the log-ins that you name.")
    public static final class Create extends Creation.Tagged {
        @Mixin
        Named named = new Named();

        @Mixin
        Fields fields = new Fields();

        @Override
        public void run() {
            ObjectNode body = JSON.createObjectNode().put("name", named.name);
            new Given(body)
                    .put("primary.cert.allowed", false)
                    .put("primary.cert.allowExpiredCerts", false)
                    .put("primary.extJwt.allowed", false)
                    .put("primary.extJwt.allowedSigners", List.<String>of())
                    .put("primary.updb.allowed", false)
                    .put("primary.updb.lockoutDurationMinutes", 0)
                    .put("primary.updb.maxAttempts", 0)
                    .put("primary.updb.minPasswordLength", 5)
                    .put("primary.updb.requireMixedCase", false)
                    .put("primary.updb.requireNumberChar", false)
                    .put("primary.updb.requireSpecialChar", false)
                    .put("secondary.requireTotp", false);
            create(COLLECTION, fields.addTo(body, client()));
        }
    }

    @Command(name = "auth-policy", description = "Change an authentication policy.")
    public static final class Update extends Change.Tagged {
        @Mixin
        Fields fields = new Fields();

        @Override
        public void run() {
            ManagementClient client = client();
            change(client, COLLECTION, fields.addTo(JSON.createObjectNode(), client));
        }
    }
}
