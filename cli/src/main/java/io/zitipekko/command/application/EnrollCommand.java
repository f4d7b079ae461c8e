package io.zitipekko.command.application;

import io.zitipekko.command.KeyOption;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.TokenFile;
import io.zitipekko.command.WithoutLogin;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.enroll.OwnEnrollment;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code enroll TOKEN.jwt} and {@code edge enroll}: exchanges an enrollment token for an identity file. The token names the method. */
@Command(name = "enroll", description = EnrollCommand.DESCRIPTION)
@WithoutLogin
public class EnrollCommand implements Runnable {
    public static final String DESCRIPTION =
            "Enroll an identity and write its identity file. Some tokens need more options: -u for a"
                    + " password (updb); -c and -k for a third-party CA certificate; -e, --browser or --device"
                    + " for a network JWT ('edge list network-jwts').";

    @Parameters(arity = "0..1", paramLabel = "TOKEN.jwt", description = "Enrollment token file.")
    Path token = Path.of("");

    @Option(
            names = {"-j", "--jwt"},
            paramLabel = "FILE",
            description = "Enrollment token file, instead of the argument.")
    Path jwt = Path.of("");

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "Identity file to write (default: the token file's name, with .json).")
    Path out = Path.of("");

    @Option(
            names = {"-c", "--cert"},
            paramLabel = "FILE",
            description = "Certificate from a third-party CA (PEM). Keep the file: the identity file refers to it.")
    Path certificate = Path.of("");

    @Option(
            names = {"-k", "--key"},
            paramLabel = "FILE|URL",
            description =
                    "Private key of that certificate (PEM). Keep this file too. With any token: a pkcs11:// URL, or a"
                            + " file that holds one, keeps the key in a PKCS #11 token.")
    String key = "";

    @Option(
            names = {"-n", "--idname"},
            description = "Name of the new identity, for CA auto-enrollment.")
    String name = "";

    @Option(
            names = "--no-cert",
            description = "With -e, --browser or --device: do not request a certificate. Every login then needs an"
                    + " external JWT.")
    boolean withoutCertificate;

    @Option(names = "--rm", description = "Delete the token file after enrollment.")
    boolean remove;

    @Mixin
    CredentialOptions proof = new CredentialOptions();

    @Override
    public void run() {
        Path source = jwt.toString().isEmpty() ? token : jwt;
        if (source.toString().isEmpty()) {
            throw new CommandFailure("no enrollment token given: pass its file, e.g. 'enroll alice.jwt'");
        }
        Path file = out.toString().isEmpty()
                ? source.resolveSibling(source.getFileName().toString().replaceFirst("\\.jwt$", "") + ".json")
                : out;
        if (Files.exists(file) && !WholeFile.isDevice(file)) {
            throw new CommandFailure(file
                    + " already exists: choose another file with -o. Delete it only if its key is no longer needed");
        }
        String text = TokenFile.read(source);
        // The token works only once, so check first that the result can be saved.
        PkiFolder.requireWritable(file);
        PkiFolder.write(file, enrolled(text).toJson(), "rw-------");
        TokenFile.linesBeside(file).println("enrolled; identity written to " + file);
        if (remove) {
            delete(source);
        }
    }

    private ZitiIdentityFile enrolled(String text) {
        String method = proof.user.isEmpty() ? Enrollment.method(text) : "updb";
        return switch (method) {
            case "updb" -> withPassword(text);
            case "ottca", "ca" -> {
                if (certificate.toString().isEmpty() || key.isEmpty()) {
                    throw new CommandFailure(
                            "this token needs a certificate from a third-party CA: add -c FILE and -k FILE");
                }
                yield Enrollment.withCertificate(
                        text,
                        absolute(certificate),
                        Pkcs11Url.is(key) ? key : absolute(Path.of(key)),
                        name.isEmpty() ? null : name);
            }
            case "network" -> withExternalToken(text);
            default -> Enrollment.withOneTimeToken(text, "", keyUrl());
        };
    }

    private ZitiIdentityFile withPassword(String text) {
        if (proof.user.isEmpty()) {
            throw new CommandFailure("this token enrolls a username and password: add -u USER");
        }
        String password = Passwords.given("-p", proof.password, "new password for " + proof.user);
        return Enrollment.withPassword(text, new Credentials.Password(proof.user, password));
    }

    private ZitiIdentityFile withExternalToken(String text) {
        if (!proof.hasToken()) {
            throw new CommandFailure("this token also needs an external JWT: add -e FILE, --browser or --device");
        }
        ZitiIdentityFile controller = Enrollment.controller(text);
        String url = ControllerUrl.base(controller.controllers().getFirst().toString())
                .toString();
        return OwnEnrollment.withExternalToken(
                text, (tls, own) -> proof.joinToken(url, tls, own), !withoutCertificate, keyUrl());
    }

    private Optional<Pkcs11Url> keyUrl() {
        return key.isEmpty() ? Optional.empty() : KeyOption.urlIn(key);
    }

    private static String absolute(Path file) {
        return file.toAbsolutePath().normalize().toString();
    }

    private static void delete(Path source) {
        try {
            Files.deleteIfExists(source);
        } catch (IOException e) {
            Invocation.err().println(source + " cannot be deleted: " + Explanation.of(e));
        }
    }
}
