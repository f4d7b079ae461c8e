package io.zitipekko.actors.tunneler.allow;

import io.zitipekko.actors.tunneler.dns.HostNames;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.control.OwnerLimit;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the network may do with a machine, as its owner has set it. A kind without an option is open, except {@link Kind#LOW_PORT} and
 * {@link Kind#LOCAL_TARGET}.
 *
 * @param strict allows loopback, the names below {@code ziti} and neither a route nor a direct path, besides what the options add
 * @param given no rules for {@code none}
 * @param direct whether it may take direct paths; empty without an option
 * @param webUser the {@link WebUser}, or {@code any}; empty without an option
 */
public record AllowList(
        boolean strict, Map<Kind, List<AllowRule>> given, Optional<Boolean> direct, Optional<String> webUser) {
    public static final AllowList OPEN = new AllowList(false, Map.of(), Optional.empty(), Optional.empty());
    public static final AllowList STRICT = new AllowList(true, Map.of(), Optional.empty(), Optional.empty());
    public static final String NONE = "none";
    public static final String WEB_USER = "--allow-web-user";

    private static final String STRICT_OPTION = "--strict";
    private static final String NO_HOST = "--no-host";
    private static final String DIRECT = "--direct";
    private static final String NO_DIRECT = "--no-direct";
    /** The domain of {@code expose}. It is fixed, because a controller that could name it would name {@code com}. */
    private static final AllowRule OWN_NAMES = new AllowRule("*.ziti", List.of(), AllowRule.ALL_PORTS);

    /** What an option limits. */
    public enum Kind {
        /** The servers that the machine connects to. */
        TARGET("an address, a network, a name or a wildcard, with ports or without, as in 10.0.0.0/8:80-89"),
        /** The names that it intercepts. */
        NAME("a name, or a wildcard such as *.example.com"),
        /** The addresses that it intercepts, listens at, or uses as a client's source address. */
        ROUTE("an IP address, or a network such as 10.0.0.0/8"),
        /** The servers at which a client with a source port below 1024 gets one too. They take it for this machine's root. */
        LOW_PORT("a server's address, network, name or wildcard, with ports or without, as in 10.0.0.5"),
        /** The servers on loopback or at a link-local address to which a service's wildcard or range may lead. */
        LOCAL_TARGET("a name, a wildcard, an address or a network, with ports or without, as in *.test:8080");

        /** Those that are open without an option. */
        private static final List<Kind> LIMITING = List.of(TARGET, NAME, ROUTE);

        private final String expected;

        Kind(String expected) {
            this.expected = expected;
        }

        public String option() {
            return "--allow-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Its key in a config file. */
        public String plural() {
            return switch (this) {
                case LOW_PORT -> "lowPorts";
                case LOCAL_TARGET -> "localTargets";
                default -> name().toLowerCase(Locale.ROOT) + "s";
            };
        }

        private AllowRule parse(String text) {
            return AllowRule.tryParse(text)
                    .filter(rule -> this == TARGET
                            || !LIMITING.contains(this)
                            || (rule.ports().equals(AllowRule.ALL_PORTS)
                                    && (this == NAME
                                            ? rule.isName()
                                            : !rule.ranges().isEmpty())))
                    .or(() ->
                            Optional.of(AllowRule.ANY).filter(any -> any.host().equalsIgnoreCase(text)))
                    .orElseThrow(() -> new IllegalArgumentException(
                            "'" + text + "' (expected: " + expected + "; or any, or none)"));
        }

        /** The sentence for something that the limits block. */
        String needed(String what, String value) {
            return new OwnerLimit(option()).refusal(what, value);
        }
    }

    public AllowList {
        given = Map.copyOf(given);
    }

    /**
     * The same, with these values for one kind.
     *
     * @param values each may be a list with commas
     * @throws IllegalArgumentException for an invalid or empty value, which must not leave the machine open
     */
    public AllowList with(Kind kind, List<String> values) {
        List<String> words = values.stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .map(String::strip)
                .toList();
        List<AllowRule> rules = words.stream().allMatch(NONE::equalsIgnoreCase)
                ? List.of()
                : words.stream().map(kind::parse).distinct().toList();
        if (rules.stream().anyMatch(rule -> rule.toString().equals(NONE))
                || (rules.size() > 1 && rules.contains(AllowRule.ANY))) {
            throw new IllegalArgumentException(words + " (expected: any or none alone)");
        }
        return new AllowList(false, Map.of(kind, rules), Optional.empty(), Optional.empty()).over(this);
    }

    public AllowList withDirect(Optional<Boolean> option) {
        return new AllowList(strict, given, option, webUser);
    }

    /** @throws IllegalArgumentException if it is no user name */
    public AllowList withWebUser(String name) {
        if (!name.matches("(?U)[^\\s\\p{Cntrl},][^\\p{Cntrl},]{0,255}")) {
            throw new IllegalArgumentException("'" + name + "' (expected: one user name or user id, or any)");
        }
        return new AllowList(strict, given, direct, Optional.of(name));
    }

    /** Empty if all accounts use web apps as the device. */
    public Optional<String> onlyWebUser() {
        return webUser.filter(name -> !name.equalsIgnoreCase("any"));
    }

    public AllowList notStrict() {
        return new AllowList(false, given, direct, webUser);
    }

    public boolean allowsDirect() {
        return direct.orElse(!strict);
    }

    /** These options, and the other list's for the kinds that have none here. */
    public AllowList over(AllowList other) {
        Map<Kind, List<AllowRule>> both = new EnumMap<>(Kind.class);
        both.putAll(other.given);
        both.putAll(given);
        return new AllowList(strict || other.strict, both, direct.or(other::direct), webUser.or(other::webUser));
    }

    /** Like {@link #over}, but {@code --strict} takes back what earlier runs have allowed. */
    public AllowList after(AllowList earlier) {
        Map<Kind, List<AllowRule>> kept = new EnumMap<>(Kind.class);
        kept.putAll(earlier.given);
        kept.values().removeIf(rules -> strict && !rules.isEmpty());
        return over(new AllowList(
                earlier.strict, kept, earlier.direct.filter(allowed -> !strict || !allowed), earlier.webUser));
    }

    /** The values of an earlier run that this run's list of the same kind leaves out. None if it says {@code any} or {@code none}. */
    public List<String> leftOut(Kind kind, AllowList earlier) {
        List<AllowRule> now = given.getOrDefault(kind, List.of());
        return now.isEmpty() || now.contains(AllowRule.ANY)
                ? List.of()
                : earlier.given.getOrDefault(kind, List.of()).stream()
                        .filter(rule -> !rule.equals(AllowRule.ANY) && !now.contains(rule))
                        .map(AllowRule::toString)
                        .toList();
    }

    /** Empty if the kind is open. */
    Optional<List<AllowRule>> rules(Kind kind) {
        List<AllowRule> own = given.get(kind);
        if (own != null && own.contains(AllowRule.ANY)) {
            return Optional.empty();
        }
        if (!Kind.LIMITING.contains(kind)) {
            return Optional.of(own == null ? List.of() : own);
        }
        if (!strict || (own != null && own.isEmpty())) {
            return Optional.ofNullable(own);
        }
        List<AllowRule> all = new ArrayList<>(own == null ? List.of() : own);
        // An owner who names a port on loopback does not mean all of them.
        if (kind == Kind.TARGET && all.stream().noneMatch(AllowRule::isLoopback)) {
            all.add(0, AllowRule.LOOPBACK);
        } else if (kind == Kind.NAME && !all.contains(OWN_NAMES)) {
            all.add(0, OWN_NAMES);
        }
        return Optional.of(all);
    }

    public boolean isOpen() {
        return Kind.LIMITING.stream().allMatch(this::isOpen);
    }

    public boolean isOpen(Kind kind) {
        return rules(kind).isEmpty();
    }

    /** Whether a rule of this kind has the server, by the host that was dialed or by its address. */
    public boolean allows(Kind kind, String host, InetAddress address, int port) {
        return rules(kind)
                .map(rules -> rules.stream()
                        .filter(rule -> rule.ports().contains(port))
                        .anyMatch(rule -> rule.contains(AllowedTargets.range(address))
                                || (rule.isName()
                                        && HostNames.normalized(host)
                                                .filter(rule::covers)
                                                .isPresent())))
                .orElse(true);
    }

    /** Whether the machine's programs may reach no name and no address, as on one that only hosts. */
    public boolean interceptsNothing() {
        return Stream.of(Kind.NAME, Kind.ROUTE)
                .allMatch(kind -> rules(kind).filter(List::isEmpty).isPresent());
    }

    /** Why the machine hosts nothing at all. */
    public Optional<String> noHost() {
        return rules(Kind.TARGET)
                .filter(List::isEmpty)
                .map(_ -> OwnerLimit.hostsNothing("it is a person's device or runs with " + NO_HOST));
    }

    /** Whether an option names these addresses as a route. */
    public boolean namesRoute(AddressRange range) {
        return rules(Kind.ROUTE).orElse(List.of()).stream().anyMatch(rule -> rule.contains(range));
    }

    /** The options that give this list, each with its value after an equals sign. */
    public List<String> options() {
        List<String> options = new ArrayList<>(strict ? List.of(STRICT_OPTION) : List.of());
        for (Kind kind : Kind.values()) {
            Optional.ofNullable(given.get(kind)).ifPresent(rules -> options.add(option(kind, rules)));
        }
        direct.ifPresent(allowed -> options.add(allowed ? DIRECT : NO_DIRECT));
        webUser.ifPresent(name -> options.add(WEB_USER + "=" + name));
        return options;
    }

    /** The same limits without {@code --strict}, which only {@code up} has. */
    public AllowList spelledOut() {
        Map<Kind, List<AllowRule>> all = new EnumMap<>(Kind.class);
        all.putAll(given);
        all.keySet().removeAll(Kind.LIMITING);
        Kind.LIMITING.forEach(kind -> rules(kind).ifPresent(rules -> all.put(kind, rules)));
        return new AllowList(false, all, allowsDirect() ? Optional.empty() : Optional.of(false), webUser);
    }

    private static String option(Kind kind, List<AllowRule> rules) {
        return kind == Kind.TARGET && rules.isEmpty() ? NO_HOST : kind.option() + "=" + text(rules, ",");
    }

    private static String text(List<AllowRule> rules, String separator) {
        return rules.isEmpty() ? NONE : rules.stream().map(AllowRule::toString).collect(Collectors.joining(separator));
    }

    /**
     * Reads {@link #options}, one in each line. Skips empty lines and comments.
     *
     * @throws IllegalArgumentException for any other line
     */
    public static AllowList parse(String text) {
        boolean strict = false;
        List<String> lines = text.lines().map(String::strip).toList();
        Map<Kind, List<String>> values = new EnumMap<>(Kind.class);
        AllowList user = OPEN;
        for (String line : lines) {
            strict |= line.equals(STRICT_OPTION);
            if (line.isEmpty()
                    || line.startsWith("#")
                    || List.of(STRICT_OPTION, DIRECT, NO_DIRECT).contains(line)) {
                continue;
            }
            String[] words = (line.equals(NO_HOST) ? Kind.TARGET.option() + "=" + NONE : line).split("[=\\s]", 2);
            if (words.length == 2 && words[0].equals(WEB_USER)) {
                user = OPEN.withWebUser(words[1].strip());
                continue;
            }
            Kind kind = Stream.of(Kind.values())
                    .filter(known -> words.length == 2 && known.option().equals(words[0]))
                    .findAny()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "'" + line + "' (expected: one option of 'up', such as --allow-target=10.0.0.0/8)"));
            values.computeIfAbsent(kind, _ -> new ArrayList<>()).add(words[1]);
        }
        AllowList list = (strict ? STRICT : OPEN)
                .over(user)
                .withDirect(Stream.of(NO_DIRECT, DIRECT)
                        .filter(lines::contains)
                        .findFirst()
                        .map(DIRECT::equals));
        for (Map.Entry<Kind, List<String>> each : values.entrySet()) {
            list = list.with(each.getKey(), each.getValue());
        }
        return list;
    }

    /** Many programs take {@code ::} for all addresses of both families. */
    private static String missingFamily(List<AllowRule> rules) {
        List<AddressRange> ranges =
                rules.stream().flatMap(rule -> rule.ranges().stream()).toList();
        return ranges.contains(AddressRange.parse("::/0"))
                        && ranges.stream().noneMatch(range -> range.address() instanceof Inet4Address)
                ? " (no IPv4 address: add 0.0.0.0/0 for those)"
                : "";
    }

    /** For its owner. */
    @Override
    public String toString() {
        String kinds = isOpen()
                ? "open, so the network may use any target, name and route"
                : Kind.LIMITING.stream()
                        .map(kind -> kind.plural() + " "
                                + rules(kind)
                                        .map(rules -> text(rules, ", ") + missingFamily(rules))
                                        .orElse("open"))
                        .collect(Collectors.joining("; "));
        List<AllowRule> lowPorts = given.getOrDefault(Kind.LOW_PORT, List.of());
        List<AllowRule> local = given.getOrDefault(Kind.LOCAL_TARGET, List.of());
        return kinds
                + (lowPorts.isEmpty() ? "" : "; low source ports for " + text(lowPorts, ", "))
                + (local.isEmpty() ? "" : "; local targets " + text(local, ", "))
                + (allowsDirect() ? "" : "; no direct paths")
                + onlyWebUser()
                        .map(name -> "; web apps take only " + WebUser.withRoot(name) + " for the device")
                        .orElse("");
    }
}
