package io.zitipekko.command.pki;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.provider.NativeCryptography;
import java.security.KeyPair;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pki create key}. */
@Command(name = "key", aliases = "k", description = "Create a private key, for later certificates or a CSR.")
final class CreateKey implements Runnable {
    @Mixin
    PkiCommand.Where where = new PkiCommand.Where();

    @Option(names = "--ca-name", description = "CA in whose folder the key is kept (default: ${DEFAULT-VALUE}).")
    String issuer = "intermediate-ca";

    @Option(
            names = "--key-file",
            paramLabel = "NAME",
            description = "File name without extension (default: ${DEFAULT-VALUE}).")
    String name = "key";

    @Option(
            names = "--private-key-size",
            paramLabel = "BITS",
            description = "Generate an RSA key of 2048 to 8192 bits, unless --curve is given.")
    int rsaBits;

    @Option(
            names = "--curve",
            paramLabel = "P256|P384",
            description = "Generate an EC key on this curve (default: P256).")
    String curve = "";

    @Override
    public void run() {
        KeyPair keys = switch (curve.toUpperCase(Locale.ROOT).replace("-", "")) {
            case "" -> rsaBits == 0 ? KeyPairs.p256() : rsa();
            case "P256" -> KeyPairs.p256();
            case "P384" -> KeyPairs.p384();
            default -> throw new CommandFailure("--curve '" + curve + "' (expected: P256 or P384)");
        };
        Invocation.out().println(where.open().addKey(issuer, name, keys.getPrivate()));
    }

    private KeyPair rsa() {
        // The JDK takes many seconds to find large primes.
        NativeCryptography.install();
        return KeyPairs.rsa(rsaBits);
    }
}
