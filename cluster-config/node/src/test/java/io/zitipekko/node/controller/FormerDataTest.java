package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.raft.RestorePlan;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.node.age.PrivateKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerDataTest {
    @TempDir
    Path folder;

    private final InMemoryModel model = InMemoryModel.create();
    private ModelView backup;
    private Path former;
    private int restores;

    @BeforeEach
    void deleteAnIdentityAfterABackup() throws IOException {
        commit(Samples.put(Samples.identity("laptop")), Samples.put(Samples.administrator("root")));
        backup = model.view();
        commit(Samples.delete(Identities.TYPE, "laptop"));
        former = DataFolders.write(folder.resolve("data.old"), model.view());
    }

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private FormerData.Outlook restore(Path from, String... revoked) throws IOException {
        Path data = DataFolders.write(folder.resolve("restored" + ++restores), backup);
        return new FormerData(data).keep(Optional.of(from), PrivateKeys.NONE, List.of(revoked), Instant.now());
    }

    private void assertCarriedOverButUnconfirmed(String reason) throws IOException {
        FormerData.Outlook outlook = restore(former);
        assertThat(outlook.carried())
                .extracting(StoreComparison.Difference::name)
                .containsExactly("laptop");
        assertThat(outlook.reasons()).singleElement().asString().contains(reason);
    }

    @Test
    void aFolderServesForOneRestoreUnlessItHasRunAgain() throws IOException {
        assertThat(restore(former).reasons()).isEmpty();
        assertCarriedOverButUnconfirmed("an earlier restore has replaced it");

        Files.setLastModifiedTime(
                former.resolve("network"), FileTime.from(Instant.now().plusSeconds(1)));
        assertThat(restore(former).reasons()).isEmpty();
    }

    @Test
    void aFolderThatHasLainIdleMayBeACopy() throws IOException {
        try (Stream<Path> files = Files.walk(former)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2020-01-01T00:00:00Z")));
            }
        }
        assertCarriedOverButUnconfirmed("last used at 2020-01-01T00:00:00Z");
    }

    @Test
    void aHomeThatWasRestoredFromTheSameBackupIsCarriedOverToo() throws IOException {
        Path data = DataFolders.write(folder.resolve("again"), backup);
        Files.write(data.resolve("network"), NetworkMarker.ofBackup(data));
        Instant made = NetworkMarker.timeOfBackup(data).orElseThrow();
        commit(Restores.note("ctrl1", made, List.of(), model.view(), Instant.now()));
        DataFolders.write(former, model.view());

        FormerData.Outlook outlook =
                new FormerData(data).keep(Optional.of(former), PrivateKeys.NONE, List.of(), Instant.now());

        assertThat(outlook.carried())
                .extracting(StoreComparison.Difference::name)
                .containsExactly("laptop");
        assertThat(outlook.reasons()).singleElement().asString().contains("was restored itself");
    }

    @Test
    void aLaterBackupLacksWhatFollowedIt() throws IOException {
        Files.write(former.resolve("network"), NetworkMarker.ofBackup(former));
        assertCarriedOverButUnconfirmed("is a backup itself");
    }

    @Test
    void aMemberMayHaveLaggedBehindItsCluster() throws IOException {
        commit(
                Samples.put(Controllers.TYPE, Samples.controller("ctrl1")),
                Samples.put(Controllers.TYPE, Samples.controller("ctrl2")));
        DataFolders.write(former, model.view());
        assertCarriedOverButUnconfirmed("other members");
    }

    @Test
    void anOlderOrDamagedFolderDeletesNothing() throws IOException {
        ModelView older = backup;
        commit(Samples.put(Samples.identity("new")));
        backup = model.view();
        Files.writeString(former.resolve("raft/group/sm/snapshot.1_99"), "damaged");

        for (Path other : List.of(
                former,
                DataFolders.write(folder.resolve("older"), older),
                Files.createDirectory(folder.resolve("empty")))) {
            FormerData.Outlook outlook = restore(other);
            assertThat(outlook.carried()).isEmpty();
            assertThat(outlook.reasons()).singleElement().asString().contains(other.toString());
        }
    }

    @Test
    void aNamedAdministratorIsRevokedAndAWrongNameCostsNothing() throws IOException {
        assertThatThrownBy(() -> restore(former, "rot"))
                .hasMessageContainingAll("no identity or person 'rot'", "are: root");

        FormerData.Outlook outlook = restore(former, "root");

        assertThat(outlook.reasons()).isEmpty();
        assertThat(SsoAdministrators.withOthers(outlook.view())).isEmpty();
    }

    @Test
    void aFolderThatWasPutInPlaceByHandFindsItsFormerDataAtItsStart() throws IOException {
        FormerData data = new FormerData(DataFolders.write(folder.resolve("data"), backup));

        for (int start = 0; start < 2; start++) {
            RestorePlan plan = data.plan(backup, Instant.now());
            assertThat(plan.reasons()).isEmpty();
            assertThat(plan.proposals()).hasSize(1);
        }
        assertThat(new FormerData(DataFolders.write(folder.resolve("alone"), backup))
                        .plan(backup, Instant.now())
                        .reasons())
                .hasSize(1);
    }
}
