package io.zitipekko.command.ops;

import io.zitipekko.command.WithoutLogin;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ops unwrap}. */
@Command(name = "unwrap", description = "Write the certificate, key and CAs of an identity file to PEM files.")
@WithoutLogin
public final class UnwrapCommand implements Runnable {
    private static final String PEM = "pem:";

    @Parameters(paramLabel = "IDENTITY.json", description = "Identity file.")
    Path file = Path.of("");

    @Option(names = "--cert", paramLabel = "FILE", description = "File for the certificate (default: IDENTITY.cert).")
    @Nullable
    Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "File for the private key (default: IDENTITY.key).")
    @Nullable
    Path key;

    @Option(names = "--ca", paramLabel = "FILE", description = "File for the CAs (default: IDENTITY.ca).")
    @Nullable
    Path ca;

    private record Part(String name, @Nullable String value, Path file, String permissions) {}

    @Override
    public void run() {
        ZitiIdentityFile identity;
        try {
            identity = ZitiIdentityFile.read(file);
        } catch (IOException e) {
            throw new CommandFailure(file + " cannot be read: " + Explanation.of(e), e);
        }
        List<Part> parts = List.of(
                new Part("certificate", identity.cert(), orBeside(certificate, ".cert"), "rw-r--r--"),
                new Part("key", identity.key(), orBeside(key, ".key"), "rw-------"),
                new Part("CAs", identity.ca(), orBeside(ca, ".ca"), "rw-r--r--"));
        for (Part part : parts) {
            if (Files.exists(part.file()) && !WholeFile.isDevice(part.file())) {
                throw new CommandFailure(
                        part.file() + " already exists: delete it, or choose another file for the " + part.name());
            }
            if (!WholeFile.isDevice(part.file())
                    && parts.stream()
                                    .filter(other -> other.file().equals(part.file()))
                                    .count()
                            > 1) {
                throw new CommandFailure(part.file() + " is named twice: each part needs its own file");
            }
        }
        for (Part part : parts) {
            String value = part.value();
            if (value != null && value.startsWith(PEM)) {
                PkiFolder.write(part.file(), value.substring(PEM.length()), part.permissions());
                Invocation.err().println(part.name() + " written to " + part.file());
            } else {
                Invocation.err()
                        .println(part.name() + " skipped: " + file
                                + (value == null ? " has none" : " only refers to another file or device"));
            }
        }
    }

    private Path orBeside(@Nullable Path given, String extension) {
        return given != null ? given : Path.of(file.toString().replaceFirst("(?i)\\.json$", "") + extension);
    }
}
