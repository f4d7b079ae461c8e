package io.zitipekko.command.edge.access;

import io.zitipekko.terminal.CommandFailure;
import java.util.List;
import java.util.Locale;

/** Cleans copied hashes, fingerprints and MAC addresses: removes separators and converts to lower case. */
record HexText(String what, int digits) {
    static final HexText SHA512 = new HexText("SHA-512 hash", 128);
    static final HexText SHA1 = new HexText("SHA-1 fingerprint", 40);
    static final HexText MAC = new HexText("MAC address", 12);

    String clean(String text) {
        String clean = text.replaceAll("[:.\\s-]", "").toLowerCase(Locale.ROOT);
        if (!clean.matches("[0-9a-f]{" + digits + "}")) {
            throw new CommandFailure(
                    "'" + text + "' is not a valid " + what + " (expected: " + digits + " hexadecimal digits)");
        }
        return clean;
    }

    List<String> clean(List<String> texts) {
        return texts.stream().filter(text -> !text.isBlank()).map(this::clean).toList();
    }
}
