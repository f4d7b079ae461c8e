package io.zitipekko.actors.model.policy;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.actors.model.type.trust.VouchingModes;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The router 'own' is trusted, and 'other' is not. Each identity may use the routers that are its role attributes. */
final class VouchingTest {
    private static final Service DB = Samples.service("db")
            .withEncryptionRequired(true)
            .withMeta(Entity.Meta.created(THEN, Map.of(AutoVerification.TAG, AutoVerification.AUTO)));
    private static final RouterId OWN = new RouterId("own");
    private static final RouterId OTHER = new RouterId("other");

    private final InMemoryModel model = InMemoryModel.create();

    @BeforeEach
    void arrange() {
        change(List.of(
                put(DB),
                put(Samples.serviceEdgeRouterPolicy("all", Semantic.ANY_OF, List.of("#all"), List.of("#all")))));
        for (String router : List.of("own", "other")) {
            change(List.of(
                    put(Samples.router(router, true).withCertificate(Samples.fingerprint(router), "pem", THEN)),
                    put(Samples.edgeRouterPolicy(
                            "via-" + router, Semantic.ANY_OF, List.of("#" + router), List.of("@" + router)))));
        }
        for (PolicyType type : PolicyType.values()) {
            change(List.of(put(Samples.servicePolicy(
                    type.name(), type, Semantic.ANY_OF, List.of("#" + type.name()), List.of("@db")))));
        }
        change(VouchingModes.turn(true, view(), THEN));
        change(TrustedRouters.add(view(), router(OWN), "", THEN));
    }

    private ModelView view() {
        return model.view();
    }

    private EdgeRouter router(RouterId id) {
        return view().get(EdgeRouters.TYPE, id).orElseThrow();
    }

    private void change(List<Change> changes) {
        model.propose(Samples.proposal(changes.toArray(Change[]::new)))
                .toCompletableFuture()
                .join();
    }

    private IdentityId enroll(Identity identity, boolean marked) {
        Authenticator key =
                Samples.certificate("key-" + identity.id(), identity.id().value());
        change(List.of(put(identity), put(key)));
        if (marked) {
            change(OwnEnds.after(key, true, view()));
        }
        return identity.id();
    }

    private IdentityId app(String name, String... attributes) {
        return enroll(Samples.identity(name, attributes), false);
    }

    private static Terminator terminator(RouterId router, IdentityId host) {
        return new Terminator(
                new TerminatorId("t"),
                Samples.META,
                DB.id(),
                router,
                "edge",
                "address",
                "",
                new byte[0],
                0,
                Precedence.DEFAULT,
                Map.of(),
                host);
    }

    @Test
    void aRoutersMarkIsDeletedWithIt() {
        change(List.of(new Change.Delete(EdgeRouters.TYPE, OWN)));

        assertThat(view().all(TrustedRouters.TYPE)).isEmpty();
    }

    @Test
    void anIdentityIsNoRoutersTunnelerByItsIdAlone() {
        IdentityId namesake = app("namesake");

        assertThat(Vouching.mayEnter(view(), namesake, new RouterId("namesake")))
                .isFalse();
    }

    @Test
    void anAppDisablesNothingAndGetsOnlyTrustedRoutersToDial() {
        IdentityId app = app("app", "DIAL", "own", "other");
        AutoVerification rule = new AutoVerification(view());

        assertThat(rule.demandsProof(DB, PolicyType.DIAL, "")).isTrue();
        assertThat(rule.lifters(DB, PolicyType.DIAL)).isEmpty();
        assertThat(rule.liftedBy(app, PolicyType.DIAL)).isEmpty();
        assertThat(Vouching.routers(view(), app, DB.id(), PolicyType.DIAL)).containsExactly(OWN);
        assertThat(Vouching.routers(view(), app, DB.id(), PolicyType.BIND)).hasSize(2);
    }

    @Test
    void withoutTheSwitchOrTheRuleNobodyIsVouchedFor() {
        IdentityId app = app("app", "DIAL", "own", "other");

        assertThat(Vouching.covers(view(), app, DB.withMeta(Samples.META))).isFalse();
        assertThat(VouchingModes.turn(true, view(), THEN)).isEmpty();
        change(VouchingModes.turn(false, view(), THEN));
        assertThat(Vouching.covers(view(), app, DB)).isFalse();
        assertThat(Vouching.routers(view(), app, DB.id(), PolicyType.DIAL)).hasSize(2);
    }

    @Test
    void ourSdkKeepsAllItsRoutersUnlessItIsAPersonsDevice() {
        Map<String, Object> ours = Map.of("type", "ziti-pekko-sdk");
        IdentityId marked = enroll(Samples.identity("laptop", "DIAL"), true);
        IdentityId program = enroll(Samples.identity("program", "DIAL").withInfo(Map.of(), ours), false);
        Person alice = People.create(view(), new PersonId("alice"), "alice", THEN);
        IdentityId phone = new IdentityId("phone");
        change(List.of(put(People.TYPE, alice)));
        change(Devices.create(alice, phone, "phone", AuthPolicies.DEFAULT, null, THEN));
        Identity before = view().get(Identities.TYPE, phone).orElseThrow();
        change(List.of(
                Samples.replace(Identities.TYPE, before, before.withInfo(Map.of(), ours)),
                put(Samples.certificate("key", "phone"))));

        assertThat(List.of(marked, program, phone))
                .map(id -> Vouching.covers(view(), id, DB))
                .containsExactly(false, true, true);
        assertThat(List.of(marked, program, phone))
                .map(id -> Vouching.confines(view(), id, DB))
                .containsExactly(false, false, true);
    }

    @Test
    void aDeviceOfUpKeepsAllItsRoutersAlthoughItHasAPassword() {
        IdentityId laptop = enroll(Samples.identity("laptop", "DIAL"), true);
        change(List.of(put(Samples.password("password", "laptop", "laptop"))));

        assertThat(Vouching.covers(view(), laptop, DB)).isTrue();
        assertThat(Vouching.confines(view(), laptop, DB)).isFalse();
    }

    @Test
    void aHostIsProtectedAtATrustedRouterOrAsThatRoutersTunneler() {
        IdentityId host = enroll(Samples.identity("host", "BIND"), true);
        IdentityId foreign = app("foreign", "BIND");
        change(OwnEnds.after(router(OTHER), true, view()));
        List<Terminator> terminators = List.of(
                terminator(OWN, host),
                terminator(OWN, null),
                terminator(OTHER, new IdentityId("other")),
                terminator(OTHER, foreign),
                terminator(OTHER, host),
                terminator(OTHER, null));

        assertThat(terminators)
                .map(each -> Vouching.protects(view(), each))
                .containsExactly(true, true, true, false, false, false);
        assertThat(terminators)
                .map(each -> Vouching.mayReach(view(), each))
                .containsExactly(true, true, true, true, false, false);
    }

    @Test
    void anIdentityThatOnlyHasARoutersIdIsNotItsTunneler() {
        assertThat(Vouching.mayEnter(view(), app("edge"), new RouterId("edge"))).isFalse();
    }

    @Test
    void anAppIsBlockedUnlessBothItAndAHostMayUseATrustedRouter() {
        IdentityId near = app("near", "DIAL", "own");
        IdentityId far = app("far", "DIAL", "other");
        IdentityId granted = app("granted", "other");
        IdentityId laptop = enroll(Samples.identity("laptop", "DIAL", "other"), true);
        List<IdentityId> clients = List.of(near, far, granted, laptop);

        assertThat(clients).map(id -> Vouching.blocks(view(), id, DB)).containsExactly(false, true, false, false);
        enroll(Samples.identity("remote", "BIND", "other"), true);
        assertThat(clients).map(id -> Vouching.blocks(view(), id, DB)).containsExactly(true, true, true, false);
        assertThat(new UnprovenDevices(view()).warning(granted, DB).orElseThrow())
                .contains("need a trusted router");
        enroll(Samples.identity("local", "BIND", "own"), true);
        assertThat(clients).map(id -> Vouching.blocks(view(), id, DB)).containsExactly(false, true, false, false);
        assertThat(new UnprovenDevices(view()).warning(granted, DB)).isEmpty();
    }

    @Test
    void aHostWithoutTheMarkIsReachedAnywhere() {
        app("foreign", "BIND", "other");

        assertThat(Vouching.blocks(view(), app("app", "DIAL", "own"), DB)).isFalse();
    }

    @Test
    void aServiceKeepsAppsOutOnlyIfItsOwnRoutersOrHostsAreTheCause() {
        app("far", "DIAL", "other");
        assertThat(Vouching.keepsAppsOut(view(), DB)).isFalse();

        change(TrustedRouters.remove(view(), router(OWN)));
        assertThat(Vouching.keepsAppsOut(view(), DB)).isTrue();

        change(TrustedRouters.add(view(), router(OWN), "", THEN));
        enroll(Samples.identity("remote", "BIND", "other"), true);
        assertThat(Vouching.keepsAppsOut(view(), DB)).isTrue();

        change(List.of(Samples.delete(Identities.TYPE, "far")));
        enroll(Samples.identity("laptop", "DIAL", "other"), true);
        assertThat(Vouching.keepsAppsOut(view(), DB)).isFalse();
    }

    @Test
    void trustEndsWithTheRoutersCertificateOrAnAdministratorsWord() {
        change(TrustedRouters.add(view(), router(OTHER), "", THEN));
        change(List.of(Samples.replace(
                EdgeRouters.TYPE,
                router(OWN),
                router(OWN).withCertificate(Samples.fingerprint("renewed"), "pem", THEN))));
        assertThat(TrustedRouters.has(view(), OWN)).isTrue();

        change(List.of(
                Samples.replace(EdgeRouters.TYPE, router(OWN), router(OWN).withoutCertificate(THEN))));
        change(TrustedRouters.remove(view(), router(OTHER)));

        assertThat(view().count(TrustedRouters.TYPE)).isZero();
        assertThat(TrustedRouters.remove(view(), router(OTHER))).isEmpty();
        assertThat(TrustedRouters.following(router(OWN), view())).isEmpty();
        assertThatThrownBy(() -> TrustedRouters.add(view(), router(OWN), "", THEN))
                .hasMessageContaining("has not enrolled");
        assertThatThrownBy(() -> TrustedRouters.add(view(), router(OTHER).withTransit(true), "", THEN))
                .hasMessageContaining("transit");
    }

    @Test
    void aServersMarkReplacesAnAdministratorsAndStays() {
        change(TrustedRouters.add(view(), router(OWN), "ctrl1", THEN));

        assertThat(TrustedRouters.add(view(), router(OWN), "ctrl1", THEN)).isEmpty();
        assertThat(TrustedRouters.add(view(), router(OWN), "", THEN)).isEmpty();
        assertThatThrownBy(() -> TrustedRouters.remove(view(), router(OWN))).hasMessageContaining("controller 'ctrl1'");
    }
}
