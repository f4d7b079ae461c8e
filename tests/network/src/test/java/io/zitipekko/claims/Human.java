package io.zitipekko.claims;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Somebody in the real world, with their account at a provider. The network may have no person for them, or several. */
final class Human {
    static final String COMPANY = "company";
    static final String PARTNER = "partner";
    static final String TEAM = "team";
    static final String ADMINS = "admins";
    static final List<String> GROUPS = List.of(ADMINS, "eng", "sales");

    final String name;
    /** Empty for the machines, which have one owner together. */
    final String provider;

    final String address;
    final Set<String> groups = new TreeSet<>();
    boolean active = true;

    /** The same human at the company's provider, if this is their account at the built-in one. */
    Human self = this;

    /** When the session at the provider began that a thief has. */
    Optional<Instant> stolenSession = Optional.empty();
    /** The id of their person, if an administrator has revoked a device of it since that session began. */
    String lostDevice = "";

    /** The groups that the provider has last told the network. Empty after a restore, until it tells them again. */
    Optional<Set<String>> told = Optional.empty();
    /** The groups from {@code sso prepare}. */
    final Set<String> prepared = new TreeSet<>();
    /** Those of them that the provider has confirmed since. */
    final Set<String> confirmed = new TreeSet<>();

    Human(String name, String provider, String address) {
        this.name = name;
        this.provider = provider;
        this.address = address;
    }

    void tell() {
        told = Optional.of(Set.copyOf(groups));
        groups.stream().filter(prepared::contains).forEach(confirmed::add);
    }

    /** An administrator has decided about their groups again. */
    void forgetPreparation() {
        prepared.clear();
        confirmed.clear();
    }

    @Override
    public String toString() {
        return name;
    }
}
