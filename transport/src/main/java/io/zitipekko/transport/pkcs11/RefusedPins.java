package io.zitipekko.transport.pkcs11;

import io.zitipekko.transport.pkcs11.Cryptoki.TokenInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.slf4j.LoggerFactory;

/**
 * Keeps a wrong PIN from locking its token. Few tokens report their remaining attempts, and a service manager starts a
 * failed process again and again. So each refusal leaves an empty file, named by a hash of token and PIN, in a folder
 * that only the user can read. Thread-safe.
 */
record RefusedPins(Path folder) {
    /** System property: another folder. */
    static final String PROPERTY = "ziti.pkcs11.refusedPins";

    private static final long CKF_USER_PIN_FINAL_TRY = 0x20000;
    private static final long CKF_USER_PIN_LOCKED = 0x40000;
    /** The files that could not be written. */
    private static final Set<Path> UNSAVED = ConcurrentHashMap.newKeySet();

    static RefusedPins ofThisUser() {
        String chosen = System.getProperty(PROPERTY, "");
        if (!chosen.isEmpty()) {
            return new RefusedPins(Path.of(chosen));
        }
        // Of systemd, whose services often have no home.
        String state = System.getenv().getOrDefault("STATE_DIRECTORY", "").split(":", -1)[0];
        if (!state.isEmpty()) {
            return new RefusedPins(Path.of(state, "refused-pins"));
        }
        Path home = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")));
        return new RefusedPins(
                home.isAbsolute() && Files.isWritable(home)
                        ? home.resolve(".local/state/ziti-pekko-refused-pins")
                        : Path.of(System.getProperty("java.io.tmpdir"))
                                .resolve("ziti-pekko-refused-pins-"
                                        + System.getProperty("user.name").replaceAll("\\W", "_")));
    }

    /** @throws Pkcs11Exception if the token has refused this PIN, or another refusal would lock it */
    void requireWorthTrying(TokenInfo token, byte[] pin) {
        if (token.has(CKF_USER_PIN_LOCKED)) {
            throw new Pkcs11Exception(token + " is locked: unlock it with its own tool", true);
        }
        Path file = file(token, pin);
        if (UNSAVED.contains(file) || Files.exists(file)) {
            throw wrong(token, file);
        }
        if (token.has(CKF_USER_PIN_FINAL_TRY)) {
            throw new Pkcs11Exception(
                    "one more wrong PIN would lock " + token + ", so none is tried: log in once with its own tool",
                    true);
        }
    }

    /** Returns the failure to throw. */
    Pkcs11Exception add(TokenInfo token, byte[] pin) {
        Path file = file(token, pin);
        try {
            Files.createDirectories(folder);
            if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                if (Files.isSymbolicLink(folder)) {
                    throw new FileAlreadyExistsException(folder.toString());
                }
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            }
            Files.write(file, new byte[0]);
        } catch (IOException namesTheFile) {
            UNSAVED.add(file);
            LoggerFactory.getLogger(RefusedPins.class)
                    .warn(
                            "a restart will try the wrong PIN again, which can lock {}: cannot write to {}",
                            token,
                            folder);
        }
        return wrong(token, file);
    }

    /** Does not name the file: short PINs can be found from their hashes, and a wrong one resembles the right one. */
    private Pkcs11Exception wrong(TokenInfo token, Path file) {
        return new Pkcs11Exception(
                "wrong PIN for " + token + ": correct it in the URL. So that the token does not lock, this PIN is not"
                        + " tried again until you " + (UNSAVED.contains(file) ? "restart" : "delete " + folder),
                true);
    }

    private Path file(TokenInfo token, byte[] pin) {
        byte[] identity = token.identity().getBytes(StandardCharsets.ISO_8859_1);
        SHA256Digest digest = new SHA256Digest();
        digest.update(identity, 0, identity.length);
        digest.update(pin, 0, pin.length);
        byte[] hash = new byte[digest.getDigestSize()];
        digest.doFinal(hash, 0);
        return folder.resolve(HexFormat.of().formatHex(hash));
    }
}
