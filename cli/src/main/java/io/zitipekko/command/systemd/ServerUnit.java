package io.zitipekko.command.systemd;

import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.system.InstalledFiles;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The unit of {@code server --service}. Only root can write its file, so that is where commands learn the server's home. */
public final class ServerUnit {
    public static final Unit UNIT =
            new Unit("ziti-pekko-server.service", Path.of("/etc/default/ziti-pekko-server-proxy"));
    public static final ServiceUser USER = new ServiceUser("ziti-pekko");

    private static final Path USUAL_HOME = InstalledFiles.locate(Path.of("/var/lib/ziti-pekko-server"));
    private static final Pattern HOME = Pattern.compile("(?m)^Environment=\"HOME=(.+)\"$");

    private ServerUnit() {}

    /** The folder that the service controls. The usual one stays so after the unit's removal. */
    public static Optional<Path> home() {
        if (!OperatingSystem.isLinux()) {
            return Optional.empty();
        }
        try {
            Optional<Path> ofUnit =
                    Files.isReadable(UNIT.file()) ? homeIn(Files.readString(UNIT.file())) : Optional.empty();
            return ofUnit.isEmpty() && USER.owns(USUAL_HOME) ? Optional.of(USUAL_HOME) : ofUnit;
        } catch (IOException e) {
            throw new CommandFailure("cannot read " + UNIT.file() + ": " + Explanation.of(e), e);
        }
    }

    /** As {@link #home}, but empty for other users than root. */
    public static Optional<Path> homeForRoot() {
        return ServiceUser.isRoot() ? home() : Optional.empty();
    }

    /** Empty for a unit that somebody else has written. */
    static Optional<Path> homeIn(String unit) {
        Matcher home = HOME.matcher(unit);
        return unit.startsWith(Unit.header("server")) && home.find()
                ? Optional.of(Path.of(home.group(1).replace("%%", "%")))
                : Optional.empty();
    }

    /** @throws CommandFailure if a unit of this name is not ours */
    public static void requireOwn() throws IOException {
        if (Files.exists(UNIT.file()) && homeIn(Files.readString(UNIT.file())).isEmpty()) {
            throw new CommandFailure(
                    UNIT.file() + " was not written by 'server --service': run 'systemctl disable --now " + UNIT.name()
                            + "', and move that file away");
        }
    }

    /** Keeps the installed unit from ending the strict mode. Without the option, the network stays as it is. */
    public static void dropNoStrict() throws IOException {
        if (Files.exists(UNIT.file())) {
            PkiFolder.write(UNIT.file(), withoutNoStrict(Files.readString(UNIT.file())), "rw-r--r--");
        }
    }

    static String withoutNoStrict(String unit) {
        return unit.replace(" " + Unit.quoted("--no-strict"), "");
    }

    /** @param options for each start */
    public static String text(String script, Path home, List<String> options) throws IOException {
        String arguments = Unit.quoted(home.toString())
                + options.stream().map(option -> " " + Unit.quoted(option)).collect(Collectors.joining());
        String template = Unit.resource(ServerUnit.class, "server.service")
                .replace("@arguments@", arguments)
                .replace("@home@", home.toString().replace("%", "%%"));
        return Unit.text(template, "server", script);
    }
}
