package io.zitipekko.config.section;

import io.zitipekko.actors.controller.settings.KeyFetchSettings;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.IpLiteral;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the limits for fetching keys of external signers: {@code edge.externalJwtSigners.jwksFetch} (protocol/07
 * section 6).
 */
public final class KeyFetchSection {
    private static final Pattern HOST_NAME = Pattern.compile("(\\*\\.)?[^\\s*/:@\\[\\]]+");
    private static final int MAX_REDIRECTS = 100;

    private KeyFetchSection() {}

    public static KeyFetchSettings read(Section edge) {
        Optional<Section> found = edge.section("externalJwtSigners").flatMap(signers -> signers.section("jwksFetch"));
        if (found.isEmpty()) {
            return KeyFetchSettings.DEFAULT;
        }
        Section section = found.get();
        KeyFetchSettings usual = KeyFetchSettings.DEFAULT;
        Duration timeout = section.duration("timeout").orElse(usual.timeout());
        if (timeout.isNegative() || timeout.isZero()) {
            throw section.wrong("timeout", section.text("timeout").orElse(""), "a duration above zero, such as 5s");
        }
        return new KeyFetchSettings(
                section.parsed("blockPrivateAddresses", "true or false", KeyFetchSection::yesOrNo)
                        .orElse(usual.blockPrivateAddresses()),
                addresses(section, "deniedIPs"),
                addresses(section, "allowedIPs"),
                hostNames(section, "deniedHostnames"),
                hostNames(section, "allowedHostnames"),
                timeout,
                section.integer("maxRedirects", 0, MAX_REDIRECTS).orElse(usual.maxRedirects()));
    }

    /** For this key, OpenZiti has other words than those of {@link Section#bool}. */
    private static boolean yesOrNo(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true", "t", "1", "yes", "on" -> true;
            case "false", "f", "0", "no", "off" -> false;
            default -> throw new IllegalArgumentException("neither true nor false");
        };
    }

    static List<AddressRange> addresses(Section section, String key) {
        return section.texts(key).stream()
                .map(text -> AddressRange.tryParse(IpLiteral.unpadded(text))
                        .orElseThrow(() ->
                                section.wrong(key, text, "an address such as 10.1.2.3, or a range such as 10.0.0.0/8")))
                .toList();
    }

    private static List<String> hostNames(Section section, String key) {
        return section.texts(key).stream()
                .map(text -> {
                    if (!HOST_NAME.matcher(text.strip()).matches()
                            || text.strip().matches("\\d+(\\.\\d+){3}")) {
                        throw section.wrong(key, text, "a hostname such as idp.example.com or *.example.com");
                    }
                    return text.strip();
                })
                .toList();
    }
}
