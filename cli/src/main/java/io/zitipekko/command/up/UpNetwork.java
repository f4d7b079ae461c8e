package io.zitipekko.command.up;

import io.zitipekko.command.credentials.LoginState;
import io.zitipekko.command.tunnel.LoginReminder;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The network behind a URL, compared with what the home has joined. Only a pin replaces the CAs that a device trusts. Without
 * one, a known URL can lead to a new address, which the stored CAs must verify.
 */
record UpNetwork(UpHome home, NetworkUrl url) {
    enum Found {
        /** The home has an identity for it. The network may have deleted that. */
        JOINED,
        /** An identity has just learned its new address. */
        MOVED,
        NEW
    }

    /** Starts the names of its identity files. */
    String name() {
        return url.address()
                .getAuthority()
                .toLowerCase(Locale.ROOT)
                .replaceFirst(":443$", "")
                .replaceAll("[^a-z0-9.-]", "_");
    }

    List<UpIdentityFile> files() {
        return home.storedIdentities().stream()
                .filter(file -> file.network().equals(name()))
                .toList();
    }

    /**
     * Blocks.
     *
     * @throws IOException if the home has joined it, and no controller responds
     * @throws CommandFailure if another network is there, and the URL does not pin its CA
     */
    Found find() throws IOException {
        UpIdentityFile own = files().stream()
                .filter(file -> file.damage().isEmpty())
                .findFirst()
                .orElse(null);
        if (own == null || (isPinned() && !own.trustsOneOf(url.pins()))) {
            return search(controller(), own);
        }
        try {
            own.reach();
            return Found.JOINED;
        } catch (IOException failure) {
            try {
                return search(controller(), own);
            } catch (ZitiException unreachable) {
                if (isUntrusted(failure)) {
                    throw anotherNetwork(failure, own);
                }
                throw failure;
            }
        }
    }

    private URI controller() {
        return Enrollment.controller(url.networkToken()).controllers().getFirst();
    }

    /** @param own the identity that has joined by this URL, if there is one */
    private Found search(URI controller, @Nullable UpIdentityFile own) throws IOException {
        if (own != null) {
            try {
                return own.isKnownAt(controller) ? follow(own, controller) : Found.NEW;
            } catch (IOException e) {
                if (!isUntrusted(e)) {
                    throw e;
                }
                if (!isPinned()) {
                    throw anotherNetwork(e, own);
                }
                return Found.NEW;
            }
        }
        Found found = Found.NEW;
        for (UpIdentityFile other : home.storedIdentities()) {
            if (belongsTo(other, controller)) {
                Found now = follow(other, controller);
                found = now == Found.NEW ? found : now;
            }
        }
        return found;
    }

    private static boolean belongsTo(UpIdentityFile file, URI controller) {
        try {
            return file.isKnownAt(controller);
        } catch (IOException ofAnotherNetwork) {
            return false;
        }
    }

    /** An identity from a token is no reason not to join by SSO too, unless the URL was needed to find its network again. */
    private Found follow(UpIdentityFile file, URI controller) throws IOException {
        boolean moved = file.addController(controller);
        if (moved) {
            Invocation.err().println("the network of this machine is now at " + controller.getAuthority());
        }
        if (file.network().isEmpty()) {
            return moved ? Found.MOVED : Found.NEW;
        }
        if (moved || !file.network().equals(name())) {
            file.renameTo(UpIdentityFile.fresh(home, name()));
        }
        return Found.JOINED;
    }

    private boolean isPinned() {
        return !url.pins().digests().isEmpty();
    }

    private static boolean isUntrusted(IOException failure) {
        return LoginState.untrusted(failure).isPresent();
    }

    private CommandFailure anotherNetwork(IOException failure, UpIdentityFile own) {
        return new CommandFailure(
                LoginState.advise(
                        LoginState.untrusted(failure).orElseThrow(), LoginReminder.command(home.folder()), own.path()),
                failure);
    }
}
