package io.zitipekko.transport.identity;

import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One value of an identity block: PEM text, or the file that holds it (protocol/01 section 11). */
final class IdentityValue {
    private static final Pattern SCHEME = Pattern.compile("([a-zA-Z][a-zA-Z0-9+.-]+):");
    private static final Pattern FILE_URL = Pattern.compile("file://(/|[A-Za-z]:[/\\\\])");
    private static final int MAX_FILE_BYTES = 16 << 20;

    private static final Pattern PIN = Pattern.compile("[?&]pin=");

    private IdentityValue() {}

    /** As {@link #read}, but the value may also be the URL of a key in a token. For {@link KeyText#read}. */
    static String readKey(String field, String value) {
        return Pkcs11Url.is(value) ? value : read(field, value);
    }

    /**
     * The PEM text of a value.
     *
     * @param field name of the field, for the message
     * @throws InvalidIdentityException naming field, file and cause
     */
    static String read(String field, String value) {
        String text = value.strip();
        if (text.startsWith("pem:")) {
            return text.substring("pem:".length());
        }
        if (text.startsWith("-----BEGIN")) {
            return text;
        }
        if (Pkcs11Url.is(text)) {
            throw new InvalidIdentityException("identity " + field
                    + ": only keys can be in a PKCS #11 token (expected: a file, or pem: and PEM text)");
        }
        Path file = file(field, text)
                .orElseThrow(() -> new InvalidIdentityException(
                        "identity " + field + ": empty (expected: a file, or pem: and PEM text)"));
        try {
            return SavedText.readAscii(file, MAX_FILE_BYTES);
        } catch (IOException e) {
            throw new InvalidIdentityException(
                    "identity " + field + ": file " + file.toAbsolutePath() + " cannot be read: " + Explanation.of(e),
                    e);
        }
    }

    /** The file behind a value; empty for inline PEM, and for a key in a token. */
    static Optional<Path> file(String field, String value) {
        String text = value.strip();
        if (text.isEmpty() || text.startsWith("pem:") || text.startsWith("-----BEGIN") || Pkcs11Url.is(text)) {
            return Optional.empty();
        }
        if (PIN.matcher(text).find()) {
            // Errors about a file would show its name.
            throw new InvalidIdentityException("identity " + field + ": has a PIN, but does not begin with pkcs11:");
        }
        try {
            if (FILE_URL.matcher(text).lookingAt()) {
                return Optional.of(ofUrl(text));
            }
            if (text.startsWith("file://")) {
                throw new InvalidIdentityException("identity " + field + ": '" + text
                        + "' would read its first segment as a host (expected: file:///absolute/path or a plain path)");
            }
            if (text.startsWith("file:")) {
                return Optional.of(Path.of(text.substring("file:".length())));
            }
            Matcher scheme = SCHEME.matcher(text);
            if (scheme.lookingAt()) {
                throw new InvalidIdentityException("identity " + field + ": engine '" + scheme.group(1)
                        + "' is not supported (expected: a file, file:, pkcs11:, or pem: and PEM text)");
            }
            return Optional.of(Path.of(text));
        } catch (IllegalArgumentException | java.nio.file.FileSystemNotFoundException e) {
            throw new InvalidIdentityException("identity " + field + ": not a usable path: " + Cause.text(e), e);
        }
    }

    /** OpenZiti's command line writes paths into URLs as they are: with spaces, umlauts and Windows drives. */
    private static Path ofUrl(String url) {
        String path = url.substring("file://".length());
        try {
            return path.startsWith("/") ? Path.of(URI.create(url)) : Path.of(path);
        } catch (IllegalArgumentException notEncoded) {
            return Path.of(path.replaceFirst("^/(?=[A-Za-z]:)", ""));
        }
    }
}
