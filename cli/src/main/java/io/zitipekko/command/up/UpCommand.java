package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.WebUser;
import io.zitipekko.actors.tunneler.network.Network;
import io.zitipekko.command.KeyOption;
import io.zitipekko.command.KnownHomes;
import io.zitipekko.command.autostart.Autostart;
import io.zitipekko.command.autostart.LoginPrompt;
import io.zitipekko.command.job.JoinOptions;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.ServiceLogins;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.command.run.LimitOptions;
import io.zitipekko.command.ssh.OwnSession;
import io.zitipekko.command.ssh.SshHostSetup;
import io.zitipekko.command.systemd.ServiceUser;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.command.tunnel.StoredLimits;
import io.zitipekko.command.tunnel.UpTunneler;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.engine.NativeTls;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code up [URL|TOKEN]}: enrolls with a login or a token that this machine has not used yet, and then runs what it has enrolled. */
@Command(
        name = "up",
        description =
                "Join a network by its URL and your login, or with the token from 'invite'. Enrolls once, and then"
                        + " runs the tunneler or the router. Later runs need neither. While the tunneler runs, it renews your login.")
public final class UpCommand implements Callable<Integer> {
    private static final String LOGIN_OPTIONS = "browser|device|signer";
    private static final String CANNOT_VERIFY =
            "warning: this machine cannot verify connections, because the native TLS"
                    + " library does not load. Services that require verification refuse it. If it enrolls in this state, it disables"
                    + " 'verified: auto' for the services that it may use, until it enrolls again with the library.";

    /** Takes any number, so that picocli never prints a part of a token as an unexpected argument. */
    @Parameters(
            arity = "0..*",
            paramLabel = "URL|TOKEN",
            description =
                    "The network's URL. Or the token, a file that holds it, or - for standard input. Other users can see arguments, so"
                            + " pass an enrollment key in a file. With the URL before it, a token of another network is refused.")
    List<String> words = List.of();

    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            description = "State directory (default: systemd's $STATE_DIRECTORY; for root /var/lib/ziti-pekko-up; else"
                    + " ~/.local/state/ziti-pekko).")
    @Nullable
    Path folder;

    @Option(
            names = "--address",
            paramLabel = "HOST[:PORT]",
            description = "For a router: where clients and other routers reach it (default: it only dials out).")
    String address = "";

    @Option(
            names = "--service",
            description =
                    "Run in the background: with root as a systemd service, now and at each boot; without root as you, now and at each login.")
    boolean service;

    @Option(
            names = FirstConnection.NO_WAIT,
            description = "With --service: succeed once the service runs, even if it cannot connect yet.")
    boolean noWait;

    /** For Windows' install command, after an upgrade. */
    @Option(names = "--adopt-autostart", hidden = true)
    boolean adoptsAutostart;

    /** For the start of {@code --service} without root. */
    @Option(names = UserService.AUTOSTARTED, hidden = true)
    boolean autostarted;

    /** For the timer of the user who owns the machine's service. */
    @Option(names = "--remind", hidden = true)
    boolean remind;

    @Option(names = "--enroll-only", description = "Enroll, and exit.")
    boolean enrollOnly;

    @Option(
            names = "--strict",
            negatable = true,
            description =
                    "Host only on loopback, intercept only names below .ziti, and take no direct paths, besides what"
                            + " other options add. Later runs keep all limits; --no-strict ends this one.")
    @Nullable
    Boolean strict;

    @Option(
            names = "--allow-ssh",
            paramLabel = "USERS",
            description =
                    "With --service: let the network's SSH services log people in as these Unix users, such as deploy,root."
                            + " Later runs keep that; none ends it, and so do --strict and --no-host.")
    List<String> sshUsers = List.of();

    @Mixin
    LimitOptions limits = new LimitOptions();

    @Mixin
    JoinOptions join = new JoinOptions();

    @Mixin
    KeyOption key = new KeyOption();

    @Mixin
    UpTunneler tunneler = new UpTunneler();

    @Mixin
    LogOptions log = new LogOptions();

    @Spec
    @Nullable
    CommandSpec command;

    @Override
    public Integer call() throws IOException {
        if (remind) {
            new LoginPrompt(Path.of(System.getenv().getOrDefault("XDG_RUNTIME_DIR", "."))).showIfDue();
            return 0;
        }
        if (adoptsAutostart) {
            Autostart.adopt();
            return 0;
        }
        boolean forUser = service && !(ServiceUser.isRoot() && OperatingSystem.isLinux());
        AllowList given = limits.given()
                .withDirect(tunneler.direct())
                .over(Boolean.TRUE.equals(strict) ? AllowList.STRICT : AllowList.OPEN);
        tunneler.requireValid();
        if (service) {
            requireKeptOptions(forUser);
        }
        Optional<String> script = service && !forUser ? Optional.of(Unit.requirePossible("up")) : Optional.empty();
        Optional<List<String>> ssh = ssh(given, script.isPresent());
        UpHome home =
                new UpHome(folder != null ? folder : (script.isPresent() ? UpFolder.OF_ROOT : UpFolder.usual()).path());
        Optional<NetworkUrl> named =
                words.stream().filter(NetworkUrl::looksLike).findFirst().map(NetworkUrl::parse);
        // Before a token, the URL starts no login. It only says which network the token must be of.
        boolean withToken = words.size() > 1 && NetworkUrl.looksLike(words.getFirst());
        Optional<NetworkUrl> url = named.filter(_ -> !withToken);
        UpLogin login = new UpLogin(home, url, tunneler.credentials(), key);
        if (!forUser && mayOnlyLogIn(url, given) && loggedInForAnother(home, login, url)) {
            return 0;
        }
        if (!service && UpService.owns(home) && !UpService.USER.name().equals(System.getProperty("user.name"))) {
            throw new CommandFailure(
                    home.folder() + " belongs to the systemd service: add --service, or choose another --home");
        }
        if (join.isGiven()) {
            return runAsJob(home, given);
        }
        UpChoice choice =
                UpChoice.of(home, words.subList(withToken ? 1 : 0, words.size()), url.isPresent(), address, service);
        if (withToken) {
            choice.token()
                    .filter(token -> !home.hasUsed(token))
                    .ifPresent(token -> token.requireOf(named.orElseThrow()));
        }
        if (script.isPresent()) {
            if (choice.forRouter() && !sshUsers.isEmpty()) {
                throw new CommandFailure(
                        "--allow-ssh is not for a router: use a token from 'invite NAME' without --router");
            }
            // A person's device hosts nothing, unless its owner allows that.
            boolean personal = (url.isPresent()
                            || choice.token()
                                    .filter(PastedInvitation::isForDevice)
                                    .isPresent())
                    && !given.given().containsKey(AllowList.Kind.TARGET);
            OwnSession session = OwnSession.find();
            session.requireKept(ssh, personal ? given.with(AllowList.Kind.TARGET, List.of(AllowList.NONE)) : given);
            LimitChange change = new LimitChange(given, Boolean.FALSE.equals(strict), session.sshds());
            new UpService(script.get(), choice.forRouter())
                    .install(
                            home,
                            choice.token(),
                            url.map(this::loginArguments),
                            choice.address(),
                            change,
                            ssh,
                            !noWait);
            return 0;
        }
        Optional<Pkcs11Url> keyUrl = key.url();
        if (forUser) {
            if (choice.forRouter()) {
                throw new CommandFailure("a router's --service needs root on Linux: run it with sudo");
            }
            enrollOnly = true;
            new UserService(home).install(givenOptions(), !noWait, () -> run(choice.way(login, keyUrl), given, keyUrl));
            return 0;
        }
        if (tunneler.hasPorts() && !autostarted && home.isRunning()) {
            throw new CommandFailure("'up' is running already: add the port with '" + Launcher.typed()
                    + " forward SERVICE:PORT', or stop it first");
        }
        boolean joins = url.isPresent()
                || choice.token().filter(token -> !home.hasUsed(token)).isPresent();
        if (joins && !home.identityFiles().isEmpty() && home.isRunning()) {
            throw new CommandFailure(
                    home.folder() + " is in use: stop 'up' with 'down', and run this again. It then serves the"
                            + " new identity too, also in another network");
        }
        if (autostarted) {
            tunneler.useOnlyKeptPorts();
            new LoginPrompt(home.folder()).keepWatching();
        }
        return run(choice.way(login, keyUrl), given, keyUrl);
    }

    /** The Unix users that this run allows. Empty if it keeps those of earlier runs. */
    private Optional<List<String>> ssh(AllowList given, boolean asRoot) throws IOException {
        if (sshUsers.isEmpty()) {
            return given.strict() || given.noHost().isPresent() ? Optional.of(List.of()) : Optional.empty();
        }
        if (!asRoot) {
            throw new CommandFailure(
                    "--allow-ssh needs --service and root, because systemd starts sshd and finds the commands of each login");
        }
        return Optional.of(SshHostSetup.users(sshUsers));
    }

    private int runAsJob(UpHome home, AllowList given) throws IOException {
        if (!address.isEmpty() || key.url().isPresent()) {
            throw new CommandFailure("--join takes neither --address nor --key");
        }
        return run(new UpJob(home, join, String.join(" ", words)), given, Optional.empty());
    }

    private int run(UpWay way, AllowList given, Optional<Pkcs11Url> keyUrl) throws IOException {
        UpHome home = way.home();
        Closeable lock = home.lockUnlessUnwritable();
        try (lock) {
            StoredLimits stored = new StoredLimits(home.folder());
            boolean notStrict = Boolean.FALSE.equals(strict);
            // The tunneler may be the only way into this machine, also for whoever makes room on its disk.
            new UpFolder(home.folder()).writeWarning().ifPresent(UpCommand::warn);
            storeIfPossible(home::noteProcess, "'down' may not find this process");
            if (enrollOnly) {
                stored.update(given, notStrict);
            } else {
                storeIfPossible(() -> stored.update(given, notStrict), "the next start lacks these limits");
            }
            if (folder != null && !join.isGiven() && !autostarted) {
                KnownHomes.add(home.folder());
            }
            if (!NativeTls.isAvailable()) {
                Invocation.err().println(CANNOT_VERIFY + " The cause: " + NativeTls.fault());
            }
            KeyExchange.obstacle().ifPresent(UpCommand::warn);
            List<Network> before = home.noteNetworks(true);
            way.join();
            List<Network> after = home.noteNetworks(false);
            if (after.size() > Math.max(1, before.size())) {
                printFurther(after);
            }
            home.requireUsableIdentity();
            // Joining as a person's device narrows them.
            AllowList allowed = stored.with(given, notStrict);
            keyUrl.ifPresent(new UpKeys(home)::requireEnrolledWith);
            print(way.effective(allowed));
            return enrollOnly ? 0 : way.run(tunneler, allowed);
        }
    }

    private static void printFurther(List<Network> all) {
        Invocation.out()
                .println(
                        TerminalText.line(
                                "This machine is now in " + all.size() + " networks, and calls the new one "
                                        + all.getLast()
                                        + ". Names that it had before stay with their network. Its limits, and any --allow-ssh, apply to the new network too."));
    }

    private static void storeIfPossible(Runnable write, String loss) {
        try {
            write.run();
        } catch (UncheckedIOException e) {
            warn(loss + ": " + Cause.text(e));
        }
    }

    private static void warn(String text) {
        Invocation.err().println("warning: " + text);
    }

    /** A token, a job, local ports or other limits need a restart. */
    private boolean mayOnlyLogIn(Optional<NetworkUrl> url, AllowList given) {
        return (url.isPresent() || words.isEmpty())
                && !join.isGiven()
                && !tunneler.forwards()
                && strict == null
                && sshUsers.isEmpty()
                && given.options().isEmpty();
    }

    /** Renews the login of a tunneler that keeps running, so that its connections stay open. */
    private boolean loggedInForAnother(UpHome home, UpLogin login, Optional<NetworkUrl> url) throws IOException {
        if (!UpService.owns(home) || !ServiceUser.isRoot()) {
            return !service
                    && (home.isRunning()
                            ? login.whileRunning()
                            : isOnlyOfService(home, url) && new ServiceLogins().renewAll(tunneler.credentials()));
        }
        boolean hasLogin = UpService.TUNNEL.isActive()
                && (!service || UpService.isCurrent())
                && url.map(login::hasJoined)
                        .orElseGet(() -> LocalTunneler.status()
                                .filter(status -> status.eachLogin().findAny().isPresent())
                                .isPresent());
        if (hasLogin) {
            new UpService(Unit.requirePossible("up"), false)
                    .logIn(home, url.map(this::loginArguments).orElseGet(this::loginOptions));
        }
        return hasLogin;
    }

    /** Whether this user has nothing to run, and so can mean only the machine's service. */
    private boolean isOnlyOfService(UpHome home, Optional<NetworkUrl> url) {
        return url.isEmpty() && folder == null && UpFolder.isRootsClosed() && !home.exists();
    }

    private List<OptionSpec> givenOptions() {
        return Objects.requireNonNull(command).commandLine().getParseResult().matchedOptions();
    }

    private List<String> loginArguments(NetworkUrl url) {
        return Stream.concat(Stream.of(url.toString()), loginOptions().stream()).toList();
    }

    private List<String> loginOptions() {
        return givenOptions().stream()
                .filter(option -> option.longestName().matches("--(" + LOGIN_OPTIONS + ")"))
                .map(option -> option.longestName() + "=" + option.getValue())
                .toList();
    }

    private static void print(AllowList limits) {
        Invocation.out().println("Limits: " + limits + "." + (limits.isOpen() ? " 'up --strict' narrows that." : ""));
        limits.onlyWebUser()
                .filter(name -> !WebUser.exists(name))
                .ifPresent(
                        name -> warn("this machine has no user '" + name + "': correct it with " + AllowList.WEB_USER));
    }

    /** The unit runs a plain {@code up}, so options that are not stored would be lost. */
    private void requireKeptOptions(boolean forUser) {
        if (forUser) {
            Autostart.requirePossible();
        }
        for (OptionSpec option : givenOptions()) {
            if (forUser && (option.longestName().equals("--home") || UserService.KEPT.contains(option.longestName()))) {
                continue;
            }
            if (option.longestName().equals("--forward")) {
                throw new CommandFailure(
                        "with root, --service does not take --forward: leave it out, and then run 'sudo "
                                + Launcher.typed() + " forward SERVICE:PORT', which the service keeps");
            }
            if (option.longestName().equals("--key")) {
                throw new CommandFailure(
                        "--service does not take --key: enroll with 'up TOKEN --key URL --enroll-only', let"
                                + " the unit use the device (see docs/guides/certificates.md), and run 'up --service'");
            }
            if (!option.longestName()
                    .matches("--(service|no-wait|address|(no-)?(strict|direct)|no-host|allow-.*|" + LOGIN_OPTIONS
                            + ")")) {
                throw new CommandFailure("--service does not take " + option.longestName() + ": leave it out"
                        + (OperatingSystem.isLinux()
                                ? ", and change the unit's ExecStart with 'systemctl edit' if you need it"
                                : ""));
            }
        }
    }
}
