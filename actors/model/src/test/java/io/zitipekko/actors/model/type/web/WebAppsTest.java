package io.zitipekko.actors.model.type.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.WebKey;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.RemovedControllers;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.LoginWarnings;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class WebAppsTest {
    private static final SsoProvider COMPANY = SampleProviders.named("company");
    private static final Person ALICE = Samples.person("alice");
    private static final IdentityId BROWSER = new IdentityId("browser");
    private static final Instant NOW = Samples.THEN;
    private static final Optional<WebDomain> DOMAIN =
            Optional.of(new WebDomain("example.com", 443, Set.of("net.example.com")));

    private final InMemoryModel model = InMemoryModel.create();

    private void change(Change... changes) {
        change(List.of(changes));
    }

    private void change(List<Change> changes) {
        model.propose(new Proposal(changes, Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private WebApp expose(String service, String name, Instant at) {
        Config config = new Config(
                new ConfigId(service),
                Entity.Meta.created(at, Map.of()),
                service,
                new ConfigTypeId(WebApps.CONFIG_TYPE),
                Samples.json("{\"name\": \"" + name + "\", \"target\": \"https://[::1]:8443\"}"));
        Service stored = Samples.service(service, service, List.of(config.id()));
        change(Samples.put(config), Samples.put(stored));
        return WebApps.of(model.view(), stored).orElseThrow();
    }

    private WebApps apps() {
        return new WebApps(model.view(), DOMAIN);
    }

    @Test
    void aLaterServiceTakesNoNameOver() {
        WebApp first = expose("z", "wiki", NOW);
        WebApp second = expose("a", "wiki", NOW.plusSeconds(1));

        assertThat(apps().named("wiki")).contains(first);
        assertThat(apps().served()).containsExactly(first);
        assertThat(apps().nameConflict(second).orElseThrow()).contains("wiki.example.com, which service 'z' has");
        assertThat(first.tls() + " " + first.target()).isEqualTo("true [::1]:8443");
    }

    @Test
    void theNameOfANodeIsAConflictButOnlyThisControllersTakesAnAppDown() {
        change(Samples.put(Samples.router("r1", false).withAllowedNames(List.of("edge.example.com"))));
        change(Samples.put(Controllers.TYPE, Samples.controller("second.example.com")));

        for (String name : List.of("net", "second", "edge")) {
            assertThat(apps().nameConflict(expose(name, name, NOW)).orElseThrow())
                    .contains("a controller or router");
        }
        assertThat(apps().served()).extracting(WebApp::name).containsExactlyInAnyOrder("second", "edge");
        assertThat(Stream.of("example.com", "a.b.example.com", "a.notexample.com", "a.example.com")
                        .flatMap(host -> DOMAIN.orElseThrow().app(host).stream()))
                .containsExactly("a");
    }

    @Test
    void whatTheNetworkLacksIsNamed() {
        assertThat(new WebApps(model.view(), Optional.empty()).lack().orElseThrow())
                .contains("--acme");
        assertThat(apps().lack().orElseThrow()).contains("sso add");
        change(Samples.put(SsoProviders.TYPE, COMPANY));
        assertThat(apps().lack()).isEmpty();
        change(Samples.put(Controllers.TYPE, Samples.controller("old")));
        assertThat(apps().lack().orElseThrow()).contains("upgrade");
    }

    @Test
    void twoFirstLoginsMakeOneBrowserDeviceThatGetsNoWarning() {
        change(Samples.put(SsoProviders.TYPE, COMPANY), Samples.put(People.TYPE, ALICE));
        List<Change> rival = BrowserDevices.login(model.view(), ALICE, COMPANY, new IdentityId("rival"), NOW, NOW);
        change(BrowserDevices.login(model.view(), ALICE, COMPANY, BROWSER, NOW, NOW));
        change(Samples.put(Samples.certificate("key", "browser")));

        assertThatThrownBy(() -> change(rival))
                .matches(failure -> ModelException.is(failure, ModelException.Kind.CONFLICT));
        assertThat(BrowserDevices.login(model.view(), ALICE, COMPANY, BROWSER, NOW.minusSeconds(1), NOW))
                .as("an earlier login shortens nothing")
                .isEmpty();
        assertThat(LoginWarnings.due(
                        model.view(), NOW.plus(SsoProviders.USUAL_PERIOD).minusSeconds(60)))
                .isEmpty();
    }

    @Test
    void aRemovedControllerKeepsNeitherACertificateNorAKey() {
        WebApp wiki = expose("wiki", "wiki", NOW);
        change(
                Samples.put(SsoProviders.TYPE, COMPANY),
                Samples.put(People.TYPE, ALICE),
                Samples.put(WebKeys.TYPE, new WebKey(wiki.service().id(), Samples.META, "secret")));
        change(BrowserDevices.login(model.view(), ALICE, COMPANY, BROWSER, NOW, NOW));
        for (String controller : List.of("stays", "goes")) {
            Entity.Meta tagged = Entity.Meta.created(NOW, Map.of(BrowserDevices.CONTROLLER_TAG, controller));
            change(Samples.put(new Authenticator(
                    new AuthenticatorId(controller),
                    tagged,
                    BROWSER,
                    Samples.certificate(controller, "browser").credential())));
        }
        change(Samples.put(Controllers.TYPE, Samples.controller("goes")));

        change(RemovedControllers.removal(new ControllerId("goes"), model.view(), NOW));

        assertThat(model.view().all(WebKeys.TYPE)).isEmpty();
        assertThat(BrowserDevices.due(model.view(), NOW)
                        .map(change -> change.id().value()))
                .containsExactly("goes");
        assertThat(BrowserDevices.due(model.view(), NOW.plus(BrowserDevices.CERTIFICATE_LIFETIME)))
                .hasSize(2);
    }
}
