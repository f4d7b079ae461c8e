package io.zitipekko.actors.model;

import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.web.WebApp;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.UnaryOperator;

/** A model with an SSO provider, and a controller's key and clock, for the tests of browsers' sessions. */
public final class WebWorld {
    public static final Instant START = Instant.parse("2026-11-22T10:00:00Z");
    public static final Proposal.Source SOURCE =
            new Proposal.Source("rest", "portal", "local", "192.0.2.1:1", "POST /");
    private static final KeyPair KEYS = KeyPairs.p256();
    public static final X509Certificate CA = CertificateAuthority.selfSignedRoot(
                    CertificateSubject.commonName("ca"), KEYS, "test", Duration.ofDays(1))
            .certificate();
    private static final SigningKey KEY = SigningKey.of(CA, KEYS.getPrivate());

    public volatile Instant now = START;
    public final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    public final InMemoryModel model = InMemoryModel.create();
    public final SignedTokens tokens = new SignedTokens(() -> KEY, TrustedKeys.only(() -> KEY), clock);

    public WebWorld(SsoProvider provider) {
        change(Samples.put(SsoProviders.TYPE, provider));
    }

    public void change(Change... changes) {
        change(List.of(changes));
    }

    public void change(List<Change> changes) {
        model.propose(new Proposal(changes, Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    /** Changes the only entity of a type. */
    public <E extends Entity> void edit(EntityType<E> type, UnaryOperator<E> edit) {
        E before = model.view().all(type).iterator().next();
        change(Samples.replace(type, before, edit.apply(before)));
    }

    /** The browser device of a new person who has just logged in. */
    public IdentityId browser(String name, String... groups) {
        Person person = Samples.person(name, groups);
        IdentityId device = new IdentityId(name + "-browser");
        change(Samples.put(People.TYPE, person));
        change(BrowserDevices.login(
                model.view(), person, SsoProviders.of(model.view(), person).orElseThrow(), device, now, now));
        return device;
    }

    /** A web app that the group 'staff' may open. Its service, config and policy have its name. */
    public WebApp app(String name, String origins) {
        Service service = Samples.service(name, name, List.of(new ConfigId(name)));
        change(
                Samples.put(Samples.config(
                        name,
                        WebApps.CONFIG_TYPE,
                        "{\"name\": \"" + name + "\", \"target\": \"http://a:80\", \"origins\": [" + origins + "]}")),
                Samples.put(service),
                Samples.put(Samples.servicePolicy(
                        name, PolicyType.DIAL, Semantic.ANY_OF, List.of("#group:staff"), List.of("@" + name))));
        return WebApps.of(model.view(), service).orElseThrow();
    }
}
