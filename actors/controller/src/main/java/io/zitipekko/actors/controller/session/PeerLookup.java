package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.Instances;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.policy.verdict.Origin;
import io.zitipekko.actors.model.policy.verdict.TokenOrigin;
import io.zitipekko.actors.model.policy.verdict.Use;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.trust.VouchingModes;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.trust.PeerIdentity;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.identity.trust.ProvedPaths;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.verified.PeerQuery;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells one end of a verified connection whose certificate the other has proved (protocol/02 section 15.8). Thread-safe.
 */
public final class PeerLookup {
    /** Session certificates of access tokens are not stored, and a revocation is kept for little more than a day. */
    private static final Duration SESSION_CERTIFICATE_AGE = Duration.ofDays(1);

    /** A client's certificate begins a minute before it is issued, and its authenticator is stored a moment later. */
    private static final Duration MAX_BACKDATING = Duration.ofMinutes(2);

    private static final Pattern SESSION_NAME =
            Pattern.compile("/identity/([^/]+)/apiSession/([^/]+)/apiSessionCertificate/([^/]+)"
                    + Verification.SESSION_CERTIFICATE_MARK);

    private final Model model;
    private final CertificateLogin logins;
    private final ProvedPaths issued;
    private final Vouchers vouchers;
    private final BoundedWork work;
    private final Supplier<CompletionStage<Boolean>> catchUp;
    private final BooleanSupplier formerMember;
    private final InstantSource clock;

    /**
     * @param catchUp completes with true when this controller has all committed changes, and with false without a quorum
     * @param formerMember whether a controller of 0.7.0 is running
     */
    public PeerLookup(
            Model model,
            NetworkCa authority,
            Vouchers vouchers,
            BoundedWork work,
            Supplier<CompletionStage<Boolean>> catchUp,
            BooleanSupplier formerMember,
            InstantSource clock) {
        this.formerMember = formerMember;
        this.model = model;
        this.logins = new CertificateLogin(authority);
        this.issued = new ProvedPaths(authority.rootsAndIntermediates());
        this.vouchers = vouchers;
        this.work = work;
        this.catchUp = catchUp;
        this.clock = clock;
    }

    public Vouchers vouchers() {
        return vouchers;
    }

    /** Whether the identity may be the other end of this peer. Nobody else gets an answer. */
    public boolean mayAsk(IdentityId asker, PeerQuery query) {
        return allows(model.view(), asker, query.serviceId(), !query.hosts());
    }

    /**
     * Empty, whatever the reason, unless the certificate is of an identity that may use the service as the query says, or the
     * query has none and the peer needs no proof. Only
     * an up-to-date controller says no, because the peer may have enrolled or renewed at another one. Any other fails.
     */
    public CompletionStage<Optional<VerifiedPeer>> find(IdentityId asker, PeerQuery query) {
        return upToDate(() -> known(asker, query));
    }

    /** Whether the identity may learn who dials this service. */
    public boolean mayHost(IdentityId asker, String serviceId) {
        return allows(model.view(), asker, serviceId, true);
    }

    /** Those of these identities that may dial the service. As with {@link #find}, only an up-to-date controller leaves one out. */
    public CompletionStage<List<Identity>> dialers(String serviceId, List<String> identityIds) {
        Supplier<List<Identity>> lookup = () -> {
            ModelView view = model.view();
            return identityIds.stream()
                    .filter(EntityId::isPossible)
                    .flatMap(id -> view.get(Identities.TYPE, new IdentityId(id)).stream())
                    .filter(identity -> allows(view, identity.id(), serviceId, false))
                    .toList();
        };
        return upToDate(() -> work.run(() -> Optional.of(lookup.get()).filter(all -> all.size() == identityIds.size())))
                .thenCompose(all -> all.map(CompletableFuture::completedStage).orElseGet(() -> work.run(lookup::get)));
    }

    /** The lookup's result. If that is empty, it is repeated once this controller has all committed changes, or else fails. */
    public <T> CompletionStage<Optional<T>> upToDate(Supplier<CompletionStage<Optional<T>>> lookup) {
        return lookup.get()
                .thenCompose(peer -> peer.isPresent()
                        ? CompletableFuture.completedStage(peer)
                        : catchUp.get()
                                .thenCompose(current -> current
                                        ? lookup.get()
                                        : CompletableFuture.failedStage(new ModelException(
                                                ModelException.Kind.NO_LEADER,
                                                "this controller does not know the peer, but may be out of date"))));
    }

    private CompletionStage<Optional<VerifiedPeer>> known(IdentityId asker, PeerQuery query) {
        return work.run(() -> {
            ModelView view = model.view();
            if (query.chain().isEmpty()) {
                return needsNoProof(asker, query, view) ? Optional.of(PeerQuery.ANYONE) : Optional.empty();
            }
            Instant now = clock.instant();
            return owner(new PresentedCertificates(query.chain()), view, now)
                    .or(() -> renewed(query, view, now))
                    .filter(identity -> allows(view, identity.id(), query.serviceId(), query.hosts()))
                    .filter(identity ->
                            Instances.admits(view, new ServiceId(query.serviceId()), query.instance(), identity.id()))
                    .map(identity -> new VerifiedPeer(identity.id().value(), identity.name()));
        });
    }

    private boolean needsNoProof(IdentityId asker, PeerQuery query, ModelView view) {
        Service service =
                view.get(Services.TYPE, new ServiceId(query.serviceId())).orElse(null);
        if (vouchers.isGenuine(query.voucher(), asker)) {
            return true;
        }
        if (service == null || !AutoVerification.isOn(view, service)) {
            return service != null && !VerifiedServices.requires(view, service);
        }
        if (!query.hosts()) {
            return formerMember.getAsBoolean() && formerMemberOmitsVouchers(view, service, asker);
        }
        return mayHaveCarried(query.router(), asker, service, view)
                && new AutoVerification(view).hasUnprovenHost(service, query.instance());
    }

    /**
     * Whether a controller of 0.7.0 routes dials without proof to this host, and gives them no voucher. It tells a host that asks it to
     * take them. So a refusal here would only cut those clients off during a rolling upgrade.
     */
    private static boolean formerMemberOmitsVouchers(ModelView view, Service service, IdentityId host) {
        Map<String, Object> tags = service.meta().tags();
        boolean vouches = view.count(VouchingModes.TYPE) > 0
                && (tags.containsKey(Services.EXPOSED_TAG) || tags.containsKey(AutoVerification.TAG))
                && AutoVerification.isOwn(view, host);
        AutoVerification rule = new AutoVerification(view);
        return !vouches
                && view.policies().identities(service.id(), PolicyType.DIAL).stream()
                        .anyMatch(rule::lacksProof);
    }

    /** Any other router may have answered the dial itself. A router's own tunneler names none, and nor does an SDK of 0.7.0. */
    private static boolean mayHaveCarried(String router, IdentityId dialer, Service service, ModelView view) {
        return router.isEmpty()
                || view.find(EdgeRouters.TYPE, EdgeRouters.BY_NAME, router)
                        .filter(first -> Vouching.mayCarry(view, dialer, service.id(), PolicyType.DIAL, first.id()))
                        .isPresent();
    }

    private boolean allows(ModelView view, IdentityId identity, String service, boolean hosts) {
        PolicyType type = hosts ? PolicyType.BIND : PolicyType.DIAL;
        return EntityId.isPossible(service)
                && Verdicts.of(
                                view,
                                new Origin.NextLogin(identity),
                                Use.of(new ServiceId(service), type),
                                clock.instant())
                        .holds();
    }

    /**
     * The identity of a resuming connection, unless it has enrolled again since it got this certificate, as after a theft. A renewal
     * keeps the authenticator. A retired CA ends the connection too.
     */
    private Optional<Identity> renewed(PeerQuery query, ModelView view, Instant now) {
        if (!EntityId.isPossible(query.identity())) {
            return Optional.empty();
        }
        X509Certificate leaf;
        try {
            leaf = issued.verifyIgnoringLeafDates(new PresentedCertificates(query.chain()), now)
                    .leaf();
        } catch (UntrustedPeerException _) {
            return Optional.empty();
        }
        IdentityId id = new IdentityId(query.identity());
        Instant issuedBy = leaf.getNotBefore().toInstant().plus(MAX_BACKDATING);
        List<Authenticator> all = view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, id);
        return view.get(Identities.TYPE, id)
                .filter(identity -> identity.type().equals(Identities.TYPE_ROUTER)
                        || all.stream().anyMatch(each -> each.meta().createdAt().isBefore(issuedBy)));
    }

    private Optional<Identity> owner(PresentedCertificates presented, ModelView view, Instant now) {
        if (logins.check(presented, view, now) instanceof LoginCheck.Passed passed) {
            return Optional.of(passed.identity());
        }
        PeerIdentity peer;
        try {
            peer = issued.verifyIgnoringLeafDates(presented, now);
        } catch (UntrustedPeerException foreign) {
            return Optional.empty();
        }
        return now.isAfter(peer.leaf().getNotAfter().toInstant())
                ? Optional.empty()
                : ofRouter(peer, view).or(() -> ofSession(peer, view, now));
    }

    private static Optional<Identity> ofRouter(PeerIdentity peer, ModelView view) {
        return view.find(
                        EdgeRouters.TYPE,
                        EdgeRouters.BY_FINGERPRINT,
                        peer.fingerprint().hex())
                .filter(router -> router.active() && router.tunnelerEnabled())
                .flatMap(router ->
                        view.get(Identities.TYPE, new IdentityId(router.id().value())))
                .filter(identity -> identity.type().equals(Identities.TYPE_ROUTER));
    }

    /** The identity of an OIDC login with a password or an external JWT, as long as its session stands. */
    private static Optional<Identity> ofSession(PeerIdentity peer, ModelView view, Instant now) {
        Matcher name = SESSION_NAME.matcher(peer.spiffeId().map(SpiffeId::path).orElse(""));
        if (!name.matches() || !EntityId.isPossible(name.group(1)) || !EntityId.isPossible(name.group(2))) {
            return Optional.empty();
        }
        IdentityId identity = new IdentityId(name.group(1));
        ApiSessionId session = new ApiSessionId(name.group(2));
        boolean stands = TimeOrderedIds.madeAt(name.group(3))
                .filter(made -> now.isBefore(made.plus(SESSION_CERTIFICATE_AGE)))
                .filter(made -> Verdicts.of(view, new TokenOrigin(List.of(), session, identity, List.of(), made), now)
                        .holds())
                .isPresent();
        return stands ? view.get(Identities.TYPE, identity) : Optional.empty();
    }
}
