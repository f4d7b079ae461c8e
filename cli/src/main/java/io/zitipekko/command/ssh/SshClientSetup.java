package io.zitipekko.command.ssh;

import io.zitipekko.command.systemd.Rollback;
import io.zitipekko.command.systemd.ScriptUnit;
import io.zitipekko.command.systemd.ServiceUser;
import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What root sets up so that plain {@code ssh} works on a machine that intercepts. Every local user can use such a tunneler, but only
 * root and the user who ran {@code sudo} can read the device's key. Blocks.
 */
public final class SshClientSetup {

    static final Path FOLDER = Path.of("/etc/ziti-pekko-ssh");
    static final ScriptUnit UNIT =
            new ScriptUnit(SshClientSetup.class, FOLDER, "ziti-pekko-ssh-config", "ziti-pekko ssh_config");
    /** A link to this program, because the unit writes no other command into {@code ssh_config}. */
    static final Path PROGRAM = FOLDER.resolve("ziti-pekko");

    static final KeyFile KEY = new KeyFile(FOLDER.resolve("key"));
    static final Path KNOWN_HOSTS = FOLDER.resolve("known_hosts");
    static final Path CONFIG = Path.of("/etc/ssh/ssh_config.d/ziti-pekko.conf");
    /** The public keys in the {@code ~/.ssh} of the key's owner. Libraries such as Paramiko try those by themselves. */
    static final Path USUAL_KEYS = FOLDER.resolve("usual_keys");

    private SshClientSetup() {}

    /** For the service. Does nothing on a machine without OpenSSH's client. */
    public static void install(ServiceUser tunneler) throws IOException {
        if (SystemProgram.run("sh", "-c", "command -v ssh-keygen").ok()) {
            try {
                createKey();
            } catch (IOException e) {
                // The machine's other services do not need it.
                Invocation.err()
                        .println("warning: this machine has no key for SSH services: " + NetworkText.explain(e));
            }
            UNIT.install(tunneler);
        }
    }

    /** A key that already belongs to a user stays theirs, also if a colleague runs {@code sudo}. */
    static void createKey() throws IOException {
        ScriptUnit.createFolder(FOLDER);
        ScriptUnit.createFolder(CONFIG.resolveSibling(""));
        if (Launcher.script().isPresent()) {
            Rollback.link(PROGRAM, Path.of(Launcher.script().get()));
        }
        KEY.createBoth();
        String caller = System.getenv("SUDO_USER");
        if (caller != null && Files.getOwner(KEY.file()).getName().equals("root")) {
            SystemProgram.require("chown", "--", caller, KEY.file().toString());
        }
        Files.setOwner(KEY.ecdsa().file(), Files.getOwner(KEY.file()));
        // Root reads no file that a user could point elsewhere. The user may have no keys, so the result does not
        // matter.
        String theirs = SystemProgram.run(
                        "runuser",
                        "-u",
                        Files.getOwner(KEY.file()).getName(),
                        "--",
                        "timeout",
                        "5",
                        "sh",
                        "-c",
                        "grep -hs . ~/.ssh/id_*.pub")
                .output();
        PkiFolder.write(
                USUAL_KEYS,
                theirs.lines()
                        .flatMap(line -> SshPublicKey.tryParse(line).stream())
                        .map(key -> key + "\n")
                        .collect(Collectors.joining()),
                ScriptUnit.READABLE);
    }

    public static boolean isOutdated() throws IOException {
        return UNIT.isOutdated();
    }

    /** @param forget whether to delete the key and the unit, too */
    public static void remove(boolean forget) throws IOException {
        Files.deleteIfExists(CONFIG);
        Files.deleteIfExists(KNOWN_HOSTS);
        if (forget) {
            UNIT.remove(List.of(
                    KEY.file(),
                    KEY.publicFile(),
                    KEY.ecdsa().file(),
                    KEY.ecdsa().publicFile(),
                    USUAL_KEYS,
                    PROGRAM));
        }
    }
}
