package io.zitipekko.sdk;

import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.pem.Pem;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds the authorities that a controller sends with a renewed certificate to those of an identity. */
final class RenewedCas {
    private RenewedCas() {}

    /**
     * Joins both. The old authorities stay, because a controller may send a new root long before it uses it.
     *
     * @param known the field {@code id.ca}; null when the identity trusts the system's roots
     * @param sent PEM text from the controller; may be blank
     * @return the new value of the field. A file that the field names, and the system's roots, belong to the
     *     administrator of this machine: these values stay the same
     */
    static @Nullable String added(@Nullable String known, String sent) {
        if (known == null || sent.isBlank() || !isInline(known)) {
            return known;
        }
        Set<X509Certificate> all = new LinkedHashSet<>(Pem.certificates(pem(known)));
        all.addAll(Pem.certificates(sent));
        return inForm(known, ControllerCheck.of(known).keptIn(Pem.write(new ArrayList<>(all))));
    }

    /** The field {@code id.ca} with the record that controllers have SPIFFE ids. As above, only inline PEM changes. */
    static @Nullable String withControllerIds(@Nullable String known) {
        return known == null || !isInline(known) ? known : ControllerCheck.recordedIn(known);
    }

    /** PEM text in the form of another value: with {@code pem:} at its beginning, or without. */
    static String inForm(String before, String pem) {
        return before.strip().startsWith("pem:") ? "pem:" + pem : pem;
    }

    private static boolean isInline(String value) {
        return value.strip().startsWith("pem:") || value.strip().startsWith("-----BEGIN");
    }

    private static String pem(String value) {
        String text = value.strip();
        return text.startsWith("pem:") ? text.substring("pem:".length()) : text;
    }
}
