package io.zitipekko.tunneler.diagnosis;

import java.time.Duration;
import java.util.Locale;

/** Values as these commands print them. */
public final class Terminal {

    private Terminal() {}

    /** Names, reports of devices and reasons of hosts are other people's text, which must not control the terminal. */
    public static String text(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
    }

    public static String millis(Duration time) {
        return String.format(Locale.ROOT, "%.2f ms", time.toNanos() / 1e6);
    }
}
