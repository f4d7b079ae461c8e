package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.network.Network;
import io.zitipekko.command.credentials.DeviceCalls;
import io.zitipekko.command.credentials.LoginState;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.identity.LoginRefusal.Reason;
import io.zitipekko.transport.identity.RootPins;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.tunneler.service.NetworksFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** An identity that {@code up} has stored. Its network may since have moved, been replaced, or deleted it. Blocks. */
record UpIdentityFile(Path path) {
    private static final String LOGIN = "/sso/login";

    /** A new file for a device that joins by SSO. A running tunneler notices only a new name. */
    static UpIdentityFile fresh(UpHome home, String network) {
        return new UpIdentityFile(home.identities()
                .resolve(network + "+" + UUID.randomUUID().toString().substring(0, 8) + ".json"));
    }

    /** The part of the name that stands for the URL at which it has joined; empty if it has joined with a token. */
    String network() {
        return LoginState.network(path);
    }

    /** What is wrong with the file, and the way out. */
    Optional<String> damage() {
        return UpIdentity.damage(path);
    }

    boolean trustsOneOf(RootPins pins) throws IOException {
        return !pins.among(List.copyOf(ZitiIdentityFile.read(path).trust().certificates()))
                .isEmpty();
    }

    private DeviceCalls calls() throws IOException {
        return DeviceCalls.of(path).orElseThrow(() -> new IOException(path + " has no certificate"));
    }

    /** Succeeds if one of its controllers responds. */
    void reach() throws IOException {
        DeviceCalls calls = calls();
        calls.atAny(controller -> calls.send("GET", controller, LOGIN));
    }

    /** Whether this controller, which must be under the identity's own CAs, has the identity. */
    boolean isKnownAt(URI controller) throws IOException {
        int status = calls().send("GET", controller, LOGIN).status();
        if (status != 200 && status != 404 && status != 401) {
            throw new IOException("the controller at " + controller.getAuthority() + " responds with HTTP " + status);
        }
        return status != 401;
    }

    /** The token with which a device joins, from a controller that this identity trusts. */
    String networkToken() throws IOException {
        DeviceCalls calls = calls();
        return calls.atAny(controller -> Optional.ofNullable(JsonText.orMissing(
                                calls.send("GET", controller, "/network-jwts").body())
                        .at("/data/0/token")
                        .textValue())
                .orElseThrow(() -> new IOException(controller.getAuthority() + " sent no network token")));
    }

    /** Puts a controller before the others. Returns false if the identity has it already. */
    boolean addController(URI controller) throws IOException {
        if (calls().controllers().contains(controller)) {
            return false;
        }
        ZitiIdentityFile old = ZitiIdentityFile.read(path);
        List<URI> all =
                Stream.concat(Stream.of(controller), old.controllers().stream()).toList();
        PkiFolder.write(
                path,
                new ZitiIdentityFile(all, old.configTypes(), old.cert(), old.key(), old.ca()).toJson(),
                "rw-------");
        return true;
    }

    void renameTo(UpIdentityFile other) throws IOException {
        Path retired = DeviceCalls.retirementsOf(path);
        // The identity is never without its retired keys.
        if (Files.exists(retired)) {
            PkiFolder.write(DeviceCalls.retirementsOf(other.path), Files.readString(retired), "rw-r--r--");
        }
        Files.move(path, other.path, StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(retired);
    }

    /** Stops using it. The key stays, in case the user was misled. */
    void setAside(UpIdentityFile successor) throws IOException {
        String where = NetworksFile.in(path);
        boolean otherKeys = isOfAnotherNetworkThan(Files.readString(successor.path));
        String choice = NetworksFile.toName(path).map(" --network "::concat).orElse("");
        Path old = Path.of(path + ".old");
        Files.move(path, old, StandardCopyOption.REPLACE_EXISTING);
        Invocation.err().println("the former identity" + where + " no longer works, and is now in " + old);
        if (otherKeys) {
            Invocation.err()
                    .println(
                            "warning: the server at the address of that identity has other keys now, and takes over its names and local ports."
                                    + " That is right if it was reinstalled. If it is another network, run 'down --forget"
                                    + choice
                                    + "' before a program uses them, and join it again");
        }
    }

    /** Whether it is usable, and has no root CA in common with this identity. */
    boolean isOfAnotherNetworkThan(String identity) {
        List<String> own = NetworksFile.membership(path).roots();
        return !own.isEmpty()
                && Collections.disjoint(
                        own,
                        NetworksFile.membership("", ZitiIdentityFile.parse(identity))
                                .roots());
    }

    /**
     * Sets aside the identities that this new one replaces: those that the same network no longer accepts, and those of a network whose
     * address it has taken over.
     */
    void replaceOutdated(UpHome home) throws IOException {
        List<String> ofSameNetwork = home.networks().stream()
                .map(Network::identities)
                .filter(keys -> keys.contains(NetworksFile.key(path)))
                .findFirst()
                .orElse(List.of());
        for (UpIdentityFile other : home.storedIdentities()) {
            if (!other.equals(this)
                    && (ofSameNetwork.contains(NetworksFile.key(other.path))
                            ? other.hasEnded()
                            : other.isReplacedAt(calls().controllers()))) {
                other.setAside(this);
            }
        }
    }

    /** A login that has only expired, or a person who is revoked, is no fault of the identity. */
    private boolean hasEnded() {
        try {
            LoginState state = LoginState.of(path);
            return Stream.of(Reason.IDENTITY_DELETED, Reason.IDENTITY_DISABLED, Reason.CERTIFICATE_DATES)
                    .anyMatch(state::is);
        } catch (IOException unanswered) {
            return false;
        }
    }

    /** Also deletes its former key, and what was kept beside it. */
    void delete() throws IOException {
        try (Stream<Path> files = Files.list(path.resolveSibling(""))) {
            for (Path file : files.filter(other -> other.toString().startsWith(path + ".")
                            && !other.toString().endsWith(".json"))
                    .toList()) {
                Files.delete(file);
            }
        }
        Files.delete(path);
    }

    private boolean isReplacedAt(List<URI> controllers) {
        try {
            if (!Collections.disjoint(calls().controllers(), controllers)) {
                reach();
            }
            return false;
        } catch (IOException e) {
            return ConnectionFailure.of(e) == ConnectionFailure.CERTIFICATE_REFUSED && damage().isEmpty();
        }
    }

    /** Asks the network to delete a person's device. Returns whether it has. */
    boolean leave() {
        try {
            DeviceCalls calls = calls();
            return calls.atAny(controller -> calls.send("DELETE", controller, "/sso/device"))
                            .status()
                    == 200;
        } catch (IOException e) {
            Invocation.err()
                    .println("the network"
                            + NetworksFile.toName(path).map(" "::concat).orElse("") + " was not told: "
                            + NetworkText.explain(e));
            return false;
        }
    }
}
