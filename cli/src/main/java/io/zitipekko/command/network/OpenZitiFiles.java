package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.PlanRequestBody;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.edge.login.LoginFlags;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.CommandFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code ops export} and {@code ops import}, with the files and flags of OpenZiti's commands. */
public final class OpenZitiFiles {
    private static final String KINDS =
            "Comma-separated kinds (default: all): ca, identity, edge-router, service, config, config-type,"
                    + " service-policy, edge-router-policy, service-edge-router-policy, external-jwt-signer, auth-policy, posture-check.";

    private OpenZitiFiles() {}

    enum Format {
        JSON,
        YAML
    }

    /** Reads a format in any letter case. */
    static final class FormatName implements ITypeConverter<Format> {
        @Override
        public Format convert(String text) {
            return Stream.of(Format.values())
                    .filter(format -> format.name().equalsIgnoreCase(text))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("'" + text + "' (expected: JSON or YAML)"));
        }
    }

    /** As in OpenZiti, these commands can log in just for themselves. */
    static final class OwnLogin {
        @Option(
                names = "--controller-url",
                paramLabel = "URL",
                description = "Log in at this controller instead of using the saved login.")
        String url = "";

        @Mixin
        LoginFlags flags = new LoginFlags();

        <T> T with(Function<NetworkApi, T> work) {
            boolean own = flags.hasCredentials() || !url.isEmpty();
            SavedLogin login = own ? flags.logIn(url).login() : SavedLogin.load();
            try {
                return work.apply(new NetworkApi(login));
            } finally {
                if (own && !flags.hasSessionToken()) {
                    login.endSession();
                }
            }
        }
    }

    private static JsonNode only(String kinds, JsonNode file) {
        List<String> named = List.of(kinds.toLowerCase(Locale.ROOT).split(" *, *"));
        return named.contains("all") || !(file instanceof ObjectNode sections)
                ? file
                : sections.retain(named.stream().map(OpenZitiFiles::section).toList());
    }

    private static String section(String kind) {
        return switch (kind) {
            case "ca", "certificate-authority" -> "certificateAuthorities";
            case "identity" -> "identities";
            case "edge-router", "er" -> "edgeRouters";
            case "service" -> "services";
            case "config" -> "configs";
            case "config-type" -> "configTypes";
            case "service-policy" -> "servicePolicies";
            case "edge-router-policy" -> "edgeRouterPolicies";
            case "service-edge-router-policy" -> "serviceEdgeRouterPolicies";
            case "external-jwt-signer", "ext-jwt-signer" -> "externalJwtSigners";
            case "auth-policy" -> "authPolicies";
            case "posture-check" -> "postureChecks";
            default -> throw new CommandFailure("unknown kind '" + kind + "'. " + KINDS);
        };
    }

    /** {@code ops export}. */
    @Command(name = "export", description = "Export entities in the format of 'ziti ops import'.")
    public static final class Export implements Runnable {
        @Parameters(arity = "0..1", paramLabel = "KINDS", description = KINDS)
        String kinds = "all";

        @Option(
                names = "--output-format",
                converter = FormatName.class,
                paramLabel = "FORMAT",
                description = "JSON (default) or YAML.")
        Format format = Format.JSON;

        @Option(
                names = {"-o", "--output-file"},
                paramLabel = "FILE",
                description = "Write to this file instead of standard output.")
        @Nullable
        Path file;

        @Mixin
        OwnLogin login = new OwnLogin();

        @Override
        public void run() {
            JsonNode content = only(kinds, login.with(api -> api.export(true)));
            YamlOutput.write(format == Format.YAML ? YamlOutput.of(content) : content.toPrettyString() + "\n", file);
        }
    }

    /** {@code ops import}. */
    @Command(
            name = "import",
            description =
                    "Create the entities of an exported file, all or none. Leaves existing ones alone; 'apply' updates them.")
    public static final class Import implements Callable<Integer> {
        @Parameters(index = "0", paramLabel = "FILE", description = "A file of 'ops export'.")
        Path file = Path.of("");

        @Parameters(index = "1", arity = "0..1", paramLabel = "KINDS", description = KINDS)
        String kinds = "all";

        @Option(
                names = "--input-format",
                converter = FormatName.class,
                paramLabel = "FORMAT",
                description = "JSON or YAML. Both are read without this option.")
        Format format = Format.JSON;

        @Mixin
        OwnLogin login = new OwnLogin();

        @Mixin
        JsonOutput json = new JsonOutput();

        @Spec
        @Nullable
        CommandSpec spec;

        @Override
        public Integer call() {
            NetworkYaml.Document document = NetworkYaml.read(file);
            PlanRequestBody request = NetworkApi.request(only(kinds, document.content()))
                    .createOnly(Optional.of(true))
                    .build();
            return login.with(api -> FileCommand.send(
                    api,
                    document,
                    request,
                    true,
                    json,
                    Objects.requireNonNull(spec).commandLine().getErr()));
        }
    }
}
