package io.zitipekko.command.pki;

import io.zitipekko.command.KeyOption;
import io.zitipekko.command.WithoutLogin;
import io.zitipekko.pki.CaRotation;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.ProgramName;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pki rotate}: the first step of replacing the signing CA. {@link RetireCommand} is the second. */
@WithoutLogin
@Command(
        name = "rotate",
        description = {
            "Replace the intermediate CA, and reissue the certificates in its folder with the same keys and names.",
            "A running controller switches within seconds. The old CA stays trusted until 'pki retire'."
        })
final class RotateCommand implements Runnable {
    @Mixin
    PkiCommand.Where where = new PkiCommand.Where();

    @Option(names = "--name", description = "CA to replace (default: intermediate-ca).")
    String name = "intermediate-ca";

    @Option(names = "--ca-name", description = "Issuing CA (default: root-ca).")
    String issuer = "root-ca";

    @Option(
            names = "--from",
            paramLabel = "FOLDER",
            description = "Use this copy of another controller's new CA folder, so that no root key is needed here.")
    @Nullable
    Path from;

    @Mixin
    KeyOption token = new KeyOption();

    @Override
    public void run() {
        Optional<Pkcs11Url> key = token.url();
        if (from != null && key.isPresent()) {
            throw new CommandFailure("--from brings its own key: leave out --key");
        }
        CaRotation rotation = new CaRotation(where.folder, name);
        List<Path> issued = from == null ? rotation.underIssuer(issuer, key) : rotation.toCopyIn(from);
        Invocation.out().println("new CA: " + where.open().chainFile(name, name));
        issued.forEach(file -> Invocation.out().println("reissued: " + file));
        Invocation.out()
                .println("When every controller has the new CA, run: " + ProgramName.typed() + " pki retire "
                        + rotation.oldCertificate() + " --renew");
    }
}
