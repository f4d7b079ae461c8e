package io.zitipekko.config.section;

import io.zitipekko.transport.tls.engine.NativeTls;

/** Reads the section {@code tls} of a controller's or router's config file. */
public final class TlsSection {
    private static final String KEY = "postQuantum";

    private TlsSection() {}

    /**
     * The requirement holds for the whole process from here on, so it also covers a router's enrollment and the tunneler
     * inside a router.
     */
    public static void apply(Section root) {
        if (root.peek("tls").stream().noneMatch(tls -> tls.has(KEY))) {
            return; // OpenZiti's keys of this section have no effect, and get one warning
        }
        Section tls = root.requiredSection("tls");
        String value = tls.text(KEY).filter(text -> !text.isBlank()).orElse(NativeTls.PREFERRED);
        if (value.equalsIgnoreCase(NativeTls.REQUIRED)) {
            NativeTls.require();
        } else if (!value.equalsIgnoreCase(NativeTls.PREFERRED)) {
            throw tls.wrong(KEY, value, NativeTls.PREFERRED + " or " + NativeTls.REQUIRED);
        }
    }
}
