package io.zitipekko.config;

import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.settings.PublicName;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;

/** What the members of a cluster compare of their config files. Paths and the names of outputs do not count. */
public final class SettingsDigests {

    private static final Map<String, Function<ControllerConfig, Object>> SECTIONS = new TreeMap<>(Map.of(
            "events",
                    config -> config.events().stream()
                            .map(SettingsDigests::of)
                            .sorted()
                            .toList(),
            "metrics",
                    config ->
                            config.web().stream().anyMatch(web -> web.bindings().contains("metrics")),
            "history",
                    config -> config.settings().history().isOn()
                            ? config.settings().history().maxAge()
                            : "off",
            "public", config -> config.settings().publicName().map(PublicName::address),
            "gateway",
                    config -> config.settings()
                            .publicName()
                            .map(name -> name.gateway().domain().name())
                            .filter(domain -> !domain.equals(config.settings()
                                    .publicName()
                                    .orElseThrow()
                                    .address()
                                    .host())),
            "maxStaleness", config -> config.settings().maxStaleness()));

    private SettingsDigests() {}

    /** What {@code cluster.pekko.ownSettings} may list. */
    public static Set<String> sections() {
        return SECTIONS.keySet();
    }

    /** By section, without those that this controller may have its own way. */
    public static Map<String, String> of(ControllerConfig config) {
        Map<String, String> digests = new TreeMap<>();
        SECTIONS.forEach((section, value) -> digests.put(
                section,
                UUID.nameUUIDFromBytes(value.apply(config).toString().getBytes(StandardCharsets.UTF_8))
                        .toString()));
        digests.keySet().removeAll(config.cluster().ownSettings());
        return digests;
    }

    /** Without a webhook's signing secrets, which change at one controller after the other. */
    private static String of(EventOutputSettings output) {
        return (output.target() instanceof EventOutputSettings.Receiver receiver
                        ? receiver.format() + " " + receiver.url()
                        : "lines")
                + output.subscriptions().stream()
                        .map(wanted -> wanted.type() + new TreeSet<>(wanted.include()))
                        .sorted()
                        .toList();
    }
}
