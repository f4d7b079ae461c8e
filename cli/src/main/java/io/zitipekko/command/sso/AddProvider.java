package io.zitipekko.command.sso;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.PersonBody;
import io.zitipekko.bodies.SsoProviderBody;
import io.zitipekko.bodies.SsoTrial;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.credentials.TrialLogin;
import io.zitipekko.command.edge.login.JoinUrl;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.ProgramName;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sso add}. Stores nothing unless the trial login works. */
@Command(
        name = "add",
        description = "Add an OIDC provider, after one trial login. With --built-in, the server is its own provider.")
final class AddProvider implements Runnable {
    @Parameters(paramLabel = "NAME", description = "Name of the provider.")
    String name = "";

    @Option(
            names = "--issuer",
            paramLabel = "URL",
            description = "The provider's issuer (default for Google: its own).")
    String issuer = "";

    @Option(
            names = "--preset",
            paramLabel = "PRODUCT",
            description =
                    "google, entra, okta, keycloak, authentik, gitea, forgejo, gitlab, zitadel, dex, authelia, pocket-id, kanidm or"
                            + " generic (default: by the issuer's discovery document).")
    String preset = "";

    @Option(
            names = "--replaces",
            paramLabel = "NAME",
            description = "A removed provider. Its rules for groups, and the names of its people, pass to this one.")
    String replaces = "";

    @Option(
            names = "--same-groups",
            negatable = true,
            description =
                    "Whether its groups are the network's local groups of the same names, and get their rules. Otherwise they get NAME as a prefix.")
    @Nullable
    Boolean sameGroups;

    @Option(
            names = "--force",
            description =
                    "Take a NAME that rules have as an organization. group:NAME:TEAM then means this provider's TEAM in commands and"
                            + " files. Stored rules keep their group. With --admin: take the name of a deleted person.")
    boolean force;

    @Mixin
    SsoOptions options = new SsoOptions();

    @Option(
            names = "--built-in",
            description = "Keep the accounts on this server, each with a password and a TOTP app. Needs --admin.")
    boolean builtIn;

    @Option(
            names = "--admin",
            paramLabel = "PERSON",
            description = "With --built-in: the first administrator, who gets a link.")
    String admin = "";

    @Option(names = "--device", description = "Make the trial login with a device code.")
    boolean device;

    @Option(names = "--no-trial", description = "Skip the trial login.")
    boolean noTrial;

    @Override
    public void run() {
        if (builtIn || !admin.isEmpty()) {
            addBuiltIn();
            return;
        }
        String product = preset.toLowerCase(Locale.ROOT);
        String url = issuer.isEmpty() && product.equals("google") ? "https://accounts.google.com" : issuer.strip();
        if (url.isEmpty() || options.clientId == null) {
            throw new CommandFailure("add --issuer URL and --client-id ID: the provider shows both for your client");
        }
        if (!options.hasRule()) {
            throw new CommandFailure("say who may join: add --domain DOMAIN, --group GROUP, or --anyone");
        }
        SavedLogin login = SavedLogin.load();
        ManagementClient client = login.client();
        SsoProviderBody.Patch body = options.given(client)
                .name(Optional.of(name))
                .issuer(Optional.of(url))
                .preset(Optional.of(product))
                .replaces(Optional.of(replaces).filter(former -> !former.isEmpty()))
                .sameGroups(Optional.ofNullable(sameGroups))
                .force(Optional.of(force).filter(given -> given))
                .build();
        if (!noTrial) {
            Function<SsoTrial.Request, JsonNode> trial = request -> client.create(
                    SsoCommand.PROVIDERS + "/trial", Bodies.json(body).<ObjectNode>setAll(Bodies.json(request)));
            String token = new TrialLogin(trial.apply(new SsoTrial.Request(Optional.empty(), Optional.empty())), device)
                    .token(grant -> Bodies.read(
                                    trial.apply(new SsoTrial.Request(Optional.empty(), Optional.of(grant))),
                                    SsoTrial.class)
                            .redeemed()
                            .orElseGet(MissingNode::getInstance));
            SsoCommand.printTrial(trial.apply(new SsoTrial.Request(Optional.of(token), Optional.empty())));
        }
        String id = client.create(SsoCommand.PROVIDERS, body).path("id").asText();
        SsoProviderBody added = client.get(SsoCommand.PROVIDERS + "/" + id, SsoProviderBody.class);
        Invocation.out()
                .println("Added provider " + name + " (preset "
                        + added.preset() + "). Who may join: "
                        + TerminalText.line(SsoCommand.rule(added)) + ".");
        if (added.heldBack() != null) {
            Invocation.out()
                    .println(TerminalText.line("Its groups are written group:"
                            + added.groupPrefix() + ":NAME, because "
                            + added.heldBack() + "."));
        }
        SsoCommand.printCaution(added);
        SsoCommand.printUnbound(added);
        SsoCommand.printApps(added);
        printJoin(login, client);
    }

    private void addBuiltIn() {
        if (!builtIn || admin.isEmpty()) {
            throw new CommandFailure(
                    "--built-in and --admin PERSON go together. For another provider's administrators, use --admin-group");
        }
        if (!issuer.isEmpty() || !preset.isEmpty() || options.clientId != null || options.hasRule()) {
            throw new CommandFailure(
                    "the built-in provider takes no issuer, preset, client or rule: everybody with an account may join");
        }
        SavedLogin login = SavedLogin.load();
        ManagementClient client = login.client();
        SsoProviderBody.Patch body = options.given(client)
                .name(Optional.of(name))
                .preset(Optional.of("built-in"))
                .build();
        String id = client.create(SsoCommand.PROVIDERS, body).path("id").asText();
        try {
            AccountCommand.send(
                    client,
                    new PersonBody.AccountRequest(
                            admin,
                            Optional.empty(),
                            Optional.of(true),
                            Optional.empty(),
                            Optional.of(true).filter(_ -> force)));
        } catch (RuntimeException refused) {
            // The same command must work again, with a better name.
            client.deleteIfPresent(SsoCommand.PROVIDERS, id);
            throw refused;
        }
        Invocation.out()
                .println("Added the built-in provider " + name + ". Give each further person an account with:\n  "
                        + ProgramName.typed() + " sso account NAME --group GROUP");
        SsoProviderBody added = client.get(SsoCommand.PROVIDERS + "/" + id, SsoProviderBody.class);
        SsoCommand.printCaution(added);
        SsoCommand.printApps(added);
        printJoin(login, client);
    }

    private void printJoin(SavedLogin login, ManagementClient client) {
        JoinUrl.of(login, client).ifPresent(address -> {
            if (!builtIn) {
                Invocation.out()
                        .println(
                                "For the portal and the dashboard, also register this redirect URI at the provider:\n  "
                                        + URI.create(address).resolve("/dashboard/"));
            }
            boolean several =
                    client.list(SsoCommand.PROVIDERS, "limit 2").path("data").size() > 1;
            Invocation.out()
                    .println("People join with:\n  " + ProgramName.typed() + " up " + Launcher.quoted(address)
                            + (several
                                    ? " --signer " + Launcher.quoted(name)
                                            + "\nThe people of the other providers must name theirs too."
                                    : ""));
        });
    }
}
