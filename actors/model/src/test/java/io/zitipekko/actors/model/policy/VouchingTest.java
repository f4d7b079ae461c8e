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
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.verified.Verification;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The router 'own' is trusted, and 'other' is not. Each identity may use the routers that are its role attributes. */
final class VouchingTest {
    private static final Service DB = Samples.service("db");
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

        assertThat(Vouching.isSafe(view(), namesake, new RouterId("namesake"))).isFalse();
    }

    private Set<RouterId> routers(IdentityId identity, PolicyType type) {
        return Vouching.routers(view(), identity, DB.id(), type);
    }

    private List<String> lifters(PolicyType type) {
        AutoVerification rule = new AutoVerification(view());
        List<String> names = rule.lifters(DB, type);
        assertThat(rule.isLifted(DB, type)).isEqualTo(!names.isEmpty());
        return names;
    }

    @Test
    void anAppLiftsNothingAndIsToldOnlyTrustedRouters() {
        IdentityId app = app("app", "DIAL", "BIND", "own", "other");

        for (PolicyType type : PolicyType.values()) {
            assertThat(lifters(type)).isEmpty();
            assertThat(new AutoVerification(view()).liftedBy(app, type)).isEmpty();
            assertThat(routers(app, type)).containsExactly(OWN);
            assertThat(Vouching.mayCarry(view(), app, DB.id(), type, OTHER)).isFalse();
        }
    }

    @Test
    void anAppWithoutATrustedRouterKeepsItsOthersAndIsTheOnlyLifter() {
        app("near", "DIAL", "own", "other");
        IdentityId far = app("far", "DIAL", "other");
        app("nowhere", "DIAL");
        enroll(Samples.identity("host", "BIND", "own"), true);

        assertThat(routers(far, PolicyType.DIAL)).containsExactly(OTHER);
        assertThat(Vouching.mayCarry(view(), far, DB.id(), PolicyType.DIAL, OTHER))
                .isTrue();
        assertThat(lifters(PolicyType.DIAL)).containsExactly("far");
        assertThat(new AutoVerification(view()).liftedBy(far, PolicyType.DIAL)).containsExactly(DB.id());

        change(TrustedRouters.add(view(), router(OTHER), "", THEN));
        assertThat(lifters(PolicyType.DIAL)).isEmpty();
    }

    @Test
    void anAppIsALifterIfOneOfItsPeersHasNoTrustedRouter() {
        app("app", "DIAL", "own");
        app("foreign", "BIND", "own");
        enroll(Samples.identity("remote", "BIND", "other"), true);
        assertThat(lifters(PolicyType.DIAL)).containsExactly("app");
        assertThat(lifters(PolicyType.BIND)).isEmpty();

        enroll(Samples.identity("laptop", "DIAL", "other"), true);
        assertThat(lifters(PolicyType.BIND)).containsExactly("foreign");
    }

    @Test
    void aDisabledTrustedRouterLocksNobodyOut() {
        IdentityId app = app("app", "DIAL", "own", "other");

        change(List.of(
                Samples.replace(EdgeRouters.TYPE, router(OWN), router(OWN).withDisabled(true))));

        assertThat(routers(app, PolicyType.DIAL)).contains(OTHER);
        assertThat(lifters(PolicyType.DIAL)).containsExactly("app");
    }

    @Test
    void aServiceWithTheRuleOffKeepsAllItsRouters() {
        IdentityId app = app("app", "DIAL", "BIND", "own", "other");

        change(List.of(Samples.replace(Services.TYPE, DB, Samples.unverified(DB))));

        assertThat(routers(app, PolicyType.DIAL)).hasSize(2);
        assertThat(Vouching.isMisplaced(view(), terminator(OTHER, app))).isFalse();
    }

    @Test
    void aDialerWithProofIsToldOnlyTrustedRoutersOnceAHostHasNone() {
        IdentityId laptop = enroll(Samples.identity("laptop", "DIAL", "own", "other"), true);
        IdentityId host = enroll(Samples.identity("host", "BIND", "own", "other"), true);
        assertThat(routers(laptop, PolicyType.DIAL)).hasSize(2);

        app("foreign", "BIND", "own");

        assertThat(routers(laptop, PolicyType.DIAL)).containsExactly(OWN);
        assertThat(routers(host, PolicyType.BIND)).hasSize(2);
    }

    @Test
    void aPlainTerminatorIsAHostWithoutProof() {
        IdentityId laptop = enroll(Samples.identity("laptop", "DIAL", "own", "other"), true);
        change(List.of(put(Samples.terminator("plain", "db", "other"))));

        assertThat(new AutoVerification(view()).hasUnprovenHost(DB, "")).isTrue();
        assertThat(routers(laptop, PolicyType.DIAL)).containsExactly(OWN);
        assertThat(lifters(PolicyType.BIND)).isEmpty();

        enroll(Samples.identity("remote", "DIAL", "other"), true);
        assertThat(lifters(PolicyType.BIND)).containsExactly("other");
    }

    @Test
    void ourSdkGivesProofUnlessItIsAPersonsDeviceOrLacksACertificateOrTheEngine() {
        Map<String, Object> ours = Map.of("type", "ziti-pekko-sdk");
        IdentityId marked = enroll(Samples.identity("laptop", "DIAL"), true);
        IdentityId program = enroll(Samples.identity("program", "DIAL").withSdkInfo(ours), false);
        IdentityId clerk = enroll(Samples.identity("clerk", "DIAL").withSdkInfo(ours), false);
        IdentityId slow = enroll(
                Samples.identity("slow", "DIAL")
                        .withSdkInfo(Map.of("type", "ziti-pekko-sdk", "branch", Verification.UNABLE_BUILD)),
                false);
        Person alice = People.create(view(), new PersonId("alice"), "alice", THEN);
        IdentityId phone = new IdentityId("phone");
        change(List.of(put(People.TYPE, alice)));
        change(Devices.create(alice, phone, "phone", AuthPolicies.DEFAULT, null, THEN));
        Identity before = view().get(Identities.TYPE, phone).orElseThrow();
        change(List.of(
                Samples.replace(Identities.TYPE, before, before.withSdkInfo(ours)),
                put(Samples.certificate("key", "phone")),
                put(Samples.password("of-clerk", "clerk", "clerk")),
                put(Samples.password("of-laptop", "laptop", "laptop"))));

        assertThat(Stream.of(marked, program, clerk, slow, phone).filter(id -> Vouching.givesNoProof(view(), id)))
                .containsExactly(clerk, slow, phone);
    }

    @Test
    void aHostsKeysMayPassATrustedRouterItsOwnOrTheOnlyOnesThatItHas() {
        IdentityId host = enroll(Samples.identity("host", "BIND", "own", "other"), true);
        IdentityId foreign = app("foreign", "BIND", "own", "other");
        IdentityId remote = app("remote", "BIND", "other");
        List<Terminator> terminators = List.of(
                terminator(OWN, host),
                terminator(OTHER, null),
                terminator(OTHER, new IdentityId("other")),
                terminator(OTHER, remote),
                terminator(OTHER, host),
                terminator(OTHER, foreign));

        assertThat(terminators)
                .map(each -> Vouching.mayCarry(view(), each))
                .containsExactly(true, true, true, true, false, false);
        assertThat(terminators)
                .filteredOn(each -> Vouching.isMisplaced(view(), each))
                .containsExactly(terminator(OTHER, foreign));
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
