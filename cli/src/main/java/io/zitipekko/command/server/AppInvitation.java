package io.zitipekko.command.server;

import io.zitipekko.api.client.factor.QrCode;
import io.zitipekko.command.JwtOutput;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code invite} that give a token in the forms that OpenZiti's apps take. */
final class AppInvitation {
    @Mixin
    JwtOutput jwt = new JwtOutput();

    @Option(names = "--qr", description = "Show the token as a QR code, for OpenZiti's phone apps.")
    boolean qr;

    @Option(names = "--qr-file", paramLabel = "FILE", description = "Write that QR code to this PNG file.")
    @Nullable
    Path picture;

    boolean isRequested() {
        return jwt.isRequested() || qr || picture != null;
    }

    /** Call this before the token is made, which may revoke a certificate. */
    void requireWritable() {
        jwt.requireWritable();
        if (picture != null) {
            PkiFolder.requireWritable(picture);
        }
    }

    void write(String token, Consumer<String> note) {
        jwt.write(token, note);
        if (picture != null) {
            // The empty file is private already, and keeps that when it gets its content.
            PkiFolder.write(picture, "", "rw-------");
            try {
                Files.write(picture, QrCode.png(token));
            } catch (IOException e) {
                throw new CommandFailure("cannot write " + picture + ": " + Explanation.of(e), e);
            }
            note.accept("QR code written to " + picture);
        }
        if (qr) {
            // Java's own choice is ASCII without a locale, and then no dot would be drawn.
            Invocation.out().writeBytes(QrCode.forTerminal(token).getBytes(StandardCharsets.UTF_8));
            Invocation.out().flush();
        }
    }
}
