package io.zitipekko.command.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.tunneler.service.KeptForwards;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UpTunnelerTest {
    @Test
    void aStartOpensTheKeptPortsBesideTheGivenOnes(@TempDir Path home) throws IOException {
        Files.writeString(
                home.resolve(KeptForwards.FILE), "--port=1\n--forward=db:1\n--forward=dns:1:udp\n--forward=none\n");
        UpTunneler up = new UpTunneler();

        up.forwarded = List.of("web:1");
        assertThat(up.withKept(home)).map(Object::toString).containsExactly("web:1", "dns:1:udp");
        up.forwarded = List.of("none");
        assertThat(up.withKept(home)).isEmpty();
        up.useOnlyKeptPorts();
        assertThat(up.withKept(home)).map(Object::toString).containsExactly("db:1", "dns:1:udp");
    }

    @Test
    void onlyASystemServiceWithoutAnOwnerOffersItsPortsToAllUsers() {
        AllowList owned = AllowList.OPEN.withWebUser("alice");

        assertThat(UpTunneler.usualPortUsers(true, AllowList.OPEN)).isEqualTo(PortUsers.ANY);
        assertThat(UpTunneler.usualPortUsers(true, owned)).isEqualTo(new PortUsers(false, List.of("alice", "root")));
        assertThat(UpTunneler.usualPortUsers(false, AllowList.OPEN)).isEqualTo(PortUsers.OWN);
        assertThat(UpTunneler.usualPortUsers(false, owned)).isEqualTo(new PortUsers(false, List.of("alice")));
    }
}
