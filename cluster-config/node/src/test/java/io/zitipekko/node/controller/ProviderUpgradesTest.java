package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.zitipekko.actors.controller.raft.entry.ModelCodec;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.overlay.TestClock;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A controller starts with the unsafe settings of earlier releases. */
@Timeout(120)
final class ProviderUpgradesTest {
    private static final List<String> SWITCHES = List.of("totpPerDevice", "oldLoginsAllowed", "keepLocalGroups");
    private static final IdentityId LAPTOP = new IdentityId("laptop");
    private static final String PASSWORD = "a password of the first day";

    private final TestClock clock = new TestClock();

    /** Gitea as 0.5.0 has added it, with each switch of 0.7.0. */
    private static SsoProvider unsafeProvider() throws IOException {
        SsoProvider provider = SampleProviders.named("company")
                .withAdminGroup("admins")
                .withEndpoints(new SsoProvider.Endpoints(
                        "https://company.test/login/oauth/keys", "https://company.test/a", "https://company.test/t"));
        ObjectMapper cbor = new CBORMapper();
        ObjectNode stored = (ObjectNode) cbor.readTree(ModelCodec.encodeEntity(provider));
        SWITCHES.forEach(name -> stored.put(name, true));
        return ModelCodec.decodeEntity(SsoProviders.TYPE, cbor.writeValueAsBytes(stored));
    }

    private void store(ControllerConfig file, List<Change> changes) {
        ControllerSystem.whileStopped(
                        file,
                        clock,
                        context -> context.model().propose(new Proposal(changes, Proposal.Author.CONTROLLER)))
                .toCompletableFuture()
                .join();
    }

    @Test
    void eachHoleIsClosedBeforeItServesAndAResetLetsTheAdministratorInForAnHour(@TempDir Path folder)
            throws IOException {
        NetworkHome home = new NetworkHome(folder, FreePorts.neighbors(NetworkHome.ports(1, 1)), 1);
        home.prepare();
        ControllerConfig file = ControllerConfigReader.read(home.controllerFile(), clock);
        SsoProvider unsafe = unsafeProvider();
        assertThat(SWITCHES).allMatch(name -> ModelCodec.hasField(unsafe, name));
        Person stranger = Samples.person("mallory").withLoginGroups(Set.of("admins"));
        List<Change> joined = new ArrayList<>(List.of(Samples.put(People.TYPE, stranger)));
        joined.addAll(
                Devices.create(stranger, LAPTOP, "laptop", AuthPolicies.DEFAULT, clock.instant(), clock.instant()));

        try (LocalNetwork network = new LocalNetwork(home, clock)) {
            network.init("admin", PASSWORD);
            store(file, List.of(Samples.put(SsoProviders.TYPE, unsafe)));
            store(file, joined);
            network.startController();

            ModelView view = network.controller().context().model().view();
            SsoProvider upgraded = view.get(SsoProviders.TYPE, unsafe.id()).orElseThrow();
            assertThat(upgraded.preset()).isEqualTo(SsoProvider.Preset.GITEA);
            assertThat(upgraded.boundOnly()).isTrue();
            assertThat(SWITCHES).noneMatch(name -> ModelCodec.hasField(upgraded, name));
            assertThat(view.get(Identities.TYPE, LAPTOP).orElseThrow().roleAttributes())
                    .doesNotContain("group:admins");
            assertThat(Verdicts.ofNextLogin(view, LAPTOP, clock.instant()).cause())
                    .contains(EndCause.MAY_NOT_JOIN);
            assertThatThrownBy(() -> network.login("admin", PASSWORD)).isInstanceOf(ManagementException.class);

            network.stopController();
            assertThat(PasswordReset.reset(file, "admin", PASSWORD, false, clock)
                            .toCompletableFuture()
                            .join())
                    .contains("for one hour");
            network.startController();

            assertThat(network.controller().context().model().view().get(SsoProviders.TYPE, unsafe.id()))
                    .as("after a second start")
                    .contains(upgraded);
            clock.advance(Duration.ofMinutes(55));
            ManagementClient session = network.login("admin", PASSWORD);
            assertThat(session.get("identities")).isNotEmpty();
            clock.advance(Duration.ofMinutes(6));
            assertThatThrownBy(() -> session.get("identities")).isInstanceOf(ManagementException.class);
            assertThatThrownBy(() -> network.login("admin", PASSWORD)).isInstanceOf(ManagementException.class);
        }
    }
}
