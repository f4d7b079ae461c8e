package io.zitipekko.node.age;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.zitipekko.actors.tunneler.tproxy.Program;
import io.zitipekko.node.NodeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("starts processes")
class AgeTest {
    private static final int CHUNK = 64 << 10;
    private static final int TAG = 16;

    @TempDir
    Path folder;

    private String recipient;
    private String secret;

    @BeforeEach
    void createKey() throws GeneralSecurityException {
        KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
        recipient = pair.getPublic().toString();
        secret = new String(pair.getPrivate().getEncoded(), UTF_8);
    }

    private static byte[] content(int size) {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        return content;
    }

    private Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "key", ""), text);
    }

    private Path encrypted(byte[] content, String... recipients) throws IOException {
        Path file = folder.resolve("ours.age");
        try (OutputStream out = Channels.newOutputStream(
                Recipients.of(List.of(recipients)).encrypting(Channels.newChannel(Files.newOutputStream(file))))) {
            out.write(content);
        }
        return file;
    }

    private static byte[] decrypted(Path file, Path... keys) throws IOException {
        try (InputStream in = PrivateKeys.read(List.of(keys)).open(file)) {
            return in.readAllBytes();
        }
    }

    private static String run(String program, String... arguments) throws IOException {
        // CI installs it, so there a missing program is a failure.
        assumeTrue(Program.find(program).isPresent() || System.getenv("CI") != null, program + " is missing");
        return Program.find(program).orElseThrow().run("", arguments).strip();
    }

    @Test
    @Tag("full")
    void theAgeProgramOpensOurFilesAndWeOpenItsAroundTheChunkSize() throws IOException {
        Path key = folder.resolve("key.txt");
        run("age-keygen", "-o", key.toString());
        String theirRecipient = run("age-keygen", "-y", key.toString());
        Path clear = folder.resolve("clear");
        Path theirs = folder.resolve("theirs.age");

        // With its header, a file of the second size is as long as one chunk.
        for (int size : List.of(1, CHUNK - 184, CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK)) {
            Path ours = encrypted(content(size), recipient, theirRecipient);
            run("age", "-d", "-i", key.toString(), "-o", clear.toString(), ours.toString());
            assertThat(clear).hasBinaryContent(content(size));

            for (String armor : List.of("--armor=false", "--armor=true")) {
                run("age", armor, "-r", theirRecipient, "-o", theirs.toString(), clear.toString());
                assertThat(PrivateKeys.isEncrypted(theirs)).isTrue();
                assertThat(decrypted(theirs, key)).as("%d %s", size, armor).isEqualTo(content(size));
            }
        }
    }

    @Test
    void eachChangedByteIsRefused() throws IOException {
        Path file = encrypted(content(20), recipient);
        Path key = file(secret);
        byte[] intact = Files.readAllBytes(file);
        int mac = new String(intact, UTF_8).indexOf("---");

        for (int at = 0; at < intact.length; at++) {
            byte[] changed = intact.clone();
            changed[at] ^= 1;
            Files.write(file, changed);

            assertThatThrownBy(() -> decrypted(file, key, key))
                    .isInstanceOf(NodeException.class)
                    .hasMessageContaining(at < mac ? "changed" : "was changed or truncated");
        }
    }

    @Test
    void aFileThatEndsEarlyOrLateIsRefused() throws IOException {
        Path file = encrypted(content(2 * CHUNK), recipient);
        byte[] intact = Files.readAllBytes(file);
        int whole = intact.length;

        for (int size : List.of(24, whole - 2 * (CHUNK + TAG), whole - (CHUNK + TAG), whole - 1, whole + 1)) {
            Files.write(file, Arrays.copyOf(intact, size));

            assertThatThrownBy(() -> decrypted(file, file(secret))).hasMessageContaining("was changed or truncated");
        }
    }

    @Test
    void aMissingKeyAndAWrongOneAreNamedAndOneOfSeveralIsEnough() throws Exception {
        Path file = encrypted(content(9), recipient);
        Path right = file(secret);
        createKey();
        Path wrong = file(secret);

        assertThatThrownBy(() -> decrypted(file)).hasMessageContaining("is encrypted: add --decrypt-with");
        assertThatThrownBy(() -> decrypted(file, wrong)).hasMessageStartingWith("wrong key");
        assertThat(decrypted(file, wrong, right)).isEqualTo(decrypted(file, right, wrong));
    }

    @Test
    void keyFilesWorkAsPeopleSaveThem() throws IOException {
        for (String form : List.of("%s", "# é\r\n\r\n  %s \r\n\r\n", "\"%s\"\u00a0# backups\r", "\n%1$s\n%1$s")) {
            // The last two write a byte order mark, as Notepad does.
            for (Function<String, byte[]> save : List.<Function<String, byte[]>>of(
                    text -> text.getBytes(UTF_8),
                    text -> ("\uFEFF" + text).getBytes(UTF_8),
                    text -> ("\uFEFF" + text).getBytes(UTF_16LE))) {
                Path recipients = Files.write(folder.resolve("to"), save.apply(form.formatted(recipient)));
                Path key = Files.write(folder.resolve("key"), save.apply(form.formatted(secret)));

                assertThat(decrypted(encrypted(content(9), recipients.toString()), key))
                        .isEqualTo(content(9));
            }
        }
        String fromTerminal = "Public key: " + recipient + "\n";
        Path key = Files.writeString(folder.resolve("key"), fromTerminal + secret.toLowerCase(Locale.ROOT), UTF_16);
        for (String given : List.of(file(fromTerminal).toString(), recipient.toUpperCase(Locale.ROOT) + "\r")) {
            assertThat(decrypted(encrypted(content(9), given), key)).isEqualTo(content(9));
        }
    }

    @Test
    void aKeyInTheWrongPlaceIsNamedButNotPrinted() throws IOException {
        String data = secret.substring(20, 60);
        for (String given : List.of(secret, file(secret).toString())) {
            assertThatThrownBy(() -> Recipients.of(List.of(given)))
                    .hasMessageContaining("age-keygen -y")
                    .hasMessageNotContaining(data);
        }
        assertThatThrownBy(() -> PrivateKeys.read(List.of(Path.of(secret))))
                .hasMessageContaining("pass a file")
                .hasMessageNotContaining(data);
        assertThatThrownBy(() -> PrivateKeys.read(List.of(file("#\n" + secret.substring(0, 70)))))
                .hasMessageMatching("line 2 of .* mistyped private key.*")
                .hasMessageNotContaining(data)
                .hasNoCause();
        assertThatThrownBy(() -> PrivateKeys.read(List.of(file(recipient)))).hasMessageContaining("no private key");
        assertThatThrownBy(() -> PrivateKeys.read(List.of(encrypted(content(9), recipient))))
                .hasMessageContaining("itself encrypted");
    }

    @Test
    void recipientsThatCannotWorkAreRefused() {
        assertThatThrownBy(() -> Recipients.of(List.of(""))).hasMessageContaining("no public key");
        assertThatThrownBy(() -> Recipients.of(List.of(recipient + "q"))).hasMessageContaining("mistyped");
        assertThatThrownBy(() -> Recipients.of(List.of("ssh-ed25519 AAAA/C3 me@example.net")))
                .hasMessageContaining("not supported");
        assertThatThrownBy(() -> Recipients.of(List.of("age1yubikey1qqq"))).hasMessageContaining("not supported");
        assertThatThrownBy(() -> Recipients.of(
                        List.of(file((recipient + "\n").repeat(101)).toString())))
                .hasMessageContaining("more than 100");
    }
}
