package io.zitipekko.command.up;

import io.zitipekko.command.tunnel.StoredLimits;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.enroll.OwnEnrollment;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.system.MachineName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** {@code up TOKEN} for an identity: enrolls with a token that this home has not used yet. */
record UpToken(UpHome home, PastedInvitation token, Optional<Pkcs11Url> key) implements UpWay {

    @Override
    public void join() throws IOException {
        if (home.hasUsed(token)
                && (Files.exists(home.identityFile(token)) || Files.exists(home.otherIdentityFile(token)))) {
            return;
        }
        if (!token.method().equals("ott")) {
            throw new CommandFailure("this token has the method '" + TerminalText.line(token.method())
                    + "', which needs more than the token: use 'enroll -o "
                    + home.identities().resolve("NAME.json") + "'");
        }
        Path usual = home.identityFile(token);
        PkiFolder.requireWritable(usual);
        home.requireRoom();
        // An identity that is invited again does not leave its PKCS #11 token unasked.
        Optional<Pkcs11Url> url = key.or(() -> new UpKeys(home).urlIn(usual));
        String identity = PatientEnrollment.USUAL
                .run(() -> OwnEnrollment.withOneTimeToken(token.jwt(), MachineName.read(), url))
                .toJson();
        Path file = new UpIdentityFile(usual).isOfAnotherNetworkThan(identity) ? home.otherIdentityFile(token) : usual;
        if (token.isForDevice()) {
            new StoredLimits(home.folder()).makePersonal(DeviceOwner.name());
        }
        if (Files.exists(file)) {
            // An identity that was invited again. Its old key stays, in case the user was misled.
            Files.copy(
                    file,
                    Path.of(file + ".old"),
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        PkiFolder.write(file, identity, "rw-------");
        home.used(token);
        new UpIdentityFile(file).replaceOutdated(home);
        url.ifPresent(kept -> Invocation.err().println("the key is in " + kept));
        int count = home.identityFiles().size();
        Invocation.err()
                .println(
                        count == 1
                                ? "enrolled"
                                : "enrolled; " + home.identities() + " now has " + count + " identities");
    }
}
