package io.zitipekko.command.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.command.systemd.SystemProgram.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SelinuxModuleTest {
    @TempDir
    Path folder;

    private final List<String> changes = new ArrayList<>();
    private boolean loaded;
    private boolean refuses;

    private SelinuxModule module(String mode) {
        return new SelinuxModule(folder, command -> {
            if (command[0].equals("getenforce")) {
                return new Result(true, mode);
            }
            if (command[1].equals("--list-modules")) {
                return new Result(true, loaded ? "ssh\nziti-pekko-sshd" : "ssh");
            }
            changes.add(command[1]);
            loaded = refuses ? loaded : command[1].equals("--install");
            return new Result(!refuses, refuses ? "no policy store" : "");
        });
    }

    @Test
    void aMachineWithoutSelinuxGetsNothing() throws IOException {
        for (String mode : List.of("Disabled", "env: 'getenforce': No such file or directory")) {
            assertThat(module(mode).install()).isEmpty();
            assertThat(module(mode).advice()).isEmpty();
            assertThat(module(mode).remove()).isEmpty();
        }
        assertThat(changes).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theModuleIsLoadedOnceAndGoesWithSsh() throws IOException {
        SelinuxModule module = module("Permissive");

        assertThat(module.install()).get().asString().contains(module.file().toString());
        assertThat(module.file()).content().contains("sshd_net_t");
        assertThat(module.install()).isEmpty();
        assertThat(module.remove()).isEmpty();

        assertThat(changes).containsExactly("--install", "--remove");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aModuleThatCannotBeLoadedIsAWarningAndTheHandshakeHasARemedy() throws IOException {
        refuses = true;

        assertThat(module("Enforcing").install()).get().asString().contains("warning", "no policy store");
        assertThat(module("Enforcing").advice()).get().asString().contains("audit2allow", "semodule -i");
        assertThat(folder).isEmptyDirectory();
    }
}
