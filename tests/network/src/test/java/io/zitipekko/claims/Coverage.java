package io.zitipekko.claims;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.diagnosis.Availability;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.policy.verdict.BrowserOrigin;
import io.zitipekko.actors.model.policy.verdict.CommandOrigin;
import io.zitipekko.actors.model.policy.verdict.Origin;
import io.zitipekko.actors.model.policy.verdict.PortalOrigin;
import io.zitipekko.actors.model.policy.verdict.StoredOrigin;
import io.zitipekko.actors.model.policy.verdict.TokenOrigin;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.api.account.AccountRoutes;
import io.zitipekko.api.client.ClientApi;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.client.SessionCallers;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.ApiSettings;
import io.zitipekko.api.oidc.Issuers;
import io.zitipekko.api.oidc.OidcApi;
import io.zitipekko.api.oidc.OidcContext;
import io.zitipekko.api.oidc.RedirectRules;
import io.zitipekko.api.portal.PortalRoutes;
import io.zitipekko.api.request.AccessRequestRoutes;
import io.zitipekko.api.scim.ScimApi;
import io.zitipekko.command.Main;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Lists what the product has: commands, routes by which clients change something, stored types, and kinds of credential and
 * login. Each must be in {@code with-step.txt}, or have a reason in {@code without-step.txt}.
 */
final class Coverage {
    static final Set<String> WITH_STEP = read("with-step.txt");
    static final Set<String> WITHOUT_STEP = read("without-step.txt");

    /** Each by its name in those files, with the test of whether this run has used it. */
    private final Map<String, BooleanSupplier> things = new TreeMap<>();

    private final World world;

    Coverage(World world) {
        this.world = world;
        Map<Class<?>, List<String>> spellings = new HashMap<>();
        findCommands(Main.commandLine(), "", spellings);
        for (List<String> paths : spellings.values()) {
            things.put(
                    "command " + paths.get(0),
                    () -> world.network.used.stream()
                            .anyMatch(line -> paths.stream().anyMatch(path -> (line + " ").startsWith(path + " "))));
        }
        routes(world.network).forEach(this::addRoutes);
        for (EntityType<?> type : EntityTypes.all()) {
            things.put("type " + type.name(), () -> world.network.view().count(type) > 0);
        }
        for (Class<?> kind : Authenticator.Credential.class.getPermittedSubclasses()) {
            things.put(
                    "authenticator " + kind.getSimpleName(),
                    () -> world.network.view().all(Authenticators.TYPE).stream()
                            .anyMatch(stored -> kind.isInstance(stored.credential())));
        }
        addOrigins(Origin.class);
    }

    /** @param spellings the paths of each command, since several can lead to one class */
    private static void findCommands(CommandLine command, String path, Map<Class<?>, List<String>> spellings) {
        command.getSubcommands().forEach((name, sub) -> findCommands(sub, (path + " " + name).strip(), spellings));
        if (command.getSubcommands().isEmpty() || command.getCommand() instanceof Callable && !path.isEmpty()) {
            spellings
                    .computeIfAbsent(command.getCommand().getClass(), _ -> new ArrayList<>())
                    .add(path);
        }
    }

    private static Stream<ApiRoutes> routes(Network network) {
        ControllerContext controller = network.controller();
        ApiContext api = new ApiContext(
                network.overlay.applications(),
                ApiSettings.of("v2.1.0", "localhost:1280"),
                controller.model(),
                new SessionCallers(controller.model(), controller.sessions()),
                controller.events(),
                controller.clock());
        ClientContext client =
                new ClientContext(api, controller.sessions(), controller.fabric(), NetworkCa.of(controller.settings()));
        Issuers issuers =
                new Issuers(List.of("localhost:1280"), controller.settings().identity(), List.of());
        return Stream.of(
                ClientApi.routes(client),
                new AccessRequestRoutes(client).ofClients(),
                PortalRoutes.routes(client, _ -> Availability.DOWN, (_, _) -> new CompletableFuture<>()),
                ScimApi.routes(api),
                AccountRoutes.routes(client),
                OidcApi.routes(new OidcContext(
                        controller.oidc(),
                        issuers,
                        RedirectRules.DEFAULT,
                        "",
                        controller.sessions().authenticatorRenewals().growingChains())));
    }

    private void addRoutes(ApiRoutes routes) {
        for (ApiRoutes.Operation operation : routes.operations()) {
            if (!Set.of("GET", "HEAD", "OPTIONS").contains(operation.method())) {
                String route = operation.method() + " " + routes.basePath() + operation.path();
                Pattern call = Pattern.compile(route.replaceAll("\\{[^}]*}", "[^/]+"));
                things.put("route " + route, () -> world.network.used.stream().anyMatch(call.asMatchPredicate()));
            }
        }
    }

    private void addOrigins(Class<?> origin) {
        if (origin.isSealed()) {
            Stream.of(origin.getPermittedSubclasses()).forEach(this::addOrigins);
        } else {
            things.put(
                    "origin " + origin.getSimpleName(),
                    () -> world.credentials.stream()
                            .anyMatch(each -> each.works() && origin(each).equals(Optional.of(origin))));
        }
    }

    private static Optional<Class<?>> origin(Credential credential) {
        return credential instanceof Session session
                ? Optional.of(session.isOidc() ? TokenOrigin.class : StoredOrigin.class)
                : Optional.ofNullable(Map.<Class<?>, Class<?>>of(
                                DeviceKey.class, Origin.NextLogin.class,
                                Browser.class, BrowserOrigin.class,
                                PortalSession.class, PortalOrigin.class,
                                RootCommand.class, CommandOrigin.class)
                        .get(credential.getClass()));
    }

    Set<String> all() {
        return things.keySet();
    }

    /** Call it after each step, because a later one may delete what this one has stored. */
    void removeUsed(Set<String> names) {
        names.removeIf(name -> things.getOrDefault(name, () -> false).getAsBoolean());
    }

    private static Set<String> read(String name) {
        try (InputStream file = Objects.requireNonNull(Coverage.class.getResourceAsStream(name), name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(": ", 2))
                    .flatMap(line -> Stream.of(line[1].split(", ")).map(each -> line[0] + " " + each))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
