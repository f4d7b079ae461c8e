package io.zitipekko.command.application;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import java.nio.file.Path;
import io.zitipekko.command.credentials.CredentialOptions;

/** The options by which {@code proxy} and {@code host} log in. */
final class IdentityOptions {
    @Option(names = {"-i", "--identity"}, required = true, description = "Identity file.")
    Path file = Path.of("");

    @Mixin
    CredentialOptions credentials = new CredentialOptions();

    Applications connect() {
        return Applications.connect(file, credentials);
    }
}
