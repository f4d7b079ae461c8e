package io.zitipekko.tunneler.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.tunneler.network.Membership;
import io.zitipekko.actors.tunneler.network.Network;
import io.zitipekko.actors.tunneler.network.Networks;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.json.JsonText;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.SavedText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The record of the networks in an identity directory, and of their names. Only the process that serves the directory writes it, or
 * one that has the lock of its home. Blocks.
 */
public record NetworksFile(Path directory) {
    private static final String NAME = ".networks";
    private static final int MAX_BYTES = 64 << 20;

    /** The file's content. */
    public record Stored(List<Network> networks) {}

    public Path path() {
        return directory.resolve(NAME);
    }

    /** @throws IOException if the file is there and unusable */
    public List<Network> read() throws IOException {
        if (Files.notExists(path())) {
            return List.of();
        }
        JsonNode json = JsonText.orMissing(SavedText.read(path(), MAX_BYTES));
        List<Network> networks = Bodies.read(json, Stored.class).networks();
        if (!json.path("networks").isArray()
                || !networks.stream().allMatch(network -> network.name().matches("[a-z0-9-]{1,63}"))
                || networks.stream().map(Network::name).distinct().count() < networks.size()) {
            throw new IOException(path() + " is damaged");
        }
        return networks;
    }

    public void write(List<Network> networks) throws IOException {
        if (Files.isSymbolicLink(path())) {
            throw new IOException(path() + " is a link");
        }
        if (!networks.isEmpty() || Files.exists(path())) {
            WholeFile.replace(path(), JsonText.pretty(Bodies.json(new Stored(networks))) + "\n");
        }
    }

    /**
     * The networks of these identity files. It writes nothing. Without a usable record, it finds them from the files alone.
     *
     * @param older whether an identity that the record lacks may have been in use
     */
    public List<Network> of(List<Path> files, boolean older) {
        Networks networks = new Networks(InstantSource.system());
        networks.restore(readOrNone(), () -> {});
        networks.setIdentities(files.stream().map(NetworksFile::membership).toList(), older);
        return networks.all();
    }

    /** A damaged record of several networks must stay until its owner has decided. */
    public boolean isDamaged() {
        try {
            read();
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    public List<Network> readOrNone() {
        try {
            return read();
        } catch (IOException toldByTheTunneler) {
            return List.of();
        }
    }

    /** The network that a message about this identity must name. Empty unless its directory has several. */
    public static Optional<String> toName(Path identity) {
        List<Network> all = beside(identity);
        return all.stream()
                .filter(network -> all.size() > 1 && has(network, identity))
                .map(Network::name)
                .findFirst();
    }

    /** Whether its directory has a further identity of the same network. */
    public static boolean hasPeer(Path identity) {
        return beside(identity).stream()
                .anyMatch(network -> network.identities().size() > 1 && has(network, identity));
    }

    /** By the file's name, because the directory may have moved, or be reached by a link. */
    private static boolean has(Network network, Path identity) {
        String name = String.valueOf(identity.getFileName());
        return network.identities().stream().anyMatch(key -> key.endsWith(File.separator + name));
    }

    private static List<Network> beside(Path identity) {
        return new NetworksFile(identity.toAbsolutePath().resolveSibling("")).readOrNone();
    }

    /** Such as " in network acme", to follow what a message is about. */
    public static String in(Path identity) {
        return toName(identity).map(network -> " in network " + network).orElse("");
    }

    /** What an engine calls the identity of this file. */
    public static String key(Path identity) {
        return identity.toAbsolutePath().normalize().toString();
    }

    public static Membership membership(Path identity) {
        try {
            return membership(key(identity), ZitiIdentityFile.read(identity));
        } catch (IOException | IllegalArgumentException | InvalidIdentityException toldByItsLogin) {
            return new Membership(key(identity), List.of(), List.of());
        }
    }

    public static Membership membership(String key, ZitiIdentityFile identity) {
        List<X509Certificate> cas = List.copyOf(identity.trust().certificates());
        List<X509Certificate> roots = cas.stream()
                .filter(ca -> ca.getSubjectX500Principal().equals(ca.getIssuerX500Principal()))
                .toList();
        return new Membership(
                key,
                (roots.isEmpty() ? cas : roots)
                        .stream().map(NetworksFile::digest).distinct().sorted().toList(),
                identity.controllers().stream()
                        .filter(url -> url.getHost() != null)
                        .map(url -> url.getHost().toLowerCase(Locale.ROOT) + ":"
                                + (url.getPort() < 0 ? 443 : url.getPort()))
                        .distinct()
                        .toList());
    }

    private static String digest(X509Certificate ca) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256")
                            .digest(ca.getPublicKey().getEncoded()));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
