package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.SharedLimits;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Launcher;
import io.zitipekko.command.tunnel.StoredLimits;
import io.zitipekko.transport.address.HostPort;
import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The limits that a run of {@code up --service} gives. If the run fails, what they add is taken back, and what they take away stays
 * away. Blocks.
 *
 * @param notStrict whether to end an earlier {@code --strict}
 * @param session the servers through which the owner's session reaches this machine
 */
record LimitChange(AllowList given, boolean notStrict, List<HostPort> session) {
    private static final Pattern RELEASE = Pattern.compile("\\d+\\.\\d+\\.\\d+");

    /** Puts the former limits back, as far as the stored ones allow that. */
    interface Undo {
        /** Returns a sentence for the owner, unless all is as before. */
        Optional<String> run();
    }

    /** For the run that enrolls. */
    List<String> options() {
        List<String> options = new ArrayList<>(given.options());
        if (notStrict) {
            options.add("--no-strict");
        }
        return options;
    }

    /** Stores them before any server is asked. */
    Undo store(StoredLimits stored) {
        AllowList former = stored.read();
        stored.update(given, notStrict);
        return () -> {
            // Joining as a person's device may have narrowed them further.
            AllowList wanted = stored.read();
            AllowList shared = new SharedLimits(former, wanted, session).list();
            if (!shared.equals(wanted)) {
                stored.write(shared);
            }
            return shared.equals(former)
                    ? Optional.empty()
                    : Optional.of("What you have taken away stays away, so its limits are now: " + shared);
        };
    }

    /**
     * Refuses if a rollback would start a release that ignores these limits, or that does not start with them.
     *
     * @param running what {@code --version} of the running service prints
     */
    void requireKnownTo(String running) {
        String needed = given.given().containsKey(AllowList.Kind.LOW_PORT)
                        || given.given().containsKey(AllowList.Kind.LOCAL_TARGET)
                ? "0.7.0"
                : given.webUser().isPresent() ? "0.6.0" : given.direct().isPresent() ? "0.5.0" : "0.3.0";
        Matcher release = RELEASE.matcher(running);
        if (!given.options().isEmpty()
                && release.find()
                && Version.parse(release.group()).compareTo(Version.parse(needed)) < 0) {
            throw new CommandFailure("the service runs release " + release.group()
                    + ", which could not keep these limits after a rollback. Nothing has changed: upgrade it with '"
                    + Launcher.typed() + " up --service' alone, and then repeat this command");
        }
    }
}
