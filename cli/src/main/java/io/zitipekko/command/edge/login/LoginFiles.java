package io.zitipekko.command.edge.login;

import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of saved logins, in {@link Invocation#logins}. Each login has its own, so that commands at two networks cannot
 * overwrite each other's refresh tokens.
 *
 * <pre>
 *   ziti-pekko.json         the login 'default'
 *   ziti-pekko.NAME.json    another login
 *   ziti-pekko.current      the name that 'use' has chosen
 * </pre>
 */
final class LoginFiles {
    static final String DEFAULT = "default";
    private static final String NAME = "[\\p{L}\\p{N}_][\\p{L}\\p{N}_.@:-]{0,63}";
    private static final Pattern FILE = Pattern.compile("ziti-pekko(?:\\.(" + NAME + "))?\\.json");

    private LoginFiles() {}

    static Path of(String name) {
        return Invocation.logins()
                .resolve(checked(name).equals(DEFAULT) ? "ziti-pekko.json" : "ziti-pekko." + name + ".json");
    }

    /** What the network of a login has retired. The file outlasts a logout, so that it protects the next password. */
    static KnownRetirements retirements(Path login) {
        KnownRetirements known = new KnownRetirements();
        try {
            known.keepIn(Path.of(login + ".retired"), Runnable::run);
        } catch (IOException e) {
            throw new CommandFailure(Cause.text(e), e);
        }
        return known;
    }

    private static String checked(String name) {
        if (!name.matches(NAME)) {
            throw new CommandFailure(
                    "'" + name + "' cannot name a login (expected: 1 to 64 letters, digits and _ . @ : -)");
        }
        return name;
    }

    private static Path choice() {
        return Invocation.logins().resolve("ziti-pekko.current");
    }

    /** The login that the running command uses. */
    static String selected() {
        return SessionOptions.current().identity().orElseGet(LoginFiles::current);
    }

    /** The login of commands without {@code --cli-identity}. */
    static String current() {
        try {
            return SavedText.read(choice(), 1024).strip();
        } catch (NoSuchFileException neverChosen) {
            return DEFAULT;
        } catch (IOException e) {
            throw new CommandFailure(choice() + " cannot be read: " + Explanation.of(e), e);
        }
    }

    static void use(String name) {
        PkiFolder.write(choice(), checked(name) + "\n", "rw-------");
    }

    static List<String> names() {
        try (Stream<Path> files = Files.list(Invocation.logins())) {
            return files.map(file -> FILE.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> Objects.requireNonNullElse(name.group(1), DEFAULT))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException neverLoggedIn) {
            return List.of();
        } catch (IOException e) {
            throw new CommandFailure(Invocation.logins() + " cannot be read: " + Explanation.of(e), e);
        }
    }
}
