package io.zitipekko.transport.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.jna.NativeLibrary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/**
 * A new token of SoftHSM or of a software TPM. Drivers find it by the environment of this process, so tests with one are
 * {@code @Isolated}. Without the programs the test is skipped, unless {@code CI_PKCS11=required}.
 */
public final class TestToken implements AutoCloseable {
    public static final String PIN = "s3cret-PIN";

    public enum Kind {
        SOFTHSM("/usr/lib/softhsm/libsofthsm2.so"),
        TPM("/usr/lib/" + (System.getProperty("os.arch").equals("amd64") ? "x86_64" : "aarch64")
                + "-linux-gnu/pkcs11/libtpm2_pkcs11.so");

        private final String library;

        Kind(String library) {
            this.library = library;
        }
    }

    private final Kind kind;
    private final Path folder;
    private final Map<String, String> environment;
    private @Nullable Process tpm;

    public TestToken(Kind kind, Path folder) throws IOException {
        this.kind = kind;
        this.folder = folder;
        require(kind.library);
        require("/usr/bin/pkcs11-tool");
        Path objects = Files.createDirectories(folder.resolve("objects"));
        Path config = Files.writeString(folder.resolve("softhsm2.conf"), "directories.tokendir = " + objects + "\n");
        String tcti = "swtpm:path=" + folder.resolve("tpm");
        environment = Map.of(
                "SOFTHSM2_CONF",
                config.toString(),
                "TPM2_PKCS11_STORE",
                objects.toString(),
                "TPM2_PKCS11_BACKEND",
                "esysdb",
                "TPM2_PKCS11_TCTI",
                tcti,
                "TPM2TOOLS_TCTI",
                tcti,
                "TSS2_LOG",
                "all+none");
        environment.forEach((name, value) ->
                NativeLibrary.getInstance("c").getFunction("setenv").invokeInt(new Object[] {name, value, 1}));
        System.setProperty(RefusedPins.PROPERTY, refusedPins().toString());
        if (kind == Kind.TPM) {
            require("/usr/bin/swtpm");
            require("/usr/bin/tpm2_getcap");
            startTpm();
        }
        tool("--init-token", "--label", "test", "--so-pin", "00000000", "--init-pin");
    }

    private static void require(String file) {
        if (!Files.exists(Path.of(file))) {
            assertThat(System.getenv("CI_PKCS11")).as(file + " is missing").isNotEqualTo("required");
            Assumptions.abort(file + " is missing");
        }
    }

    private void startTpm() throws IOException {
        tpm = new ProcessBuilder(
                        "swtpm",
                        "socket",
                        "--tpm2",
                        "--tpmstate=dir=" + folder,
                        "--server=type=unixio,path=" + folder.resolve("tpm"),
                        "--ctrl=type=unixio,path=" + folder.resolve("tpm.ctrl"),
                        "--flags=not-need-init,startup-clear")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .failFast("swtpm has exited", () -> !tpm.isAlive())
                .ignoreExceptions()
                .untilAsserted(this::wrongPinsAtTpm);
    }

    /** Without a slot, so for the first token. */
    public String url(String id) {
        return url(id, PIN);
    }

    public String url(String id, String pin) {
        return "pkcs11://" + kind.library + "?id=" + id + "&pin=" + pin;
    }

    public Pkcs11Key generate(String id) {
        return Pkcs11Key.openOrGenerate(Pkcs11Url.parse(url(id)));
    }

    /** Makes a key as a user would, with another program. */
    public Pkcs11Key generate(String id, String type) {
        tool("--keypairgen", "--key-type", type, "--id", id);
        return Pkcs11Key.open(Pkcs11Url.parse(url(id)));
    }

    /** What another program finds in the token. */
    public String privateKeys() {
        return tool("--list-objects", "--type", "privkey");
    }

    public Path refusedPins() {
        return folder.resolve("refused");
    }

    /** The TPM's own count. It locks at three. */
    public int wrongPinsAtTpm() {
        Matcher count =
                Pattern.compile("LOCKOUT_COUNTER: (\\w+)").matcher(run(List.of("tpm2_getcap", "properties-variable")));
        assertThat(count.find()).isTrue();
        return Integer.decode(count.group(1));
    }

    public void unplug() throws IOException {
        if (tpm != null) {
            // A TPM counts a stop without this as a wrong PIN.
            run(List.of("tpm2_shutdown", "--clear"));
            stopTpm();
        } else {
            Files.move(folder.resolve("objects"), folder.resolve("away"));
            Files.createDirectory(folder.resolve("objects"));
        }
    }

    public void plugIn() throws IOException {
        if (kind == Kind.TPM) {
            startTpm();
        } else {
            Files.delete(folder.resolve("objects"));
            Files.move(folder.resolve("away"), folder.resolve("objects"));
        }
    }

    /** Runs OpenSC's {@code pkcs11-tool}, logged in. */
    public String tool(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of("pkcs11-tool", "--module", kind.library, "--login", "--pin", PIN));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private String run(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue()).as(output).isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the sessions of this process, as its exit would. A missing token makes the driver start over. */
    public void disconnect() {
        assertThatThrownBy(() -> Pkcs11Key.open(Pkcs11Url.parse(url("00") + "&slot=99")))
                .isInstanceOf(Pkcs11Exception.class);
    }

    private void stopTpm() {
        if (tpm != null) {
            tpm.destroy();
            tpm.onExit().join();
            tpm = null;
        }
    }

    @Override
    public void close() {
        try {
            disconnect();
        } finally {
            stopTpm();
            System.clearProperty(RefusedPins.PROPERTY);
        }
    }
}
