package io.zitipekko.command.sso;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.SsoProviderBody;
import io.zitipekko.bodies.SsoTrial;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.Table;
import io.zitipekko.command.TableOutput;
import io.zitipekko.command.credentials.TrialLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.tls.SslContexts;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sso …}: the providers at which people log in. */
@Command(name = "sso", description = "Let people log in, with accounts or your company's login.")
@Subcommands({
    AddProvider.class,
    SsoCommand.ListProviders.class,
    SsoCommand.Update.class,
    SsoCommand.Test.class,
    AccountCommand.class,
    ScimCommand.class,
    ColleagueCommands.Prepare.class,
    ColleagueCommands.Merge.class,
    ApproveCommand.class,
    SsoCommand.Remove.class
})
public final class SsoCommand {
    static final String PROVIDERS = "sso-providers";

    private SsoCommand() {}

    static SsoProviderBody find(ManagementClient client, String name) {
        return Bodies.read(findJson(client, name), SsoProviderBody.class);
    }

    private static JsonNode findJson(ManagementClient client, String name) {
        String id = client.find(PROVIDERS, name)
                .orElseThrow(
                        () -> new CommandFailure("no SSO provider is named '" + name + "': 'sso list' shows them"));
        return client.get(PROVIDERS + "/" + id);
    }

    static String rule(SsoProviderBody provider) {
        if (isBuiltIn(provider)) {
            return "people with an account";
        }
        String domains = String.join(" or ", provider.domains());
        String groups = String.join(" or ", provider.joinGroups());
        if (provider.anyone()) {
            return "anyone";
        }
        return (domains.isEmpty() ? "" : "domain " + domains)
                + (domains.isEmpty() || groups.isEmpty() ? "" : ", and ")
                + (groups.isEmpty() ? "" : "group " + groups);
    }

    private static boolean isBuiltIn(SsoProviderBody provider) {
        return provider.preset().equals("built-in");
    }

    /** What the choice about OpenZiti's apps means, and how to change it. */
    static void printApps(SsoProviderBody provider) {
        String update = ProgramName.typed() + " sso update " + provider.name();
        long joined = provider.appDevices();
        Invocation.out()
                .println(
                        provider.allowsApps()
                                ? "OpenZiti's tunnelers for Macs, PCs and phones may join, through the portal."
                                : "OpenZiti's tunnelers may not join, so no phone can."
                                        + (joined == 0
                                                ? ""
                                                : " Devices that have joined with one and are now locked out: " + joined
                                                        + ".")
                                        + " To allow them:\n  " + update + " --apps");
    }

    static void printCaution(SsoProviderBody provider) {
        provider.caution().ifPresent(caution -> Invocation.out().println(TerminalText.line(caution)));
    }

    /** What logins that are not bound cost, and how to refuse them. */
    static void printUnbound(SsoProviderBody provider) {
        if (!provider.boundOnly()) {
            Invocation.out()
                    .println(
                            "Logins that are not bound to this network may join. So a foreign network at which somebody"
                                    + " logs in could use their token to enroll a device here, as that person. To refuse them,"
                                    + " and so device codes and OpenZiti's tunnelers that join by URL instead of from the portal:\n  "
                                    + ProgramName.typed() + " sso update "
                                    + provider.name() + " --bound-only"
                                    + (provider.deviceCodes() ? " --no-device-codes" : ""));
        }
    }

    /** Also names each configured group that the login lacks, because a misspelled one would admit nobody. */
    static void printTrial(JsonNode response) {
        SsoTrial trial = Bodies.read(response, SsoTrial.class);
        SsoTrial.Login login = trial.login()
                .orElseThrow(() ->
                        new CommandFailure("the provider has sent no ID token: add the scope openid to its client"));
        List<String> keys = login.groupKeys();
        Invocation.out()
                .println("The login of " + TerminalText.line(login.name()) + " works. "
                        + (trial.provider().groupsClaim() != null
                                ? "Its groups, as --allow takes them:" + (keys.isEmpty() ? " none" : "")
                                : "Logins set no groups."));
        keys.stream().sorted().forEach(key -> Invocation.out().println("  group:" + TerminalText.line(key)));
        login.advice().ifPresent(advice -> Invocation.out().println(TerminalText.line(advice)));
        if (!login.claims().isEmpty()) {
            Invocation.out().println("These claims came: " + TerminalText.line(String.join(", ", login.claims())));
        }
        if (!login.refusal().isEmpty()) {
            Invocation.out().println("This account may not join: " + TerminalText.line(login.refusal()) + ".");
        }
        login.missingGroups()
                .forEach(group -> Invocation.out()
                        .println("This login did not show the group '" + TerminalText.line(group)
                                + "': check its spelling."));
    }

    @Command(name = "list", description = "List the providers.")
    static final class ListProviders implements Runnable {
        @Mixin
        TableOutput output = new TableOutput();

        @Override
        public void run() {
            Table table = new Table(
                    "NAME",
                    "PRESET",
                    "ISSUER",
                    "WHO MAY JOIN",
                    "ADMIN GROUP",
                    "LOGIN PERIOD",
                    "DEVICE CODES",
                    "PEOPLE",
                    "APPS");
            for (SsoProviderBody provider :
                    Bodies.readAll(SavedLogin.load().client().get(PROVIDERS + "?limit=500"), SsoProviderBody.class)) {
                Duration period = Duration.ofSeconds(provider.loginPeriodSeconds());
                table.add(
                        provider.name(),
                        provider.preset(),
                        provider.issuer(),
                        rule(provider),
                        (isBuiltIn(provider) ? provider.groupPrefix() + ":" : "")
                                + Objects.toString(provider.adminGroup(), ""),
                        period.equals(Duration.ofDays(period.toDays()))
                                ? period.toDays() + "d"
                                : period.toString().substring(2).toLowerCase(Locale.ROOT),
                        provider.deviceCodes() ? "yes" : "no",
                        Integer.toString(provider.people()),
                        provider.allowsApps() ? "yes" : "no");
            }
            output.print(table);
        }
    }

    @Command(name = "update", description = "Change a provider. --domain, --group and --anyone replace the whole rule.")
    static final class Update implements Runnable {
        @Parameters(paramLabel = "NAME", description = "Name of the provider.")
        String name = "";

        @Mixin
        SsoOptions options = new SsoOptions();

        @Override
        public void run() {
            ManagementClient client = SavedLogin.load().client();
            ObjectNode body = Bodies.json(options.given(client).build());
            if (body.isEmpty()) {
                throw new CommandFailure("nothing to update: see --help for the options");
            }
            SsoProviderBody before = find(client, name);
            client.patch(PROVIDERS, before.entity().id(), body);
            SsoProviderBody changed = find(client, name);
            Invocation.out()
                    .println("Changed provider " + name + "."
                            + (options.hasRule() ? " Who may join: " + TerminalText.line(rule(changed)) + "." : ""));
            if (options.hasRule() && !changed.anyone()) {
                Invocation.out().println("The devices and browsers of everybody else are logged out.");
            }
            if (options.hasRule() || options.adminGroup != null || options.trustClaims != null) {
                printCaution(changed);
            }
            if (options.period != null) {
                Invocation.out()
                        .println("The period counts from each device's last login, also for its open connections."
                                + " Expired devices stay expired until their owners log in.");
            }
            if (options.boundOnly != null || options.deviceCodes != null) {
                printUnbound(changed);
            }
            if (options.authPolicy != null) {
                Invocation.out()
                        .println(
                                "The auth policy also counts for the devices and sessions that exist. If it demands TOTP,"
                                        + " each device needs a code, and so does each login to the portal.");
            }
            if (options.apps != null) {
                printApps(changed);
            }
        }
    }

    @Command(name = "test", description = "Try a login, and print its groups. Changes nothing.")
    static final class Test implements Runnable {
        @Parameters(paramLabel = "NAME", description = "Name of the provider.")
        String name = "";

        @Option(names = "--device", description = "Log in with a device code.")
        boolean device;

        @Override
        public void run() {
            SavedLogin login = SavedLogin.load();
            ManagementClient client = login.client();
            JsonNode settings = findJson(client, name);
            SsoProviderBody provider = Bodies.read(settings, SsoProviderBody.class);
            if (isBuiltIn(provider)) {
                throw new CommandFailure(
                        "the built-in provider has no trial login: log in at the portal. 'list people' shows the groups");
            }
            String token = new TrialLogin(settings, device)
                    .token(login.url(), SslContexts.anonymousClientOfControllers(login.caPem()));
            printTrial(client.create(
                    PROVIDERS + "/" + provider.entity().id() + "/trial",
                    new SsoTrial.Request(Optional.of(token), Optional.empty())));
        }
    }

    @Command(name = "remove", description = "Remove a provider.")
    static final class Remove implements Runnable {
        @Parameters(paramLabel = "NAME", description = "Name of the provider.")
        String name = "";

        @Option(names = "--with-people", description = "Also delete its people and their devices.")
        boolean withPeople;

        @Override
        public void run() {
            ManagementClient client = SavedLogin.load().client();
            SsoProviderBody provider = find(client, name);
            int people = provider.people();
            String count = people + (people == 1 ? " person" : " people");
            String returning =
                    " Whoever returns gets a new id, which web apps see as 'sub'. Revocations hold, and so do"
                            + " deactivations by SCIM, which become revocations.";
            if (people > 0 && !withPeople) {
                throw new CommandFailure("provider " + name + " has " + count
                        + ": add --with-people to delete them and their devices too." + returning
                        + (isBuiltIn(provider)
                                ? " To keep somebody, first move them with 'sso merge'. 'list people' names them."
                                : ""));
            }
            client.call("DELETE", PROVIDERS + "/" + provider.entity().id() + "?withPeople=" + withPeople, null);
            Invocation.out()
                    .println("Removed provider " + name + (people > 0 ? " and " + count + "." + returning : "."));
            long revoked = provider.revokedAccounts();
            if (revoked > 0) {
                Invocation.out()
                        .println("Revoked accounts at its issuer: " + revoked
                                + ". They stay revoked if you add it again."
                                + " 'list revoked-accounts' shows them, and 'revoke --undo' lets one in.");
            }
        }
    }
}
