package io.zitipekko.command.up;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.command.KeyOption;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.credentials.LoginState;
import io.zitipekko.command.credentials.PersonLogin;
import io.zitipekko.command.tunnel.LoginReminder;
import io.zitipekko.command.tunnel.StoredLimits;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.sdk.enroll.OwnEnrollment;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.identity.LoginNonce;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.system.MachineName;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.tunneler.service.NetworksFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The SSO logins of {@code up}. The first one in a network enrolls a new key, and later ones renew that device's
 * period.
 *
 * @param network empty for all networks that the home has joined
 */
record UpLogin(UpHome home, Optional<NetworkUrl> network, CredentialOptions how, KeyOption key) implements UpWay {

    /** Logs in only if that is due. */
    @Override
    public void join() throws IOException {
        Needs needs;
        try {
            needs = needs();
        } catch (IOException e) {
            // The tunneler waits for the network, and then tells of the login.
            Invocation.err()
                    .println("warning: the login was not checked: " + TerminalText.line(NetworkText.explain(e)));
            return;
        }
        enrollFor(needs);
        for (PersonLogin login : needs.logins()) {
            print(login.isDue(Instant.now()) ? renewedIfPossible(login) : login);
        }
    }

    /** A provider that is down must not keep a valid login from connecting, nor the other networks. */
    private PersonLogin renewedIfPossible(PersonLogin login) throws IOException {
        try {
            return login.renewed(how);
        } catch (IOException | CommandFailure e) {
            if (!Instant.now().isBefore(login.expiresAt())
                    && (network.isPresent() || NetworksFile.toName(login.file()).isEmpty())) {
                throw e;
            }
            Invocation.err()
                    .println("the login" + NetworksFile.in(login.file()) + " was not renewed: "
                            + TerminalText.line(NetworkText.explain(e)));
            return login;
        }
    }

    /** Logs in for the tunneler of another process. Returns false if there is nothing to log in to. */
    boolean whileRunning() throws IOException {
        // A first device needs a restart, because it narrows the limits on hosting.
        if (network.isPresent()
                && home.storedIdentities().stream()
                        .allMatch(file -> file.network().isEmpty())) {
            return false;
        }
        Needs needs = needs();
        enrollFor(needs);
        boolean anyDue = needs.logins().stream().anyMatch(login -> login.isDue(Instant.now()));
        List<CommandFailure> failures = new ArrayList<>();
        for (PersonLogin login : needs.logins()) {
            try {
                print(login.isDue(Instant.now()) || !anyDue ? login.renewed(how) : login);
            } catch (IOException | CommandFailure e) {
                // The other networks need not wait for this one's provider.
                String name = NetworksFile.toName(login.file()).orElse(null);
                if (name == null) {
                    throw e;
                }
                failures.add(new CommandFailure("network " + name + ": " + NetworkText.explain(e), e));
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return network.isPresent()
                || !needs.logins().isEmpty()
                || !needs.deleted().isEmpty();
    }

    /**
     * @param deleted devices that have joined by SSO, and must join again
     * @param unjoined the network of the URL, if the home has no device there
     */
    private record Needs(List<PersonLogin> logins, List<UpIdentityFile> deleted, Optional<UpNetwork> unjoined) {}

    private Needs needs() throws IOException {
        List<PersonLogin> logins = new ArrayList<>();
        if (network.isPresent()) {
            UpNetwork named = new UpNetwork(home, network.get());
            UpNetwork.Found found = named.find();
            for (UpIdentityFile file :
                    found == UpNetwork.Found.NEW ? List.<UpIdentityFile>of() : intact(named.files())) {
                PersonLogin.of(file.path()).ifPresent(logins::add);
            }
            return new Needs(
                    logins,
                    List.of(),
                    Optional.of(named).filter(_ -> logins.isEmpty() && found != UpNetwork.Found.MOVED));
        }
        List<UpIdentityFile> deleted = new ArrayList<>();
        for (UpIdentityFile file : intact(home.storedIdentities())) {
            LoginState state = stateOf(file);
            state.login().ifPresent(logins::add);
            if (state.is(LoginRefusal.Reason.IDENTITY_DELETED)
                    && !file.network().isEmpty()) {
                deleted.add(file);
            }
        }
        return new Needs(logins, deleted, Optional.empty());
    }

    /** A network that is away must not keep the others from their logins. */
    private static LoginState stateOf(UpIdentityFile file) throws IOException {
        try {
            return LoginState.of(file.path());
        } catch (IOException e) {
            String name = NetworksFile.toName(file.path()).orElseThrow(() -> e);
            Invocation.err()
                    .println("warning: the login in network " + name + " was not checked: "
                            + TerminalText.line(NetworkText.explain(e)));
            return LoginState.UNKNOWN;
        }
    }

    private static List<UpIdentityFile> intact(List<UpIdentityFile> files) {
        return files.stream().filter(file -> file.damage().isEmpty()).toList();
    }

    boolean hasJoined(NetworkUrl url) {
        return !new UpNetwork(home, url).files().isEmpty();
    }

    private void enrollFor(Needs needs) throws IOException {
        if (needs.unjoined().isPresent()) {
            UpNetwork named = needs.unjoined().get();
            enroll(named.url().networkToken(), named.name(), named.files());
        }
        for (UpIdentityFile device : needs.deleted()) {
            Invocation.err()
                    .println("the network"
                            + NetworksFile.toName(device.path())
                                    .map(" "::concat)
                                    .orElse("") + " has deleted this device, so it joins again");
            enroll(device.networkToken(), device.network(), List.of(device));
        }
    }

    private void enroll(String networkToken, String networkName, List<UpIdentityFile> former) throws IOException {
        UpIdentityFile fresh = UpIdentityFile.fresh(home, networkName);
        Path file = fresh.path();
        PkiFolder.requireWritable(file);
        home.requireRoom();
        ZitiIdentityFile controller = Enrollment.controller(networkToken);
        String address = ControllerUrl.base(controller.controllers().getFirst().toString())
                .toString();
        SSLContext tls = SslContexts.anonymousClientOfControllers(controller.trust());
        ArrayNode providers = JsonNodeFactory.instance.arrayNode();
        for (JsonNode signer : new ManagementClient(address, List.of(), tls).signers()) {
            if (signer.has("sso")) {
                providers.add(signer);
            }
        }
        if (providers.isEmpty()) {
            throw new CommandFailure(
                    "the network at " + address
                            + " has no SSO provider: an administrator can add one with 'sso add', or send you a token from 'invite'");
        }
        // A device that joins again does not leave its PKCS #11 token unasked.
        Optional<Pkcs11Url> keyUrl = key.url()
                .or(() -> former.stream()
                        .flatMap(old -> new UpKeys(home).urlIn(old.path()).stream())
                        .findFirst());
        String identity = OwnEnrollment.withSsoToken(
                        networkToken,
                        (carrier, own) -> how.ssoToken(providers, address, carrier, LoginNonce.Purpose.JOIN, own),
                        MachineName.read(),
                        keyUrl)
                .toJson();
        new StoredLimits(home.folder()).makePersonal(DeviceOwner.name());
        PkiFolder.write(file, identity, "rw-------");
        for (UpIdentityFile old : former) {
            old.setAside(fresh);
        }
        fresh.replaceOutdated(home);
        Invocation.err().println("enrolled");
        PersonLogin.of(file).ifPresent(this::print);
    }

    private void print(PersonLogin login) {
        Invocation.out().println(login.describe(Instant.now(), LoginReminder.command(home.folder())));
    }
}
