package io.zitipekko.command.application;

import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Passwords;
import io.zitipekko.command.TokenFile;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.transport.address.ControllerUrl;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code enroll TOKEN.jwt} and {@code edge enroll}: exchanges an enrollment token for an identity file. The token names the method. */
@Command(
        name = "enroll",
        description =
                "Exchange an enrollment token for an identity file. Some tokens need options: -u for a password; -c and"
                        + " -k for a certificate of another authority; -e, --browser or --device for the token of a"
                        + " whole network ('edge list network-jwts').")
public final class EnrollCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "TOKEN.jwt", description = "File with the token.")
    Path token = Path.of("");

    @Option(
            names = {"-j", "--jwt"},
            paramLabel = "FILE",
            description = "File with the token, in place of the argument.")
    Path jwt = Path.of("");

    @Option(
            names = {"-o", "--out"},
            description = "Identity file to write (default: the token file's name with .json).")
    Path out = Path.of("");

    @Option(
            names = {"-c", "--cert"},
            paramLabel = "FILE",
            description = "PEM file of the certificate. Keep it: the identity file refers to it.")
    Path certificate = Path.of("");

    @Option(
            names = {"-k", "--key"},
            paramLabel = "FILE",
            description = "PEM file of the certificate's key. Keep it, too.")
    Path key = Path.of("");

    @Option(
            names = {"-n", "--idname"},
            description = "Name of the new identity, if the token enrolls any certificate of an authority.")
    String name = "";

    @Option(
            names = "--no-cert",
            description =
                    "With -e, --browser or --device: get no certificate. Later log-ins then need such a token again.")
    boolean withoutCertificate;

    @Option(names = "--rm", description = "Delete the token's file after the enrollment.")
    boolean remove;

    @Mixin
    CredentialOptions proof = new CredentialOptions();

    @Override
    public void run() {
        Path source = jwt.toString().isEmpty() ? token : jwt;
        if (source.toString().isEmpty()) {
            throw new CommandFailure("no token was given: add its file, e.g. 'enroll alice.jwt'");
        }
        Path file = out.toString().isEmpty()
                ? source.resolveSibling(source.getFileName().toString().replaceFirst("\\.jwt$", "") + ".json")
                : out;
        if (Files.exists(file) && !WholeFile.isDevice(file)) {
            throw new CommandFailure(
                    file + " exists: choose another file with -o. Remove this one only if nobody needs its key");
        }
        String text = TokenFile.read(source);
        // The token works only once, so check first that the result can be saved.
        PkiFolder.requireWritable(file);
        PkiFolder.write(file, enrolled(text).toJson(), "rw-------");
        TokenFile.linesBeside(file).println("enrolled; the identity is in " + file);
        if (remove) {
            delete(source);
        }
    }

    private ZitiIdentityFile enrolled(String text) {
        String method = proof.user.isEmpty() ? Enrollment.method(text) : "updb";
        return switch (method) {
            case "updb" -> withPassword(text);
            case "ottca", "ca" -> {
                if (certificate.toString().isEmpty() || key.toString().isEmpty()) {
                    throw new CommandFailure(
                            "this token needs a certificate of another authority: add -c FILE and -k FILE");
                }
                yield Enrollment.withCertificate(
                        text, absolute(certificate), absolute(key), name.isEmpty() ? null : name);
            }
            case "network" -> withExternalToken(text);
            default -> Enrollment.withOneTimeToken(text);
        };
    }

    private ZitiIdentityFile withPassword(String text) {
        if (proof.user.isEmpty()) {
            throw new CommandFailure("this token is for a user name and a password: add -u USER");
        }
        String password = Passwords.given("-p", proof.password, "new password of " + proof.user);
        return Enrollment.withPassword(text, new Credentials.Password(proof.user, password));
    }

    private ZitiIdentityFile withExternalToken(String text) {
        if (!proof.hasToken()) {
            throw new CommandFailure(
                    "this token also needs a token of an identity provider: add -e FILE, --browser or --device");
        }
        ZitiIdentityFile controller = Enrollment.controller(text);
        String url =
                ControllerUrl.base(controller.controllers().get(0).toString()).toString();
        String external = proof.token(url, SslContexts.anonymousClient(controller.trust()));
        return Enrollment.withExternalToken(text, external, !withoutCertificate);
    }

    private static String absolute(Path file) {
        return file.toAbsolutePath().normalize().toString();
    }

    private static void delete(Path source) {
        try {
            Files.deleteIfExists(source);
        } catch (IOException e) {
            System.err.println(source + " cannot be deleted: " + Explanation.of(e));
        }
    }
}
