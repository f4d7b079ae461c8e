package io.zitipekko.config;

import static io.zitipekko.config.MinimalConfigs.quoted;

import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.transport.address.HostPort;
import java.util.Optional;

/** The section of a config file that gives a controller a public name. */
public final class PublicLines {
    private PublicLines() {}

    /** @param bind empty for the default */
    public static String of(HostPort address, Optional<HostPort> bind, PublicName.Source source) {
        return "public:\n  address: " + address + "\n"
                + bind.map(at -> "  interface: " + quoted(at.toString()) + "\n").orElse("")
                + (source instanceof PublicName.Files files
                        ? "  cert: " + quoted(files.cert()) + "\n  key: " + quoted(files.key()) + "\n"
                        : of((PublicName.Acme) source));
    }

    private static String of(PublicName.Acme acme) {
        return "  acme:\n    directory: " + quoted(acme.directory().toString()) + "\n"
                + acme.ca()
                        .map(file -> "    ca: " + quoted(file.toString()) + "\n")
                        .orElse("")
                + acme.email().map(to -> "    email: " + quoted(to) + "\n").orElse("");
    }
}
