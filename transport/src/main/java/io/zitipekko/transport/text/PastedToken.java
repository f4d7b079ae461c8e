package io.zitipekko.transport.text;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Cleans a pasted token. Mail programs break its lines; other programs add quotes, spaces and invisible characters. */
public final class PastedToken {
    /** Characters that no token contains. */
    private static final Pattern AROUND = Pattern.compile("[\\s\\p{Z}\\p{Cf}\"'`“”„‘’‚«»<>]+");

    /** The start of a JWT, or of a private key in PEM. */
    private static final Pattern SECRET = Pattern.compile("eyJ[\\w-]{8}|PRIVATE KEY");

    private PastedToken() {}

    /**
     * Refuses a token, a key or a whole identity that was passed in place of its file. The error for a missing file would show that name.
     *
     * @throws IllegalArgumentException without the name
     */
    public static void refuseAsPath(Path file) {
        if (SECRET.matcher(file.toString()).find() && !Files.exists(file)) {
            throw new IllegalArgumentException(
                    "the file's name is a token or a private key: save the token in a file, and pass its path");
        }
    }

    /** The token without surrounding or embedded additions. */
    public static String clean(String text) {
        return AROUND.matcher(text).replaceAll("");
    }
}
