package io.zitipekko.command.ssh;

import io.zitipekko.command.systemd.ScriptUnit;
import io.zitipekko.command.systemd.SystemProgram;
import io.zitipekko.command.systemd.Unit;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The policy module without which SELinux keeps sshd's confined processes from the connection. Its file exists while it is loaded. Blocks.
 *
 * @param folder of that file
 */
record SelinuxModule(Path folder, Programs programs) {
    private static final String NAME = "ziti-pekko-sshd";

    interface Programs {
        SystemProgram.Result run(String... command) throws IOException;
    }

    Path file() {
        return folder.resolve(NAME + ".cil");
    }

    private String mode() throws IOException {
        return programs.run("getenforce").output();
    }

    private boolean isLoaded() throws IOException {
        // Old releases print a version after the name.
        return programs.run("semodule", "--list-modules")
                .output()
                .lines()
                .anyMatch(line -> line.split("\\s", 2)[0].equals(NAME));
    }

    /**
     * Also in permissive mode, which the owner may end at any time. A failure is only a warning, because the handshake shows whether it matters.
     *
     * @return what the owner must know; empty if nothing has changed
     */
    Optional<String> install() throws IOException {
        if (!List.of("Enforcing", "Permissive").contains(mode())) {
            return Optional.empty();
        }
        String rules = Unit.resource(SelinuxModule.class, NAME + ".cil");
        if (Files.exists(file()) && Files.readString(file()).equals(rules) && isLoaded()) {
            return Optional.empty();
        }
        PkiFolder.write(file(), rules, ScriptUnit.READABLE);
        SystemProgram.Result loaded = programs.run("semodule", "--install", file().toString());
        if (!loaded.ok()) {
            Files.delete(file());
            return Optional.of(
                    "warning: the SELinux module for SSH cannot be loaded: " + TerminalText.line(loaded.output()));
        }
        return Optional.of("loaded the SELinux module " + file() + ", which lets sshd use its connection");
    }

    /** @return a warning, if the module stays */
    Optional<String> remove() throws IOException {
        if (!Files.deleteIfExists(file())
                || !isLoaded()
                || programs.run("semodule", "--remove", NAME).ok()) {
            return Optional.empty();
        }
        return Optional.of("warning: the SELinux module is still loaded: run 'semodule --remove " + NAME + "'");
    }

    /** For a handshake that has failed. Sentences without the last period; empty unless SELinux may be the cause. */
    Optional<String> advice() throws IOException {
        return mode().equals("Enforcing")
                ? Optional.of(
                        "SELinux is enforcing: 'ausearch -m avc -ts recent' shows what it has denied. To allow that, run"
                                + " 'ausearch -m avc -ts recent | audit2allow -M local-sshd', read local-sshd.te, load it with"
                                + " 'semodule -i local-sshd.pp', and repeat this command")
                : Optional.empty();
    }
}
