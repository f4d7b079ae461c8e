package io.zitipekko.actors.model.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.index.IncrementalPolicyIndex;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.verified.Verification;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AutoVerificationTest {
    private static final Service DB = tagged(Map.of());

    private final InMemoryModel model = InMemoryModel.create();

    private static Service tagged(Map<String, Object> tags) {
        return Samples.service("db")
                .with()
                .encryptionRequired(true)
                .meta(Entity.Meta.created(Samples.THEN, tags))
                .build();
    }

    @BeforeEach
    void everybodyMayDialAndBind() {
        change(Samples.put(DB));
        change(Samples.untrustedRouter());
        for (PolicyType type : PolicyType.values()) {
            change(Samples.put(
                    Samples.servicePolicy(type.name(), type, Semantic.ANY_OF, List.of("#all"), List.of("@db"))));
        }
    }

    private void change(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private void mark(Entity enrolled, boolean own) {
        List<Change> marks = OwnEnds.after(enrolled, own, model.view());
        if (!marks.isEmpty()) {
            change(marks.toArray(Change[]::new));
        }
    }

    private void enroll(String name, boolean own) {
        Authenticator certificate = Samples.certificate("of-" + name, name);
        change(Samples.put(Samples.identity(name)), Samples.put(certificate));
        mark(certificate, own);
    }

    private List<String> lifters() {
        AutoVerification rule = new AutoVerification(model.view());
        List<String> lifters = rule.lifters(DB, PolicyType.DIAL);
        assertThat(rule.isLifted(DB, PolicyType.DIAL)).isEqualTo(!lifters.isEmpty());
        return lifters;
    }

    @Test
    void itIsOnForEveryEncryptedServiceUnlessATagTurnsItOff() {
        assertThat(List.of(DB, tagged(Map.of(AutoVerification.TAG, "auto"))))
                .allMatch(service -> AutoVerification.isOn(model.view(), service));
        assertThat(List.of(
                        tagged(Map.of(Services.EXPOSED_TAG, "db", AutoVerification.TAG, false)),
                        DB.with().encryptionRequired(false).build()))
                .noneMatch(service -> AutoVerification.isOn(model.view(), service));
    }

    @Test
    void onlyAnIdentityAsWhichAnotherProgramMayLogInLiftsIt() {
        enroll("own", true);
        change(
                Samples.put(Samples.identity("invited")),
                Samples.put(Samples.identity("revoked").withDisabled(Samples.THEN, null)),
                Samples.put(Samples.certificate("of-revoked", "revoked")));
        assertThat(lifters()).isEmpty();

        enroll("enrolled", false);
        enroll("both", true);
        change(
                Samples.put(Samples.password("password", "both", "both")),
                Samples.put(Samples.withExternalId(Samples.identity("external"), "sso")),
                Samples.put(Samples.identity("locked")
                        .withDisabled(Samples.THEN, Instant.now().plusSeconds(600))),
                Samples.put(Samples.certificate("of-locked", "locked")));
        assertThat(lifters()).containsExactly("both", "enrolled", "external", "locked");

        change(Samples.put(ExternalJwtSigners.TYPE, Samples.signer("by-id", "by-id")));
        assertThat(lifters()).contains("invited").doesNotContain("own");
    }

    @Test
    void aReportOnManyServicesNamesOnlyTheLiftersThatEachAllows() {
        enroll("own", true);
        enroll("other", false);
        enroll("outside", false);
        Service web = Samples.service("web");
        change(
                Samples.put(web),
                Samples.put(Samples.servicePolicy(
                        "web", PolicyType.DIAL, Semantic.ANY_OF, List.of("@own", "@other"), List.of("@web"))));
        Service wiki = Samples.service("wiki");
        List<String> each = List.of("@own", "@other", "@outside");
        change(
                Samples.put(wiki),
                Samples.put(Samples.servicePolicy("wiki", PolicyType.DIAL, Semantic.ANY_OF, each, List.of("@wiki"))));
        AutoVerification rule = new AutoVerification(model.view());

        assertThat(rule.liftersByPolicy(DB, PolicyType.DIAL)).containsExactly("other", "outside");
        assertThat(rule.liftersByPolicy(web, PolicyType.DIAL)).containsExactly("other");
        assertThat(rule.liftersByPolicy(wiki, PolicyType.DIAL)).containsExactly("other", "outside");
    }

    @Test
    void aMarkEndsWithItsAuthenticatorOrWithTheRoutersNextEnrollment() {
        enroll("alice", true);
        EdgeRouter office = Samples.router("office", true);
        change(Samples.put(office));
        mark(office, true);
        assertThat(lifters()).isEmpty();

        change(Samples.delete(Authenticators.TYPE, "of-alice"));
        change(Samples.put(Samples.certificate("of-alice", "alice")));
        mark(office, false);

        assertThat(lifters()).containsExactly("alice", "office");
    }

    @Test
    void anotherHostDoesNotLiftItForANamedInstance() {
        enroll("db1", true);
        enroll("db2", false);
        AutoVerification rule = new AutoVerification(model.view());

        assertThat(Stream.of("db1", "db2", "shard", "").filter(instance -> !rule.hasUnprovenHost(DB, instance)))
                .containsExactly("db1");
    }

    @Test
    void onlyTheConfigOfItsOwnTypeAlwaysRequiresProof() {
        enroll("foreign", false);
        change(
                Samples.put(
                        ConfigTypes.TYPE,
                        new ConfigType(new ConfigTypeId("other"), Samples.META, "other", "service", null)),
                Samples.put(Samples.config("other", "other", "{}")),
                Samples.put(Samples.config("verified", Verification.CONFIG_TYPE, "{}")));
        Service required = DB.withConfigs(List.of(new ConfigId("other"), new ConfigId("verified")));
        Service plain = tagged(Map.of()).withConfigs(List.of(new ConfigId("other")));
        assertThat(List.of(required, plain))
                .map(service -> VerifiedServices.requires(model.view(), service))
                .containsExactly(true, false);
        assertThat(AutoVerification.isOn(model.view(), required)).isFalse();
    }

    @Test
    void onlyAMarkMakesAnOwnEnd() {
        enroll("own", true);
        enroll("foreign", false);
        EdgeRouter office = Samples.router("office", true);
        change(Samples.put(office), Samples.put(Samples.router("other", true)));
        mark(office, true);

        assertThat(Stream.of("own", "foreign", "office", "other")
                        .filter(id -> AutoVerification.isOwn(model.view(), new IdentityId(id))))
                .containsExactly("own", "office");
    }

    @Test
    void anSsoProviderDoesNotLetAnInvitedIdentityLiftIt() {
        change(
                Samples.put(Samples.identity("invited")),
                Samples.put(SsoProviders.TYPE, SampleProviders.named("company")));
        assertThat(model.view().all(ExternalJwtSigners.TYPE)).hasSize(1);

        assertThat(lifters()).isEmpty();
    }

    @Test
    void anAdministratorsSsoLoginIsNoEndOfAnyService() {
        Person alice = Samples.person("alice", "admins");
        IdentityId login = new IdentityId("login");
        change(
                Samples.put(SsoProviders.TYPE, SampleProviders.named("company").withAdminGroup("admins")),
                Samples.put(People.TYPE, alice),
                Samples.put(ExternalJwtSigners.TYPE, Samples.signer("by-id", "by-id")));

        change(SsoAdministrators.create(alice, login, AuthPolicies.DEFAULT, Samples.THEN)
                .toArray(Change[]::new));

        assertThat(lifters()).isEmpty();
        assertThat(model.view().policies().services(login)).isEmpty();
        assertThat(IncrementalPolicyIndex.of(model.view()).services(login))
                .as("after a restart")
                .isEmpty();
    }

    @Test
    void anAdministratorLiftsItOnlyByACertificateThatAnotherProgramMayUse() {
        change(
                Samples.put(ExternalJwtSigners.TYPE, Samples.signer("by-id", "by-id")),
                Samples.put(Samples.identity("keyless").withAdmin(true)),
                Samples.put(
                        Samples.withExternalId(Samples.identity("root"), "root").withAdmin(true)),
                Samples.put(Samples.password("password", "root", "root")));
        assertThat(lifters()).isEmpty();

        change(Samples.put(Samples.certificate("of-root", "root")));

        assertThat(lifters()).containsExactly("root");
    }

    @Test
    void anAdministratorWhoUsesOpenZitisSdkWithAPasswordLacksAProof() {
        Identity root = Samples.identity("root").withAdmin(true);
        change(
                Samples.put(root.withSdkInfo(Map.of("type", "ziti-sdk-golang"))),
                Samples.put(Samples.password("password", "root", "root")));

        assertThat(lifters()).containsExactly("root");
    }

    @Test
    void aProvidersDeviceLiftsItOnlyWithTheKeyOfAnotherProgram() {
        Person alice = Samples.person("alice");
        change(
                Samples.put(SsoProviders.TYPE, SampleProviders.named("company")),
                Samples.put(People.TYPE, alice),
                Samples.put(ExternalJwtSigners.TYPE, Samples.signer("by-id", "by-id")));
        change(Devices.create(alice, new IdentityId("phone"), "phone", AuthPolicies.DEFAULT, Samples.THEN, Samples.THEN)
                .toArray(Change[]::new));
        assertThat(lifters()).as("no signer's token logs in as it").isEmpty();

        change(Samples.put(Samples.certificate("of-phone", "phone")));

        assertThat(lifters()).singleElement().asString().startsWith("alice-phone-");
        assertThat(new AutoVerification(model.view()).cause(new IdentityId("phone")))
                .contains(AutoVerification.Cause.SELF_ENROLLED);
    }

    @Test
    void aSignerThatCannotLogInAsAnIdentityDoesNotLiftIt() {
        AuthPolicy withoutTokens = Samples.authPolicy("strict", "strict", "by-id");
        change(
                Samples.put(Samples.identity("invited")),
                Samples.put(
                        ExternalJwtSigners.TYPE, Samples.signer("off", "off").withEnabled(false)),
                Samples.put(
                        ExternalJwtSigners.TYPE,
                        Samples.signer("external", "external").withUseExternalId(true)));
        assertThat(lifters()).isEmpty();

        change(
                Samples.put(ExternalJwtSigners.TYPE, Samples.signer("by-id", "by-id")),
                Samples.put(AuthPolicies.TYPE, withoutTokens),
                Samples.put(Samples.identity("strict").withAuthPolicyId(withoutTokens.id())));

        assertThat(lifters()).containsExactly("invited");
    }

    @Test
    void oneReportKeepsDialersAndHostsOfEachServiceApart() {
        enroll("foreign", false);
        Service web = Samples.service("web");
        change(
                Samples.put(web),
                Samples.put(Samples.servicePolicy(
                        "web", PolicyType.DIAL, Semantic.ANY_OF, List.of("#all"), List.of("@web"))));
        AutoVerification rule = new AutoVerification(model.view());

        assertThat(rule.lifters(web, PolicyType.DIAL)).containsExactly("foreign");
        assertThat(rule.lifters(web, PolicyType.BIND)).isEmpty();
        assertThat(rule.lifters(DB, PolicyType.BIND)).containsExactly("foreign");
    }

    @Test
    void anInstanceBelongsToTheHostOfThatNameOrToNobody() {
        change(
                Samples.put(Samples.identity("db1")),
                Samples.put(Samples.identity("db2")),
                Samples.put(Samples.service("web")));
        IdentityId host = new IdentityId("db1");

        assertThat(Stream.of("db1", "db2", "shard")
                        .filter(instance -> Instances.admits(model.view(), DB.id(), instance, host)))
                .containsExactly("db1", "shard");
        assertThat(Instances.owner(model.view(), new ServiceId("web"), "db1"))
                .as("it may not bind")
                .isEmpty();
    }
}
