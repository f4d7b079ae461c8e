package io.zitipekko.command.server;

import io.zitipekko.actors.model.type.Ephemeral;
import io.zitipekko.command.AddressOption;
import io.zitipekko.command.DurationOption;
import io.zitipekko.command.LocalGroups;
import io.zitipekko.command.TableOutput;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code invite}: prints the command with which a machine joins the network. Everything else goes to standard error. */
@Command(
        name = "invite",
        description =
                "Invite a machine, a user or a router. Prints the command to run there, with an enrollment token.")
public final class InviteCommand implements Runnable {
    private static final String PLACEHOLDER = "TOKEN";

    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            description =
                    "Name of the identity, the router or the key. An existing identity may be given as id:ID. With --person, an optional label for the device.")
    String name = "";

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = ",",
            description =
                    "Role attribute, which policies match as #ROLE. Repeatable. Replaces the roles of an existing identity.")
    List<String> roles = List.of();

    @Option(
            names = "--person",
            paramLabel = "PERSON",
            description =
                    "Invite a new device of this person, who is created if needed. An SSO person's provider must allow OpenZiti's tunnelers.")
    @Nullable
    String person;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            split = LocalGroups.COMMA,
            splitSynopsisLabel = ",",
            description =
                    "With --person: a group, which policies match as group:GROUP. Repeatable. Replaces the person's groups.")
    @Nullable
    List<String> groups;

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            description = "Lifetime of the token, such as 30m or 7d (default: ${DEFAULT-VALUE}).")
    String expires = "1d";

    @Option(
            names = "--uses",
            paramLabel = "N",
            description =
                    "Create an enrollment key for up to N machines. Each gets its own identity, NAME-HOST-SUFFIX.")
    @Nullable
    Integer uses;

    @Option(names = "--ephemeral", description = "Delete each identity once it has stayed away for an hour.")
    boolean ephemeral;

    @Option(
            names = "--ephemeral-timeout",
            paramLabel = "DURATION",
            description = "Like --ephemeral, with another time; at least 10m.")
    String ephemeralTimeout = "";

    @Option(
            names = "--allow-target",
            paramLabel = "TARGET",
            description =
                    "Put this option of 'up' into the printed command, so that the machine hosts only this target, such as 127.0.0.1:5432. Repeatable.")
    List<String> targets = List.of();

    @Option(
            names = "--provider",
            paramLabel = "NAME",
            description =
                    "With --person and a new address: the SSO provider whose first login claims the person, or none (default: the one that has the address's domain).")
    @Nullable
    String provider;

    @Option(
            names = "--force",
            description =
                    "With --person: add them although nobody at the provider could claim them now, or a deleted person had the name.")
    boolean force;

    @Option(names = "--router", description = "Invite a router. Without --address it only dials out, as behind NAT.")
    boolean router;

    @Option(
            names = "--address",
            paramLabel = "HOST[:PORT]",
            description =
                    "With --router: where clients and other routers reach it (default port: 3022). Its certificates"
                            + " can have no other name.")
    String address = "";

    @Option(
            names = "--re-enroll",
            description = "Invite an enrolled identity or router again. Revokes its certificate at once.")
    boolean reEnroll;

    @Option(names = "--list", description = "List the enrollment keys and unused tokens.")
    boolean list;

    @Option(names = "--revoke", description = "Revoke the key or the unused token of NAME. Enrolled identities stay.")
    boolean revoke;

    @Mixin
    AppInvitation forApps = new AppInvitation();

    @Mixin
    TableOutput table = new TableOutput();

    private @Nullable Invitations invitations;

    @Override
    public void run() {
        check();
        if (list) {
            table.print(invitations().list());
        } else if (revoke) {
            invitations().revoke(name);
            Invocation.out().println("revoked the token of " + TerminalText.line(name));
        } else if (forApps.isRequested()) {
            forApps.requireWritable();
            forApps.write(arguments(wanted()), InviteCommand::note);
        } else {
            // The line is for another machine, where the program is installed.
            String limits = targets.stream()
                    .map(target -> " --allow-target " + Launcher.quoted(target))
                    .collect(Collectors.joining());
            String arguments = arguments(wanted()) + limits;
            Invocation.out().println("ziti-pekko up " + arguments);
            if (!router) {
                // Standard error often ends in a log, unless it is a terminal.
                noteInstallLines(Invocation.console() == null ? PLACEHOLDER + limits : arguments);
            }
        }
    }

    private void noteInstallLines(String token) {
        Map<String, String> lines = invitations().installLines();
        List<String> systems = Stream.of("Linux", "macOS")
                .filter(system -> lines.containsKey(system.toLowerCase(Locale.ROOT)))
                .toList();
        if (!systems.isEmpty()) {
            note("To install the client and join in one step, on " + String.join(" or ", systems) + ":");
            note("  " + lines.get(systems.getFirst().toLowerCase(Locale.ROOT)) + " up " + token);
        }
        if (lines.containsKey("windows")) {
            note("To install the client and join in one step, in Windows' Command Prompt:");
            note("  " + lines.get("windows") + " up " + token);
        }
        if (lines.containsKey("powershell")) {
            note("Or in PowerShell:");
            note("  " + lines.get("powershell") + " up " + token);
        }
        if (!lines.isEmpty() && token.startsWith(PLACEHOLDER)) {
            note("Replace " + PLACEHOLDER
                    + " with the token. It is filled in only at a terminal, so that no log gets it.");
        }
    }

    private void check() {
        boolean ofIdentities = uses != null || ephemeral || !ephemeralTimeout.isEmpty();
        refuse(list && (revoke || !name.isEmpty()), "--list takes neither a name nor --revoke");
        refuse(
                (list || revoke) && (ofIdentities || reEnroll || !roles.isEmpty()),
                "--list and --revoke create no token: leave out the other options");
        refuse(
                forApps.isRequested() && (list || revoke || router),
                "-o, --qr and --qr-file are for the token of an identity: leave out --list, --revoke and --router");
        refuse(
                !targets.isEmpty() && (list || revoke || forApps.isRequested()),
                "--allow-target is for the printed command: leave out --list, --revoke, -o and --qr");
        refuse(person == null && provider != null, "--provider needs --person");
        refuse(person == null && force, "--force needs --person");
        refuse(person == null && groups != null, "--group needs --person: give other identities a --role");
        refuse(
                person != null && (ofIdentities || router || reEnroll || list || revoke),
                "--person invites one new device: to revoke or re-enroll one, give its name from 'list people' instead");
        refuse(
                name.isBlank() && !list && uses == null && person == null,
                "no name given: pass one, as in 'invite db1' for a machine, or 'invite --person alice'");
        refuse(
                router && ofIdentities,
                "--uses and --ephemeral are for identities: for many routers, see 'fabric fleet create'");
        refuse(!router && !address.isEmpty(), "--address needs --router: identities open no port");
        refuse(uses != null && reEnroll, "--re-enroll is for one identity: leave out --uses");
        refuse(uses != null && uses < 1, "--uses " + uses + " (expected: 1 or more)");
    }

    private static void refuse(boolean wrong, String reason) {
        if (wrong) {
            throw new CommandFailure(reason);
        }
    }

    private Invitation wanted() {
        Duration lifetime = DurationOption.read("--expires", expires);
        refuse(lifetime.toMinutes() < 1, "--expires " + expires + " (expected: 1m or more)");
        Optional<Duration> timeout = ephemeralTimeout.isEmpty()
                ? Optional.of(Duration.ofHours(1)).filter(_ -> ephemeral)
                : Optional.of(DurationOption.read("--ephemeral-timeout", ephemeralTimeout));
        refuse(
                timeout.isPresent()
                        && Ephemeral.parse(GoDuration.text(timeout.get())).isEmpty(),
                "--ephemeral-timeout " + ephemeralTimeout + " (expected: " + Ephemeral.EXPECTED + ")");
        List<String> attributes = roles.stream()
                .map(role -> role.strip().replaceFirst("^#", ""))
                .filter(role -> !role.isEmpty())
                .toList();
        return new Invitation(attributes, lifetime, reEnroll, timeout);
    }

    private String arguments(Invitation wanted) {
        if (router) {
            if (address.isEmpty()) {
                return invitations().router(name, List.of(), wanted);
            }
            TransportAddress own = AddressOption.read(address, AddressOption.ROUTER_PORT);
            return invitations().router(name, List.of(own.host()), wanted) + " --address "
                    + Launcher.quoted(own.hostAndPort());
        }
        if (person != null) {
            return invitations().device(person.strip(), name, groups, provider, force, wanted);
        }
        if (uses == null) {
            return invitations().identity(name, wanted);
        }
        String key = name.isBlank() ? "key-" + UUID.randomUUID().toString().substring(0, 4) : name;
        String token = invitations().key(key, uses, wanted);
        note("the enrollment key '" + key + "' is shown only now; to revoke it: " + Launcher.typed()
                + " invite --revoke " + Launcher.quoted(key));
        return token;
    }

    private Invitations invitations() {
        if (invitations == null) {
            invitations = new Invitations(SavedLogin.load().client(), InviteCommand::note);
        }
        return invitations;
    }

    private static void note(String text) {
        Invocation.err().println(TerminalText.line(text));
    }
}
