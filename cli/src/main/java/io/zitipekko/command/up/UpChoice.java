package io.zitipekko.command.up;

import io.zitipekko.command.AddressOption;
import io.zitipekko.command.ClientPackage;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the arguments of {@code up} and its home ask for. Finding that out writes nothing.
 *
 * @param address of a router, as it was given
 * @param advertised the same address, parsed
 */
record UpChoice(
        UpHome home,
        Optional<PastedInvitation> token,
        boolean forRouter,
        Optional<String> address,
        Optional<TransportAddress> advertised) {
    private static final int MAX_BYTES = 256 << 10;

    /** @throws CommandFailure if the arguments do not fit each other or the home */
    static UpChoice of(UpHome home, List<String> words, boolean hasUrl, String address, boolean service)
            throws IOException {
        // Root does not read the config file of the service's user.
        boolean hasRouter =
                Files.exists(home.routerFile()) && (service || ClientPackage.isRunning() || UpRouter.isEnrolled(home));
        boolean hasIdentity = !home.identityFiles().isEmpty();
        Optional<PastedInvitation> token = hasUrl ? Optional.empty() : read(home, words, hasRouter || hasIdentity);
        boolean forRouter = token.map(PastedInvitation::isForRouter).orElse(hasRouter && !hasUrl);
        if (forRouter && ClientPackage.isRunning()) {
            throw ClientPackage.lacks("a router");
        }
        if (forRouter ? hasIdentity && !hasRouter : hasRouter) {
            throw new CommandFailure(home.folder() + " has "
                    + (hasRouter
                            ? "a router, and this token is for an identity"
                            : "an identity, and this token is for a router")
                    + ": choose another --home");
        }
        Optional<String> own = address.isEmpty() ? token.flatMap(PastedInvitation::address) : Optional.of(address);
        if (!forRouter && own.isPresent()) {
            throw new CommandFailure("--address is for routers: an identity opens no port");
        }
        Optional<TransportAddress> advertised = own.map(text -> AddressOption.read(text, AddressOption.ROUTER_PORT));
        return new UpChoice(home, token, forRouter, own, advertised);
    }

    UpWay way(UpLogin login, Optional<Pkcs11Url> key) {
        if (forRouter) {
            return new UpRouter(home, advertised, token, key);
        }
        if (token.isPresent()) {
            return new UpToken(home, token.get(), key);
        }
        return login.network().isPresent() ? login : new UpResume(home, login);
    }

    /** @param enrolled whether the home works without a token */
    private static Optional<PastedInvitation> read(UpHome home, List<String> words, boolean enrolled)
            throws IOException {
        String given = String.join(" ", words);
        if (given.isEmpty() && enrolled) {
            return Optional.empty();
        }
        if (given.isEmpty() || given.equals("-")) {
            String text = standardInput();
            if (text.isBlank() && !enrolled) {
                throw new CommandFailure("no token given, and nothing is enrolled in " + home.folder()
                        + ": get one with 'invite NAME' on the server, or give the network's URL");
            }
            return text.isBlank() ? Optional.empty() : Optional.of(PastedInvitation.of(text));
        }
        if (words.size() > 1 || (PastedInvitation.looksLikeToken(given) && !new File(given).exists())) {
            return Optional.of(PastedInvitation.of(given));
        }
        if (given.matches("[\\w.-]+:[0-9]{1,5}(#.*)?") && !new File(given).exists()) {
            throw new CommandFailure(
                    "the network's URL needs its scheme: write " + TerminalText.line("https://" + given));
        }
        // A unit may name a token file that was deleted after its use.
        if (enrolled && Files.notExists(Path.of(given))) {
            Invocation.err()
                    .println("no token file " + TerminalText.line(given) + ": using what is enrolled in "
                            + home.folder());
            return Optional.empty();
        }
        try {
            return Optional.of(PastedInvitation.of(SavedText.read(Path.of(given), MAX_BYTES)));
        } catch (IOException e) {
            throw new CommandFailure(
                    "the argument is neither a token nor a readable file: " + Explanation.of(e)
                            + ". A network's URL begins with https://",
                    e);
        }
    }

    private static String standardInput() throws IOException {
        Console console = Invocation.console();
        if (console == null) {
            return SavedText.decode(Invocation.in().readNBytes(MAX_BYTES));
        }
        char[] typed = console.readPassword("paste the token (it is not shown): ");
        return typed == null ? "" : new String(typed);
    }
}
