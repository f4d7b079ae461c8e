package io.zitipekko.actors.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.MemoryCluster;
import io.zitipekko.actors.controller.event.EntityChangeEvent;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AccessRequestEvent;
import io.zitipekko.actors.controller.event.access.ApiSessionEvent;
import io.zitipekko.actors.controller.event.access.DeviceEvent;
import io.zitipekko.actors.controller.event.access.GrantEvent;
import io.zitipekko.actors.controller.event.output.EventSelection;
import io.zitipekko.actors.controller.event.output.EventSubscription;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ModelAuditTest {
    private final InMemoryModel model = InMemoryModel.create();
    private final List<String> published = new ArrayList<>();

    @BeforeEach
    void subscribe() {
        EventBus events = new EventBus();
        model.subscribe(new ModelAudit(events, Clock.systemUTC(), ControllerCluster.alone("ctrl1"), "v1"));
        events.subscribe(
                EntityChangeEvent.class,
                event ->
                        published.add((event.eventType() + " " + event.entityType() + " " + event.entityId()).strip()));
    }

    @Test
    void aChangeOfTheConfigurationIsPublishedAndEnded() {
        change(Samples.put(Samples.service("web")));

        assertThat(published).containsExactly("created services web", "committed");
    }

    @Test
    void aNewDeviceIsOneEventAndItsIdentityIsCreatedOnce() {
        List<String> devices = new ArrayList<>();
        EventBus events = new EventBus();
        model.subscribe(new ModelAudit(events, Clock.systemUTC(), ControllerCluster.alone("ctrl1"), "v1"));
        events.subscribe(
                DeviceEvent.class,
                event -> devices.add(event.eventType() + " " + event.device().id() + " of "
                        + event.person().name()));
        Person ann = Samples.person("ann");
        change(Samples.put(People.TYPE, ann));

        change(Devices.create(ann, new IdentityId("d1"), "", AuthPolicies.DEFAULT, null, Samples.THEN)
                .toArray(Change[]::new));
        change(Samples.replace(People.TYPE, ann, ann.withActive(false)));
        change(Samples.delete(People.TYPE, "ann"));

        assertThat(devices).containsExactly("created d1 of ann", "deleted d1 of ann");
        assertThat(published).containsOnlyOnce("created identities d1");
    }

    @Test
    void anAdministratorsSsoLoginIsNoNewDevice() {
        List<DeviceEvent> devices = new ArrayList<>();
        EventBus events = new EventBus();
        model.subscribe(new ModelAudit(events, Clock.systemUTC(), ControllerCluster.alone("ctrl1"), "v1"));
        events.subscribe(DeviceEvent.class, devices::add);
        Person ann = Samples.person("ann", "admins");
        change(
                Samples.put(SsoProviders.TYPE, SampleProviders.named("company").withAdminGroup("admins")),
                Samples.put(People.TYPE, ann));

        change(SsoAdministrators.create(ann, new IdentityId("login"), AuthPolicies.DEFAULT, Samples.THEN)
                .toArray(Change[]::new));

        assertThat(devices).isEmpty();
        assertThat(published).contains("created identities login").doesNotContain("deleted identities login");
    }

    @Test
    void aGrantsEventsHaveNamesAndTellExpiryFromAnEarlyEnd() {
        List<String> grants = new ArrayList<>();
        EventBus events = new EventBus();
        model.subscribe(new ModelAudit(events, Clock.systemUTC(), ControllerCluster.alone("ctrl1"), "v1"));
        events.subscribe(
                GrantEvent.class,
                event -> grants.add(event.eventType() + " " + event.holderName() + " " + event.serviceName()));
        Grant first = Samples.grant("g1", new IdentityId("i1"), "s1");
        change(
                Samples.put(Samples.identity("i1", "ann", new String[0])),
                Samples.put(Samples.service("s1", "db", List.of())));

        change(Samples.put(Grants.TYPE, first), Samples.put(Grants.TYPE, first.withId(new GrantId("g2"))));
        change(Samples.replace(
                Grants.TYPE, first, first.withExpiresAt(first.expiresAt().plusSeconds(1))));
        model.propose(new Proposal(List.of(Samples.delete(Grants.TYPE, "g1")), Grants.EXPIRY))
                .toCompletableFuture()
                .join();
        change(Samples.delete(Services.TYPE, "s1"));

        assertThat(grants)
                .containsExactly(
                        "created ann db", "created ann db", "extended ann db", "expired ann db", "ended ann db");
    }

    @Test
    void aRequestHasOneEventWhenItIsMadeAndOneWhenItEnds() {
        List<String> requests = new ArrayList<>();
        EventBus events = new EventBus();
        model.subscribe(new ModelAudit(events, Clock.systemUTC(), ControllerCluster.alone("ctrl1"), "v1"));
        events.subscribe(
                AccessRequestEvent.class,
                event -> requests.add(event.eventType() + " " + event.identityName() + " " + event.serviceName()));
        Identity ann = Samples.identity("i1", "ann", new String[0]);
        Instant later = Samples.THEN.plus(AccessRequests.PENDING_FOR);
        change(
                Samples.put(ann),
                Samples.put(Samples.service("s1", "db", List.of())),
                Samples.put(RequestPolicies.TYPE, Samples.requestPolicy("p1", "#all", "#all", "#all")));

        change(AccessRequests.ask(
                model.view(),
                new AccessRequestId("r1"),
                Decider.of(model.view(), ann),
                "db",
                Duration.ofHours(1),
                "why",
                Samples.THEN));
        change(AccessRequests.due(model.view(), later).toArray(Change[]::new));
        change(AccessRequests.ask(
                model.view(),
                new AccessRequestId("r2"),
                Decider.of(model.view(), ann),
                "db",
                Duration.ofHours(1),
                "why",
                later));
        change(Samples.delete(Services.TYPE, "s1"));

        assertThat(requests)
                .containsExactly("requested ann db", "expired ann db", "requested ann db", "deleted ann db");
    }

    @Test
    void theReportsOfDevicesArePrivate() {
        change(
                Samples.put(Samples.identity("ann")),
                Samples.put(Samples.certificate("a1", "ann")),
                Samples.put(Samples.apiSession("as1", "ann", "a1")));
        published.clear();

        change(Samples.put(PostureAnswers.TYPE, Samples.postureData("as1", "ann", DeviceState.SILENT)));

        assertThat(model.view().count(PostureAnswers.TYPE)).isOne();
        assertThat(published).isEmpty();
    }

    @Test
    void onlyTheLeaderOfSeveralControllersIsMarked() {
        List<EntityChangeEvent.Origin> origins = new ArrayList<>();
        try (MemoryCluster cluster = new MemoryCluster()) {
            for (String id : List.of("ctrl1", "ctrl2", "ctrl3")) {
                EventBus events = new EventBus();
                model.subscribe(new ModelAudit(events, Clock.systemUTC(), cluster.join(id), id));
                events.subscribe(EntityChangeEvent.class, event -> {
                    if (event.eventType().equals("created")) {
                        origins.add(event.origin());
                    }
                });
            }

            change(Samples.put(Samples.service("web")));
        }

        assertThat(origins)
                .containsExactlyInAnyOrder(
                        new EntityChangeEvent.Origin("ctrl1", true),
                        new EntityChangeEvent.Origin("ctrl2", false),
                        new EntityChangeEvent.Origin("ctrl3", false));
    }

    @Test
    void onlyTheLeaderOfSeveralControllersPublishesSessions() {
        List<String> sessions = new ArrayList<>();
        try (MemoryCluster cluster = new MemoryCluster()) {
            for (String id : List.of("ctrl1", "ctrl2", "ctrl3")) {
                EventBus events = new EventBus();
                model.subscribe(new ModelAudit(events, Clock.systemUTC(), cluster.join(id), id));
                events.subscribe(ApiSessionEvent.class, event -> sessions.add(id + " " + event.eventType()));
            }

            change(
                    Samples.put(Samples.identity("ann")),
                    Samples.put(Samples.certificate("a1", "ann")),
                    Samples.put(Samples.apiSession("as1", "ann", "a1")));
        }

        assertThat(sessions).containsExactly("ctrl1 created");
    }

    @Test
    void aFollowersEventsReachOnlyTheSubscriptionsThatAskForThem() {
        List<String> lines = new ArrayList<>();
        try (MemoryCluster cluster = new MemoryCluster()) {
            cluster.join("leader");
            EventBus events = new EventBus();
            model.subscribe(new ModelAudit(events, Clock.systemUTC(), cluster.join("follower"), "v1"));
            for (boolean always : List.of(true, false)) {
                EventSelection selection = new EventSelection(
                        "always " + always,
                        List.of(new EventSubscription(
                                "grant", Set.of(), 2, Optional.empty(), Optional.empty(), always, Duration.ZERO)));
                events.subscribe(event -> selection
                        .lines(event)
                        .forEach(line -> lines.add(new String(line.json(), StandardCharsets.UTF_8))));
            }

            change(Samples.put(Samples.identity("ann")), Samples.put(Samples.service("db")));
            change(Grants.create(Samples.grant("g1", new IdentityId("ann"), "db"))
                    .toArray(Change[]::new));
        }

        assertThat(lines).singleElement().asString().contains("always true", "\"grant_id\":\"g1\"");
    }

    private void change(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }
}
