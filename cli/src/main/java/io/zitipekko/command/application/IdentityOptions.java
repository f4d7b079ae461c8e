package io.zitipekko.command.application;

import io.zitipekko.command.credentials.CredentialOptions;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options by which {@code proxy} and {@code host} log in. */
final class IdentityOptions {
    @Option(
            names = {"-i", "--identity"},
            required = true,
            description = "Identity file.")
    Path file = Path.of("");

    @Mixin
    CredentialOptions credentials = new CredentialOptions();

    @Mixin
    ConnectionOptions connections = new ConnectionOptions();

    Applications connect() {
        return Applications.connect(file, credentials, connections.settings());
    }
}
