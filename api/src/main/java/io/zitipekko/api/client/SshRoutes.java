package io.zitipekko.api.client;

import io.zitipekko.actors.controller.diagnosis.Postures;
import io.zitipekko.actors.controller.event.access.SshVerdict;
import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.SshHost;
import io.zitipekko.actors.model.entity.SshKey;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.GrantedAccess;
import io.zitipekko.actors.model.policy.SshAccess;
import io.zitipekko.actors.model.policy.SshAccess.Offer;
import io.zitipekko.actors.model.policy.verdict.CommandOrigin;
import io.zitipekko.actors.model.policy.verdict.Origin;
import io.zitipekko.actors.model.policy.verdict.Use;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.ssh.RunningCommands;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.bodies.SshCommandsBody;
import io.zitipekko.bodies.SshLoginBody;
import io.zitipekko.bodies.SshMachines;
import io.zitipekko.bodies.SshOffer;
import io.zitipekko.bodies.SshVerdictBody;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.ssh.SshPublicKey;
import io.zitipekko.transport.tcp.KeptConnections;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What {@code up} needs for SSH, as a client and as a host. These are our own operations. */
final class SshRoutes {
    private static final int MAX_USER_LENGTH = 128;

    /** If all clients poll, they ask about this often in a second, unless that would make them wait past the longest pause. */
    private static final int LISTS_PER_SECOND = 50;
    /** The same for clients that keep no connection. A handshake costs many times what a list does. */
    private static final int HANDSHAKES_PER_SECOND = 5;
    /** So many machines or services cost as much as the request itself. */
    private static final int ROWS_PER_LIST = 50;

    private static final int MIN_PAUSE_SECONDS = 10;
    private static final int PAUSE_WITHOUT_SSH_SECONDS = 60;
    private static final int MAX_PAUSE_SECONDS = 300;
    private static final int MAX_OTHER_USERS = 10;

    private final ClientContext context;
    private final CertificateLogin certificates;
    private final Postures postures;

    SshRoutes(ClientContext context) {
        this.context = context;
        this.postures = new Postures(
                context.fabric(), context.sessions().identities(), context.api().clock());
        this.certificates = new CertificateLogin(context.authority());
    }

    void addTo(ApiRoutes.Builder routes) {
        routes.get("ssh", Access.AUTHENTICATED, ApiHandler.direct(this::list));
        routes.post("ssh/host", Access.AUTHENTICATED, this::report);
        routes.post("ssh/commands", Access.AUTHENTICATED, this::reportCommands);
        routes.post("services/{id}/ssh-login", Access.AUTHENTICATED, this::login);
        routes.post("services/{id}/ssh-verdict", Access.AUTHENTICATED, ApiHandler.direct(this::verdict));
    }

    private ApiResponse list(RequestContext request) {
        Identity identity = context.session(request).identity();
        // First, so that the list is at least as new as the digest.
        Optional<String> digest = context.fabric().sshDigest();
        ModelView view = context.view();
        SshAccess access = new SshAccess(view, request.now());
        List<SshMachines.Machine> machines = access.offers(identity).stream()
                .flatMap(offer -> access.machines(offer.ssh()).stream()
                        .map(machine -> new SshMachines.Machine(
                                body(offer, machine.address()),
                                machine.names(),
                                machine.keys().stream()
                                        .map(SshPublicKey::toString)
                                        .toList())))
                .toList();
        Optional<SshMachines.Host> host =
                view.get(SshHosts.TYPE, identity.id()).map(own -> new SshMachines.Host(own.key(), own.users()));
        int services = view.count(Configs.TYPE, Configs.BY_TYPE, SshNames.CONFIG_TYPE);
        long fair = (long) view.count(Identities.TYPE)
                * (1 + (services + machines.size()) / ROWS_PER_LIST)
                / LISTS_PER_SECOND;
        if (request.header(KeptConnections.HEADER).isEmpty()) {
            fair = Math.max(fair, view.count(Identities.TYPE) / HANDSHAKES_PER_SECOND);
        }
        long least = services == 0 ? PAUSE_WITHOUT_SSH_SECONDS : MIN_PAUSE_SECONDS;
        return ApiResponse.ok(new SshMachines(
                machines,
                host,
                Math.min(MAX_PAUSE_SECONDS, Math.max(least, fair)),
                digest.map(known -> new SshMachines.Version(known, view.index()))));
    }

    private static SshOffer body(Offer offer, String address) {
        return new SshOffer(offer.ssh().service().name(), offer.ssh().user(), offer.ask(), address);
    }

    /** Routers see the tokens of sessions. So the host must also present its certificate, or a router could plant a host key. */
    private Identity provedHost(RequestContext request) {
        Identity identity = context.session(request).identity();
        if (!(certificates.check(request.peer().certificates(), context.view(), request.now())
                        instanceof LoginCheck.Passed passed)
                || !passed.identity().id().equals(identity.id())) {
            throw ApiError.of(
                    "CERTIFICATE_REQUIRED",
                    403,
                    "Only a connection with the identity's certificate can report as an SSH host");
        }
        return identity;
    }

    /** The answer tells whether it is stored. It cannot be before the host key is. */
    private CompletionStage<ApiResponse> reportCommands(RequestContext request) {
        Identity host = provedHost(request);
        ModelView view = context.view();
        if (view.get(SshHosts.TYPE, host.id()).isEmpty()) {
            return CompletableFuture.completedStage(ApiResponse.ok(new SshCommandsBody.Stored(false)));
        }
        ApiResponse stored = ApiResponse.ok(new SshCommandsBody.Stored(true));
        // After a conflict the host repeats its report.
        return RunningCommands.report(
                        view, host.id(), request.body(SshCommandsBody.class).identityIds(), request.now())
                .map(change -> context.api()
                        .model()
                        .propose(new Proposal(List.of(change), Proposal.Author.CONTROLLER))
                        .thenApply(_ -> stored))
                .orElseGet(() -> CompletableFuture.completedStage(stored));
    }

    private CompletionStage<ApiResponse> report(RequestContext request) {
        Identity identity = provedHost(request);
        SshMachines.HostReport body = request.body(SshMachines.HostReport.class);
        List<String> users = body.users().orElse(List.of());
        String key = body.key().orElse("");
        Proposal.Author author =
                new Proposal.Author("identity", identity.id().value(), identity.name(), request.source());
        SshHost before = context.view().get(SshHosts.TYPE, identity.id()).orElse(null);
        if (before == null
                ? users.isEmpty()
                : before.key().equals(key) && before.users().equals(users)) {
            return CompletableFuture.completedStage(ApiResponse.empty());
        }
        Entity.Meta meta = before == null
                ? Entity.Meta.created(request.now(), Map.of())
                : before.meta().touched(request.now());
        Change change = users.isEmpty()
                ? new Change.Delete(SshHosts.TYPE, identity.id())
                : new Change.Put<>(SshHosts.TYPE, new SshHost(identity.id(), meta, key, users), before);
        return context.api()
                .model()
                .propose(new Proposal(List.of(change), author))
                .thenApply(_ -> ApiResponse.empty());
    }

    /** It is the host's word, so it counts only for a service that this host may bind. */
    private ApiResponse verdict(RequestContext request) {
        Identity host = provedHost(request);
        ModelView view = context.view();
        SshService ssh = view.get(Services.TYPE, request.id("id", ServiceId::new))
                .filter(service -> view.policies().allows(host.id(), service.id(), PolicyType.BIND))
                .flatMap(service -> SshService.of(view, service))
                .orElseThrow(ApiErrors::notFound);
        SshVerdictBody body = request.body(SshVerdictBody.class);
        if (!EntityId.isPossible(body.identityId())) {
            throw ApiErrors.required("identityId");
        }
        String key = body.key().orElse("");
        if (!key.matches("(SHA256:[A-Za-z0-9+/]{43})?")) {
            throw ApiErrors.couldNotValidate("key", "expected a SHA-256 fingerprint, as OpenSSH prints it", null);
        }
        context.api()
                .events()
                .publish(new SshVerdict(
                        request.now(),
                        host.id(),
                        ssh.service().id(),
                        new IdentityId(body.identityId()),
                        body.user()
                                .filter(_ -> !body.accepted())
                                .map(SshRoutes::shown)
                                .orElse(ssh.user()),
                        body.accepted(),
                        key));
        return ApiResponse.empty();
    }

    /** A client may ask for any text as its user. */
    private static String shown(String user) {
        return SshNames.isUser(user)
                ? user
                : "'" + PlainText.of(user.length() > MAX_USER_LENGTH ? user.substring(0, MAX_USER_LENGTH) + "…" : user)
                        + "'";
    }

    /** A host stops commands after a no, so only an up-to-date controller gives one. The answer is the same for every reason. */
    private CompletionStage<ApiResponse> login(RequestContext request) {
        Identity host = context.session(request).identity();
        ServiceId service = request.id("id", ServiceId::new);
        SshLoginBody.Request body = request.body(SshLoginBody.Request.class);
        String client = body.identityId();
        if (!EntityId.isPossible(client)) {
            throw ApiErrors.required("identityId");
        }
        return context.sessions()
                .peers()
                .upToDate(() -> allowed(host, service, new IdentityId(client), body.origin()))
                .thenApply(login -> ApiResponse.ok(login.orElse(SshLoginBody.REFUSED)));
    }

    private CompletionStage<Optional<SshLoginBody>> allowed(
            Identity host, ServiceId service, IdentityId client, Optional<String> running) {
        ModelView view = context.view();
        Instant now = context.api().clock().instant();
        Identity device = view.get(Identities.TYPE, client).orElse(null);
        SshService ssh = view.get(Services.TYPE, service)
                .flatMap(known -> SshService.of(view, known))
                .orElse(null);
        if (device == null || ssh == null) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        CommandOrigin origin = running.map(text -> CommandOrigin.read(client, text)
                        .orElseThrow(
                                () -> ApiErrors.couldNotValidate("origin", "expected that of an earlier answer", null)))
                .orElseGet(() -> CommandOrigin.of(view, device, now));
        Verdict verdict = Verdicts.of(view, origin, Use.of(service, PolicyType.DIAL), now)
                .and(Verdicts.of(view, new Origin.NextLogin(host.id()), Use.of(service, PolicyType.BIND), now));
        if (!verdict.holds()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        // A router has just checked the posture of a new login. A command may have no connection left.
        CompletionStage<Boolean> fails = running.isPresent()
                ? postures.fails(view, device, ssh.service())
                : CompletableFuture.completedStage(false);
        Instant end = GrantedAccess.end(view, client, service)
                .filter(verdict.deadline()::isAfter)
                .orElse(verdict.deadline());
        return fails.thenApply(failed -> failed
                ? Optional.empty()
                : Optional.of(answer(new SshAccess(view, now), host, device, ssh, origin, end)));
    }

    private static SshLoginBody answer(
            SshAccess access, Identity host, Identity device, SshService ssh, CommandOrigin origin, Instant end) {
        ModelView view = access.view();
        Optional<Person> person = Devices.owner(view, device.id());
        List<String> keys = person.stream()
                .flatMap(owner -> SshKeys.of(view, owner.id()).stream())
                .map(SshKey::key)
                .toList();
        List<SshOffer> others = access.offers(device).stream()
                .filter(offer -> !offer.ssh().user().equals(ssh.user())
                        && view.policies()
                                .allows(host.id(), offer.ssh().service().id(), PolicyType.BIND))
                .limit(MAX_OTHER_USERS)
                .map(offer -> body(offer, SshAccess.address(offer.ssh(), host)))
                .toList();
        return new SshLoginBody(
                true,
                Optional.of(origin.text()),
                Optional.of(ssh.user()),
                Optional.of(person.map(Person::name).orElse(device.name())),
                Optional.of(person.map(owner -> DeviceNames.host(view, device, owner))
                        .orElse(device.name())),
                Optional.of(keys),
                Optional.of(others),
                end.equals(Instant.MAX)
                        ? Optional.empty()
                        : Optional.of(Duration.between(access.now(), end).toMillis()));
    }
}
