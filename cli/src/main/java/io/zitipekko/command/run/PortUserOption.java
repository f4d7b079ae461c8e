package io.zitipekko.command.run;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.allow.WebUser;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.system.OperatingSystem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** {@code --port-user} of the commands that open local ports. */
public final class PortUserOption {
    private static final String ANY = "any";

    @Option(
            names = PortUsers.OPTION,
            paramLabel = "USER",
            description =
                    "On Linux, ports on loopback serve only the user who runs this or ran sudo. Also serve this name or id,"
                            + " or any. May be repeated. none leaves out the user who ran sudo.")
    List<String> names = List.of();

    private boolean hasWarned;

    public boolean isGiven() {
        return !names.isEmpty();
    }

    /** @throws CommandFailure for an invalid value */
    public PortUsers users() {
        return users(PortUsers.OWN);
    }

    /** @param usual those without the option, besides the user who ran {@code sudo} */
    public PortUsers users(PortUsers usual) {
        boolean root = "root".equals(System.getProperty("user.name"));
        PortUsers users =
                of(names, usual, Optional.ofNullable(System.getenv("SUDO_USER")).filter(_ -> root));
        if (isGiven() && !users.any() && !OperatingSystem.isLinux()) {
            throw new CommandFailure(
                    PortUsers.OPTION
                            + " works only on Linux. Here every user can use a local port, so use the proxy on a shared machine");
        }
        if (isGiven() && !hasWarned) {
            hasWarned = true;
            // It is no error, because a directory's user may come later.
            of(names, PortUsers.OWN, Optional.empty()).others().stream()
                    .filter(name -> !WebUser.exists(name))
                    .forEach(name -> Invocation.err()
                            .println("warning: this machine has no user '" + name + "': correct " + PortUsers.OPTION
                                    + ", or create the user"));
        }
        return users;
    }

    static PortUsers of(List<String> values, PortUsers usual, Optional<String> sudo) {
        List<String> words = values.stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .map(String::strip)
                .distinct()
                .toList();
        List<String> implied =
                Stream.concat(usual.others().stream(), sudo.stream()).toList();
        if (words.isEmpty()) {
            return new PortUsers(usual.any(), implied);
        }
        if (words.equals(List.of(ANY))) {
            return PortUsers.ANY;
        }
        if (words.equals(List.of(AllowList.NONE))) {
            return PortUsers.OWN;
        }
        for (String word : words) {
            if (word.equals(ANY) || word.equals(AllowList.NONE) || !word.matches("\\P{Cc}{1,256}")) {
                throw new CommandFailure(
                        PortUsers.OPTION + " '" + word + "' (expected: user names or ids; or any, or none alone)");
            }
        }
        return new PortUsers(
                false, Stream.concat(implied.stream(), words.stream()).toList());
    }
}
