package io.zitipekko.actors.tunneler.dns;

import io.zitipekko.transport.retry.LogOnce;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each wanted name an address. The address follows from a hash of the name, so it nearly always survives a restart
 * even without the file, which settles collisions and tells the names under wildcards.
 *
 * <p>A name keeps its address when its service goes, because clients may have cached it. A full pool frees
 * the addresses that nobody has used for an hour. Thread-safe; only a new name takes a lock.
 */
public final class AddressPool implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AddressPool.class);

    static final int MAX_NAMES = 65_536;
    static final int MAX_PER_WILDCARD = 8_192;
    static final Duration HOLD = Duration.ofHours(1);
    private static final Duration BETWEEN_SWEEPS = Duration.ofSeconds(10);

    private final Optional<PoolRange> ipv6;
    private final InstantSource clock;
    private final Optional<AddressFile> file;
    private final Map<String, Entry> byName = new ConcurrentHashMap<>();
    private final Map<Integer, Entry> bySlot = new ConcurrentHashMap<>();
    private final AtomicLong refused = new AtomicLong();
    private final LogOnce full;
    private volatile PoolRange ipv4;
    private volatile WantedNames wanted = WantedNames.NONE;

    // Guarded by this.
    private final Map<String, Integer> perWildcard = new HashMap<>();
    private int underWildcards;
    private long lastSweep;

    /**
     * Reads the file, so it blocks. A missing or damaged file is no error.
     *
     * @throws IllegalArgumentException if a range is of the wrong family
     */
    public AddressPool(PoolRange ipv4, Optional<PoolRange> ipv6, Optional<Path> file, InstantSource clock) {
        if (!ipv4.isIpv4() || ipv6.filter(PoolRange::isIpv4).isPresent()) {
            throw new IllegalArgumentException("invalid address pool " + (ipv4.isIpv4() ? ipv6.orElseThrow() : ipv4)
                    + " (expected: one IPv4 network, and at most one IPv6 network)");
        }
        this.ipv4 = ipv4;
        this.ipv6 = ipv6;
        this.clock = clock;
        this.full = LogOnce.every(Duration.ofMinutes(10), clock);
        this.file = file.map(path -> new AddressFile(path, this::lines));
        this.file.ifPresent(saved -> restore(saved.read()));
    }

    public PoolRange ipv4() {
        return ipv4;
    }

    public Optional<PoolRange> ipv6() {
        return ipv6;
    }

    /** The IPv4 range, then the IPv6 range if any. */
    public List<PoolRange> ranges() {
        return Stream.concat(Stream.of(ipv4), ipv6.stream()).toList();
    }

    /** Gives all names new addresses, from another IPv4 range. */
    public synchronized void moveTo(PoolRange range) {
        byName.clear();
        bySlot.clear();
        perWildcard.clear();
        underWildcards = 0;
        ipv4 = range;
        want(wanted);
    }

    /** Gives plain names their addresses before they are wanted. */
    public synchronized Map<String, List<InetAddress>> reserve(Set<String> names) {
        Map<String, List<InetAddress>> reserved = new LinkedHashMap<>();
        // Sorted, so that a collision ends the same way at each start.
        for (String name : new TreeSet<>(names)) {
            reserved.put(name, addressesOf(assign(name, "")));
        }
        return reserved;
    }

    /** Replaces the wanted names. Plain names get their addresses now, others at their first look-up. */
    public synchronized void want(WantedNames names) {
        wanted = names;
        names.plain().stream()
                .filter(name -> !byName.containsKey(name))
                .sorted()
                .forEach(name -> assign(name, ""));
    }

    WantedNames wanted() {
        return wanted;
    }

    /** The IPv4 address of a name, then its IPv6 address if any. Empty if it is not wanted, or the pool is full. */
    public List<InetAddress> addresses(String name) {
        return addressesOf(HostNames.normalized(name)
                .filter(wanted::mayHaveAddress)
                .map(known -> Optional.ofNullable(byName.get(known)).orElseGet(() -> assign(known, wildcardOf(known))))
                .orElse(null));
    }

    /** Whether this {@linkplain HostNames#normalized normalized} name has got an address before. */
    boolean has(String name) {
        return byName.containsKey(name);
    }

    /** Frees the address of a name under a wildcard that does not exist. */
    void forget(String name) {
        if (has(name)) {
            forgetKnown(name);
        }
    }

    private synchronized void forgetKnown(String name) {
        Entry entry = byName.get(name);
        if (entry != null && !entry.wildcard.isEmpty() && !wanted.plain().contains(name)) {
            remove(entry);
            file.ifPresent(AddressFile::changed);
        }
    }

    private void remove(Entry entry) {
        byName.remove(entry.name);
        bySlot.remove(entry.slot);
        count(entry, -1);
    }

    private String wildcardOf(String name) {
        return wanted.plain().contains(name) ? "" : wanted.domainOf(name).orElse("");
    }

    private List<InetAddress> addressesOf(@Nullable Entry entry) {
        if (entry == null) {
            return List.of();
        }
        entry.used = clock.millis();
        InetAddress first = ipv4.address(entry.slot);
        return ipv6.map(range -> List.of(first, range.address(entry.slot))).orElseGet(() -> List.of(first));
    }

    /** The {@linkplain HostNames#normalized normalized} name that has this address, if it is still wanted. */
    public Optional<String> name(InetAddress address) {
        Entry entry = bySlot.get(rangeFor(address).slot(address));
        if (entry == null) {
            return Optional.empty();
        }
        entry.used = clock.millis();
        return Optional.of(entry.name).filter(wanted::mayHaveAddress);
    }

    public boolean contains(InetAddress address) {
        return rangeFor(address).contains(address);
    }

    /** How many names have an address. */
    public int size() {
        return byName.size();
    }

    /** How often a name got no address because of a limit. */
    public long refused() {
        return refused.get();
    }

    /** Writes pending changes to the file. Blocks. */
    @Override
    public void close() {
        file.ifPresent(AddressFile::flush);
    }

    public PoolRange rangeFor(InetAddress address) {
        return address.getAddress().length == 4 ? ipv4 : ipv6.orElse(ipv4);
    }

    private synchronized @Nullable Entry assign(String name, String wildcard) {
        Entry known = byName.get(name);
        if (known != null) {
            return known;
        }
        if (!hasRoom(wildcard)) {
            sweep();
        }
        if (!hasRoom(wildcard)) {
            refused.incrementAndGet();
            if (full.isDue(wildcard)) {
                LOG.warn(
                        "{} gets no address: pool {} has {} names (limits: {} in all, {} under wildcards, {} under"
                                + " one). Addresses are freed after an hour without use",
                        name,
                        ipv4,
                        size(),
                        capacity(),
                        capacity() / 2,
                        maxPerWildcard());
            }
            return null;
        }
        // A name-based UUID is the JDK's shortest way to a hash that is the same in every release.
        UUID hash = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.US_ASCII));
        int slot = Math.floorMod(hash.getLeastSignificantBits(), slots());
        while (bySlot.containsKey(slot)) {
            slot = (slot + 1) % slots();
        }
        Entry entry = add(name, slot, wildcard);
        file.ifPresent(AddressFile::changed);
        return entry;
    }

    /** Anybody can make up names under a wildcard. So they get only half of the pool, and one wildcard a part of that. */
    private boolean hasRoom(String wildcard) {
        return size() < capacity()
                && (wildcard.isEmpty()
                        || (underWildcards < capacity() / 2
                                && perWildcard.getOrDefault(wildcard, 0) < maxPerWildcard()));
    }

    private int slots() {
        return Math.min(ipv4.slots(), ipv6.orElse(ipv4).slots());
    }

    private int capacity() {
        return Math.min(slots(), MAX_NAMES);
    }

    private int maxPerWildcard() {
        return Math.min(MAX_PER_WILDCARD, capacity() / 4);
    }

    private Entry add(String name, int slot, String wildcard) {
        Entry entry = new Entry(name, slot, wildcard, clock.millis());
        bySlot.put(slot, entry);
        byName.put(name, entry);
        count(entry, 1);
        return entry;
    }

    private void count(Entry entry, int change) {
        if (!entry.wildcard.isEmpty()) {
            underWildcards += change;
            perWildcard.merge(entry.wildcard, change, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    private void sweep() {
        long now = clock.millis();
        if (Math.abs(now - lastSweep) < BETWEEN_SWEEPS.toMillis()) {
            return;
        }
        lastSweep = now;
        for (Entry entry : List.copyOf(byName.values())) {
            if (now - entry.used > HOLD.toMillis() && !wanted.plain().contains(entry.name)) {
                remove(entry);
            }
        }
    }

    private synchronized void restore(List<AddressFile.Line> lines) {
        for (AddressFile.Line line : lines) {
            int slot = ipv4.slot(line.address());
            boolean free = !bySlot.containsKey(slot) && !byName.containsKey(line.name());
            if (slot >= 0 && slot < slots() && free && hasRoom(line.wildcard())) {
                add(line.name(), slot, line.wildcard());
            }
        }
    }

    private List<AddressFile.Line> lines() {
        return byName.values().stream()
                .map(entry -> new AddressFile.Line(ipv4.address(entry.slot), entry.name, entry.wildcard))
                .toList();
    }

    private static final class Entry {
        final String name;
        final int slot;
        /** The domain against whose limit it counts; empty for a plain name. */
        final String wildcard;
        /** The time of the last look-up or connection, in milliseconds. */
        volatile long used;

        Entry(String name, int slot, String wildcard, long used) {
            this.name = name;
            this.slot = slot;
            this.wildcard = wildcard;
            this.used = used;
        }
    }
}
