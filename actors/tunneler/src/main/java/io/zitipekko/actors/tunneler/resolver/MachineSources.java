package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.ResolverHost;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Where this machine finds names besides DNS. It looks at the files again if the last reading is a second old. Thread-safe. */
public final class MachineSources implements ResolverHost.OtherSources {
    private static final long FRESH_MILLIS = 1_000;
    /** The words of {@code nsswitch.conf} whose names we know: sources, and the parts of actions such as [NOTFOUND=return]. */
    private static final Pattern KNOWN =
            Pattern.compile("files|dns|resolve|myhostname|mymachines|mdns[46]?(_minimal)?|.*[\\[\\]=].*");

    private static final Pattern MULTICAST = Pattern.compile("[^.]+(\\.local)?");

    /** @param complete whether DNS and the listed names are all that the machine has */
    private record Reading(long modified, Set<String> listed, boolean complete, List<String> search) {}

    private final Machine machine;
    private final InstantSource clock;
    private Reading reading = new Reading(-1, Set.of(), false, List.of());
    private long readAt;

    public MachineSources() {
        this(Machine.THIS, InstantSource.system());
    }

    MachineSources(Machine machine, InstantSource clock) {
        this.machine = machine;
        this.clock = clock;
    }

    @Override
    public boolean lists(String name) {
        return read().listed().contains(name);
    }

    @Override
    public boolean mayHave(String name) {
        return !read().complete() || MULTICAST.matcher(name).matches();
    }

    @Override
    public List<String> searchDomains() {
        return read().search();
    }

    private synchronized Reading read() {
        if (Math.abs(clock.millis() - readAt) >= FRESH_MILLIS) {
            readAt = clock.millis();
            long modified = machine.modified("etc/hosts");
            // Other systems have sources that no file shows.
            boolean complete = Files.exists(machine.root().resolve("proc/self"))
                    && machine.root().resolve("etc/hosts").toFile().length() <= Machine.MAX_BYTES
                    && NameCheck.sources(machine).stream().allMatch(KNOWN.asMatchPredicate());
            reading = new Reading(
                    modified,
                    modified == reading.modified() ? reading.listed() : listed(),
                    complete,
                    new ResolvConf(machine.text("etc/resolv.conf")).search().domains());
        }
        return reading;
    }

    private Set<String> listed() {
        Set<String> names = new HashSet<>(NameCheck.listed(machine).toList());
        if (NameCheck.sources(machine).stream().anyMatch(Set.of("myhostname", "resolve")::contains)) {
            names.add(machine.text("proc/sys/kernel/hostname").strip().toLowerCase(Locale.ROOT));
        }
        return names;
    }
}
