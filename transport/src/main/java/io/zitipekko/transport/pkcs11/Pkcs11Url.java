package io.zitipekko.transport.pkcs11;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;

/**
 * OpenZiti's name of a key in a token: {@code pkcs11://DRIVER?slot=N&id=HEX&pin=PIN}, which is not RFC 7512's. The
 * driver is a library's name or absolute path. Only {@link #text} has the PIN. Errors quote no part of a malformed URL,
 * because a PIN could be anywhere in it.
 */
public final class Pkcs11Url {
    private static final String SCHEME = "pkcs11:";
    private static final int MAX_LENGTH = 4096;
    /** OpenZiti's C SDK also writes a label. The id decides. */
    private static final Set<String> PARAMETERS = Set.of("slot", "id", "pin", "label");

    private final String text;
    private final String driver;
    private final OptionalLong slot;
    private final String id;
    private final String pin;

    private Pkcs11Url(String text) {
        this.text = text;
        String[] parts = text.substring(SCHEME.length()).split("\\?", 2);
        driver = driver(parts[0]);
        Map<String, String> parameters = parameters(parts.length == 1 ? "" : parts[1]);
        slot = slot(parameters.getOrDefault("slot", ""));
        pin = parameters.getOrDefault("pin", "");
        String hex = parameters.getOrDefault("id", "");
        if (hex.isEmpty() && parameters.containsKey("label")) {
            throw malformed("it names the key by a label, and not by its id");
        }
        if (hex.length() % 2 != 0 || !hex.chars().allMatch(HexFormat::isHexDigit)) {
            throw malformed("its id is not an even number of hex digits");
        }
        id = hex.isEmpty() ? "00" : HexFormat.of().formatHex(HexFormat.of().parseHex(hex));
    }

    /** Whether a text has this scheme. It may still be malformed. */
    public static boolean is(String text) {
        return text.strip().regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    }

    /** @throws Pkcs11Exception if the text is no such URL */
    public static Pkcs11Url parse(String text) {
        String url = text.strip();
        if (!is(url)) {
            throw malformed("it does not begin with " + SCHEME);
        }
        if (url.length() > MAX_LENGTH || url.chars().anyMatch(Character::isISOControl)) {
            throw malformed("it is not one line of at most " + MAX_LENGTH + " characters");
        }
        return new Pkcs11Url(url);
    }

    private static String driver(String part) {
        // In a path, a plus sign is itself.
        String name = decoded(part.replaceFirst("^//", "").replace("+", "%2B")).replaceFirst("^/(?=[A-Za-z]:)", "");
        if (name.isBlank()) {
            throw malformed("it names no driver");
        }
        if (name.contains("=") || name.contains("&") || name.contains("@")) {
            throw malformed("it has parameters before the '?', as in RFC 7512");
        }
        return name;
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> found = new HashMap<>();
        for (String parameter : query.split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            if (!parameter.isEmpty()
                    && (pair.length == 1
                            || !PARAMETERS.contains(pair[0])
                            || found.put(pair[0], decoded(pair[1])) != null)) {
                throw malformed("it has an unknown or repeated parameter; in a PIN, write & as %26");
            }
        }
        return found;
    }

    private static OptionalLong slot(String number) {
        try {
            if (number.isEmpty()) {
                return OptionalLong.empty();
            }
            if (Character.isDigit(number.charAt(0))) {
                return OptionalLong.of(Long.decode(number));
            }
        } catch (NumberFormatException quotesTheText) {
            throw malformed("its slot is not a decimal or 0x number");
        }
        throw malformed("its slot is not a decimal or 0x number");
    }

    private static String decoded(String value) {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException quotesTheText) {
            throw malformed("it has a % without two hex digits; write a percent sign as %25");
        }
    }

    private static Pkcs11Exception malformed(String reason) {
        return new Pkcs11Exception("invalid PKCS #11 URL: " + reason
                + " (expected: pkcs11:///PATH/TO/LIBRARY.so?slot=N&id=HEX, and the parameter pin)");
    }

    /** The whole URL, for storing it. It is a secret. */
    public String text() {
        return text;
    }

    /** Another key of the same token. */
    public Pkcs11Url withId(byte[] other) {
        String[] parts = text.split("\\?", 2);
        StringJoiner query = new StringJoiner("&", parts[0] + "?", "");
        query.add("id=" + HexFormat.of().formatHex(other));
        for (String parameter : (parts.length == 1 ? "" : parts[1]).split("&", -1)) {
            if (parameter.startsWith("slot=") || parameter.startsWith("pin=")) {
                query.add(parameter);
            }
        }
        return new Pkcs11Url(query.toString());
    }

    /** Whether only the ids may differ. */
    public boolean hasTokenAndPinOf(Pkcs11Url other) {
        return driver.equals(other.driver) && slot.equals(other.slot) && MessageDigest.isEqual(pin(), other.pin());
    }

    String driver() {
        return driver;
    }

    /** Empty for the first slot with a token. */
    OptionalLong slot() {
        return slot;
    }

    /** In hex. */
    String id() {
        return id;
    }

    /** Empty for no login. */
    byte[] pin() {
        return pin.getBytes(StandardCharsets.UTF_8);
    }

    /** Leaves out the PIN. */
    @Override
    public String toString() {
        return SCHEME + "//" + driver + "?" + (slot.isPresent() ? "slot=" + slot.getAsLong() + "&" : "") + "id=" + id;
    }
}
