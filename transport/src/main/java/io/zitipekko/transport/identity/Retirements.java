package io.zitipekko.transport.identity;

import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a network no longer trusts, whatever the signatures say (decision 0023). Immutable.
 *
 * <p>Its text, in files and on the wire, has a line {@code key HASH} or {@code router ID} for each entry. Lines of other
 * kinds are skipped, so that a later release can add some.
 */
public final class Retirements {
    public static final int MAX_KEYS = 1000;
    public static final int MAX_ROUTERS = 10_000;
    /** Longer than the text of a full list. */
    public static final int MAX_BYTES = 1 << 20;
    /** The HTTP header with which a controller tells its {@link #digest}. It is absent while nothing is retired. */
    public static final String HEADER = "ziti-retirements";

    private static final Pattern KEY = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern ROUTER = Pattern.compile("[!-~]{1,64}");

    public static final Retirements NONE = new Retirements(List.of(), List.of());

    private final Set<String> keys;
    private final Set<String> routers;
    private volatile @Nullable String digest;

    /**
     * @param keys see {@link #hash}
     * @param routers ids of deleted routers
     * @throws IllegalArgumentException for a malformed entry, or too many
     */
    public Retirements(Collection<String> keys, Collection<String> routers) {
        this.keys = checked("key", keys, KEY, MAX_KEYS);
        this.routers = checked("router", routers, ROUTER, MAX_ROUTERS);
    }

    private static Set<String> checked(String kind, Collection<String> entries, Pattern form, int most) {
        Set<String> distinct = Set.copyOf(entries);
        if (distinct.size() > most) {
            throw new IllegalArgumentException(
                    distinct.size() + " retired " + kind + "s (expected: at most " + most + ")");
        }
        if (!distinct.stream().allMatch(form.asMatchPredicate())) {
            throw new IllegalArgumentException("a retired " + kind + " is malformed (expected: " + form + ")");
        }
        return distinct;
    }

    /** @throws IllegalArgumentException for a malformed entry, or too many */
    public static Retirements parse(String text) {
        if (text.length() > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a list of " + text.length() + " characters (expected: at most " + MAX_BYTES + ")");
        }
        List<String> keys = new ArrayList<>();
        List<String> routers = new ArrayList<>();
        text.lines().map(line -> line.strip().split("\\s+", 2)).forEach(words -> {
            String value = words.length == 2 ? words[1] : "";
            if (words[0].equalsIgnoreCase("key")) {
                keys.add(value.toLowerCase(Locale.ROOT));
            } else if (words[0].equalsIgnoreCase("router")) {
                routers.add(value);
            }
        });
        return new Retirements(keys, routers);
    }

    /** SHA-256 over the key's SubjectPublicKeyInfo, in hex. */
    public static String hash(PublicKey key) {
        return sha256(key.getEncoded());
    }

    /** Whether a list can name the router with this id. That holds for each id that a controller generates. */
    public static boolean canName(String router) {
        return ROUTER.matcher(router).matches();
    }

    public Set<String> keys() {
        return keys;
    }

    public Set<String> routers() {
        return routers;
    }

    public boolean isEmpty() {
        return keys.isEmpty() && routers.isEmpty();
    }

    public boolean hasKey(PublicKey key) {
        return !keys.isEmpty() && keys.contains(hash(key));
    }

    /** The reason against this certificate itself. Its issuers are not looked at. */
    public Optional<String> refusal(X509Certificate certificate) {
        if (hasKey(certificate.getPublicKey())) {
            return Optional.of("the key of '" + certificate.getSubjectX500Principal() + "' was retired");
        }
        return !routers.isEmpty()
                        && routers.contains(CertificateNames.commonName(certificate))
                        && mayBeRouter(certificate)
                ? Optional.of("router '" + CertificateNames.commonName(certificate) + "' was deleted")
                : Optional.empty();
    }

    /** Whoever may create a router can give it the name of a CA or a controller. Deleting it must not retire these. */
    private static boolean mayBeRouter(X509Certificate certificate) {
        try {
            return certificate.getBasicConstraints() < 0
                    && CertificateNames.spiffeId(certificate)
                            .flatMap(id -> id.controllerIn(id.trustDomain()))
                            .isEmpty();
        } catch (UntrustedPeerException severalIds) {
            return true;
        }
    }

    public String text() {
        return Stream.concat(
                        keys.stream().sorted().map(key -> "key " + key + "\n"),
                        routers.stream().sorted().map(router -> "router " + router + "\n"))
                .collect(Collectors.joining());
    }

    /** A short name for this list, by which a client notices a change. Empty for the empty list. */
    public String digest() {
        String known = digest;
        if (known == null) {
            known = isEmpty()
                    ? ""
                    : sha256(text().getBytes(StandardCharsets.UTF_8)).substring(0, 32);
            digest = known;
        }
        return known;
    }

    private static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Retirements that && keys.equals(that.keys) && routers.equals(that.routers);
    }

    @Override
    public int hashCode() {
        return 31 * keys.hashCode() + routers.hashCode();
    }

    @Override
    public String toString() {
        return "Retirements[" + keys.size() + " keys, " + routers.size() + " routers]";
    }
}
