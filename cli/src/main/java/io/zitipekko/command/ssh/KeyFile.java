package io.zitipekko.command.ssh;

import io.zitipekko.command.systemd.ScriptUnit;
import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.transport.ssh.SshPublicKey;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/** A key pair that OpenSSH's own program creates, so that its format and permissions suit this system. Blocks. */
record KeyFile(Path file) {

    Path publicFile() {
        return file.resolveSibling(file.getFileName() + ".pub");
    }

    /** A second key of a device, for hosts that refuse Ed25519. */
    KeyFile ecdsa() {
        return new KeyFile(file.resolveSibling(file.getFileName() + "_ecdsa"));
    }

    boolean exists() {
        return Files.exists(file) && Files.exists(publicFile());
    }

    /** Keeps an existing key. A system in FIPS mode refuses Ed25519. */
    void create() throws IOException {
        if (!exists() && generate("-t", "ed25519").isPresent()) {
            replaceBy("ecdsa");
        }
    }

    /** Creates this key and its {@link #ecdsa}, unless they exist. */
    void createBoth() throws IOException {
        create();
        if (!ecdsa().exists()) {
            ecdsa().replaceBy("ecdsa");
        }
    }

    /** @param type as {@code ssh-keygen} calls it. Ruby's Net::SSH reads an ECDSA key only in PEM format */
    void replaceBy(String type) throws IOException {
        Optional<String> complaint = generate("-t", type, "-m", "PEM");
        if (complaint.isPresent()) {
            throw new IOException("ssh-keygen has failed: " + complaint.get());
        }
    }

    /** Returns the program's complaint, if it has failed. */
    private Optional<String> generate(String... kind) throws IOException {
        Files.deleteIfExists(file);
        // Java passes an empty argument on as such, also on Windows.
        ProcessBuilder program =
                new ProcessBuilder("ssh-keygen", "-q", "-N", "", "-C", "ziti-pekko", "-f", file.toString());
        program.command().addAll(List.of(kind));
        Process process;
        try {
            process = program.redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new IOException("ssh-keygen is missing: install OpenSSH's client", e);
        }
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readNBytes(1000), StandardCharsets.UTF_8);
        if (SystemProgram.exitCode(process) != 0) {
            return Optional.of(output.strip());
        }
        if (!OperatingSystem.isWindows()) {
            Files.setPosixFilePermissions(publicFile(), PosixFilePermissions.fromString(ScriptUnit.READABLE));
        }
        return Optional.empty();
    }

    SshPublicKey publicKey() throws IOException {
        return SshPublicKey.tryParse(SavedText.read(publicFile(), SshPublicKey.MAX_LENGTH))
                .orElseThrow(() -> new IOException(publicFile() + " is damaged: delete it, and run 'up' again"));
    }
}
