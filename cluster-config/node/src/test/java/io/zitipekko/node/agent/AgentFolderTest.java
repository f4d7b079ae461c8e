package io.zitipekko.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("moves the folder for temporary files")
class AgentFolderTest {
    @TempDir
    Path folder;

    /** Root can read all folders. So only the owner shows whose controller it is. */
    @Test
    void aFolderThatAnotherUserMadeIsNotOurs() throws IOException {
        UserPrincipal owner = Files.getOwner(folder);
        UserPrincipal another = () -> "another";

        assertThat(AgentFolder.belongsTo(folder, owner)).isTrue();
        assertThat(AgentFolder.belongsTo(folder, another)).isFalse();
    }

    @Test
    void aControllerOfThisUserIsFound() throws IOException {
        AgentFolder own = AgentFolder.create("ctrl-of-this-test");
        try {
            assertThat(AgentFolder.running()).contains(own);
        } finally {
            own.delete();
        }
    }

    @Test
    void controllersWithOneIdAreToldApartByTheirProcesses() throws IOException {
        AgentFolder one = AgentFolder.create("twin-of-this-test");
        AgentFolder other = AgentFolder.create("twin-of-this-test");
        try {
            assertThatThrownBy(() -> AgentFolder.of(Optional.empty(), Optional.of(one.nodeId()), false))
                    .hasMessageContainingAll("choose one with --pid", "ps -fp PID");
        } finally {
            one.delete();
            other.delete();
        }
    }

    /** As after the advice for a system whose {@code /tmp} forbids programs. */
    @Test
    void aControllerWithAnotherFolderForTemporaryFilesIsFound() throws IOException {
        String before = System.getProperty("java.io.tmpdir");
        AgentFolder own;
        System.setProperty("java.io.tmpdir", folder.toString());
        try {
            own = AgentFolder.create("moved-by-this-test");
        } finally {
            System.setProperty("java.io.tmpdir", before);
        }
        try {
            assertThat(AgentFolder.running()).contains(own);
        } finally {
            own.delete();
        }
    }

    @Test
    void aFolderWhoseIdWasCleanedAwayIsFoundAgain() throws IOException {
        AgentFolder own = AgentFolder.create("kept-by-this-test");
        try {
            Files.delete(own.path().resolve("id"));
            assertThat(AgentFolder.running()).doesNotContain(own);

            own.keep();

            assertThat(AgentFolder.running()).contains(own);
        } finally {
            own.delete();
        }
    }

    /** In a container each controller has process id 1. */
    @Test
    void aKilledControllerWithTheSameProcessIdLeavesNoFolder() throws IOException {
        long pid = ProcessHandle.current().pid();
        Path left = Files.createTempDirectory("ziti-agent-" + pid + "-");
        Files.writeString(left.resolve("id"), "killed-in-this-test");

        AgentFolder one = AgentFolder.create("one-of-this-test");
        AgentFolder other = AgentFolder.create("other-of-this-test");
        try {
            assertThat(left).doesNotExist();
            assertThat(AgentFolder.running()).contains(one, other);
        } finally {
            one.delete();
            other.delete();
        }
    }

    /** Its folder for temporary files is shared with this one's. This process may not see the other's process id. */
    @ParameterizedTest
    @ValueSource(longs = {0, Integer.MAX_VALUE})
    void aControllerOfAnotherContainerKeepsItsFolder(long unseen) throws IOException {
        long pid = unseen == 0 ? ProcessHandle.current().pid() : unseen;
        Path other = Files.createTempDirectory("ziti-agent-" + pid + "-");
        Files.writeString(other.resolve("id"), "elsewhere-in-this-test");
        try (ServerSocketChannel served = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            served.bind(UnixDomainSocketAddress.of(other.resolve("s")));

            AgentFolder.create("here-in-this-test").delete();

            assertThat(other.resolve("id")).exists();
        } finally {
            Files.deleteIfExists(other.resolve("s"));
            Files.delete(other.resolve("id"));
            Files.delete(other);
        }
    }
}
