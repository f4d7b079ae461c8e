package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.MemberProblems;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.SdkEvent;
import io.zitipekko.actors.controller.event.access.WebRequest;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.TerminatorEvent;
import io.zitipekko.actors.controller.event.output.Webhook;
import io.zitipekko.actors.controller.fabric.Fabric;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.fabric.circuit.TrialDials;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitAdmission;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitDial;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitFailure;
import io.zitipekko.actors.controller.fabric.circuit.dial.DirectVerdict;
import io.zitipekko.actors.controller.fabric.circuit.dial.TerminatorSelection;
import io.zitipekko.actors.controller.fabric.path.Path;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.identity.IdentityStatus;
import io.zitipekko.actors.controller.identity.LiveIdentities;
import io.zitipekko.actors.controller.login.external.ExternalTokens;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.SshAccess;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.type.ssh.SshService;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.bodies.BackupsBody;
import io.zitipekko.bodies.ConnectionBody;
import io.zitipekko.bodies.GapsBody;
import io.zitipekko.bodies.HealthBody;
import io.zitipekko.bodies.ServicePath;
import io.zitipekko.bodies.WarningBody;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.overload.Overload;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers why a dial fails and what is unhealthy. One for each controller. Changes nothing in the network. Thread-safe. */
public final class Diagnosis {

    private static final Logger LOG = LoggerFactory.getLogger(Diagnosis.class);

    /** Limit on the routers that one question is asked at, or finds paths from. */
    private static final int MAX_ROUTERS = 16;

    private final ControllerSettings settings;
    private final Model model;
    private final ControllerCluster cluster;
    private final FabricDirectory fabric;
    private final TrialDials trials;
    private final LiveIdentities identities;
    private final InstantSource clock;
    private final TrialQuota quota;

    /** One question can search paths from many routers and ask each of them, and every identity may ask. */
    private final TrialQuota questionsOfUsers;

    private final Certificates certificates;
    private final RecentRefusals refusals;
    private final DialResults dials;
    private final WebResults webResults;
    private final ServerHealth servers;
    private final ProviderHealth providers;
    private final MachineGaps machines;
    private final MemberProblems members;

    /** A host that loses its right leaves no other trace, and the fix must name it. */
    private final Map<ServiceId, IdentityId> lastHosts = new ConcurrentHashMap<>();

    private volatile List<String> ownMistakes = List.of();
    private volatile List<Webhook> webhooks = List.of();
    private volatile BooleanSupplier overloaded = () -> false;
    private volatile History history = History.OFF;
    private volatile Supplier<BackupsBody> backups = () -> BackupsBody.OFF;
    private volatile Function<String, Optional<String>> problemOfWebHost = _ -> Optional.empty();
    private volatile Function<String, Optional<String>> otherSettings = _ -> Optional.empty();

    public Diagnosis(
            ControllerSettings settings,
            Model model,
            ControllerCluster cluster,
            Fabric fabric,
            LiveIdentities identities,
            ExternalTokens externalTokens,
            EventBus events,
            Timers timers,
            InstantSource clock) {
        this.settings = settings;
        this.model = model;
        this.cluster = cluster;
        this.fabric = fabric.directory();
        this.trials = fabric.trials();
        this.identities = identities;
        this.clock = clock;
        this.quota = new TrialQuota(clock);
        this.questionsOfUsers = new TrialQuota(clock);
        this.certificates = new Certificates(settings);
        this.refusals = new RecentRefusals(model);
        events.subscribe(refusals::on);
        this.dials = new DialResults(clock);
        this.servers = new ServerHealth(this.fabric, identities, dials, clock);
        this.machines = new MachineGaps(this.fabric, clock);
        this.members = new MemberProblems(
                cluster,
                () -> Health.ownProblem(cluster, model, this.fabric.lease(), history)
                        .or(() -> overloaded.getAsBoolean() ? Optional.of(Health.OVERLOADED) : Optional.empty())
                        .or(() -> backups.get().problem())
                        .or(() -> this.fabric.absence().map(RouterHealth::outside)));
        this.providers = new ProviderHealth(externalTokens::discover, clock);
        this.webResults = new WebResults(model::view, cluster, timers.after(Duration.ofSeconds(1)), clock);
        events.subscribe(WebRequest.class, webResults::on);
        events.subscribe(CircuitEvent.class, dials::on);
        events.subscribe(SdkEvent.class, dials::on);
        events.subscribe(TerminatorEvent.class, dials::on);
        events.subscribe(TerminatorEvent.class, servers::on);
        events.subscribe(TerminatorEvent.class, event -> remember(event.terminator()));
    }

    private void remember(Terminator terminator) {
        ModelView view = model.view();
        IdentityId host = terminator.hostId();
        if (host != null
                && lastHosts.put(terminator.serviceId(), host) == null
                && lastHosts.size() > 2 * view.count(Services.TYPE)) {
            lastHosts
                    .keySet()
                    .removeIf(service -> view.get(Services.TYPE, service).isEmpty());
        }
    }

    /** When a host last accepted a connection, or a web app answered. Empty unless the latest result is a recent success. */
    public Optional<Instant> workedAt(Service service) {
        return WebApps.of(model.view(), service).isPresent()
                ? webResults
                        .of(service)
                        .filter(last -> last.worksNow(clock.instant()))
                        .map(WebResults.Last::at)
                : dials.last(fabric.terminators(service.id()).stream()
                                .map(TerminatorStatus::terminator)
                                .toList())
                        .filter(last -> last.failures() == 0)
                        .map(DialResults.Last::time);
    }

    public MemberProblems members() {
        return members;
    }

    public RecentRefusals refusals() {
        return refusals;
    }

    /** @param problem what is wrong with this controller's public name; must not block */
    public void watchPublicName(Supplier<Optional<String>> problem) {
        certificates.problemOfPublicName = problem;
    }

    /** @param problem what is wrong with this name of a web app; must not block */
    public void watchWebApps(Function<String, Optional<String>> problem) {
        problemOfWebHost = problem;
    }

    private WebSteps web(ModelView view) {
        return new WebSteps(
                view,
                settings.publicName().map(name -> name.gateway().domain()),
                problemOfWebHost,
                webResults::of,
                clock.instant());
    }

    /** @param file the path of the root CA's key, while it is on this machine; must neither block nor fail */
    public void watchRootKey(Supplier<CompletionStage<Optional<String>>> file) {
        machines.rootKey = file;
    }

    /** What the machines have said is as new as the last {@link #checkedHealth}, or some seconds old. */
    public GapsBody gaps() {
        ModelView view = model.view();
        return Gaps.of(view, machines.known(view), clock.instant());
    }

    public void watchOverload(Overload overload) {
        overloaded = overload::isOngoing;
    }

    public void watchHistory(History own) {
        history = own;
    }

    /** @param problem how the settings of the member with this id differ; must not block */
    public void watchSettings(Function<String, Optional<String>> problem) {
        otherSettings = problem;
    }

    public void watchWebhooks(List<Webhook> all) {
        webhooks = List.copyOf(all);
    }

    /**
     * Like {@link #health}, after spare servers were tried, and the hosts and the SSO providers have answered.
     *
     * @param asker whose trials are limited
     */
    public CompletionStage<HealthBody> checkedHealth(IdentityId asker, int limit) {
        CompletionStage<Void> tried = quota.take(asker)
                ? CompletableFuture.completedStage(new SpareServers(model.view(), fabric, trials, dials))
                        .thenCompose(SpareServers::tryAll)
                        .whenComplete((_, _) -> quota.finished())
                : CompletableFuture.completedStage(null);
        return tried.thenComposeAsync(_ -> servers.ask(model.view(), true), Background.THREADS)
                .thenCombine(machines.ask(model.view()), (hosts, _) -> hosts)
                .thenCombineAsync(providers.ask(model.view()), (_, _) -> health(limit), Background.THREADS);
    }

    /** What is down, after the hosts were asked, and the servers whose last dial has failed were tried again. */
    public CompletionStage<Condition> condition() {
        ModelView view = model.view();
        return new SpareServers(view, fabric, trials, dials)
                .retry(new Lookout(view, fabric, servers, dials, clock.instant()).suspects())
                .thenCombine(servers.askNowAndThen(view, false), (tried, _) -> tried)
                .thenApplyAsync(
                        _ -> new Lookout(model.view(), fabric, servers, dials, clock.instant())
                                .condition(
                                        health(Integer.MAX_VALUE, false),
                                        cluster.members().stream()
                                                .map(ClusterMember::id)
                                                .collect(Collectors.toSet())),
                        Background.THREADS);
    }

    /** @param mistakes those of this controller's config file */
    public void noteConfigMistakes(List<String> mistakes) {
        ownMistakes = List.copyOf(mistakes);
    }

    public List<WarningBody> warnings() {
        return Warnings.of(model.view(), fabric, ownMistakes, clock.instant());
    }

    /** The routers that wait for a restart with a new release. */
    public List<HealthBody.Problem> restartsDue() {
        return new RouterHealth(model.view(), fabric).restartsDue();
    }

    /** @param state of this controller's scheduled backups; must not block */
    public void watchBackups(Supplier<BackupsBody> state) {
        backups = state;
    }

    /** Of this controller. Each member tells the others of a failure as its own problem. */
    public BackupsBody backups() {
        return backups.get();
    }

    /** @param limit limit on the problems that each section lists */
    public HealthBody health(int limit) {
        return health(limit, true);
    }

    /** Only the numbers of {@link #health}. No host opens a connection for them, not even to check a certificate. */
    public HealthBody counts() {
        return health(0, false);
    }

    /** Like {@link #counts}, it makes no host open a connection. */
    public Availability availability(Service service) {
        ModelView view = model.view();
        servers.askNowAndThen(view, false);
        Availability ofServers = servers.availability(view, service);
        return ofServers == Availability.ONLINE && web(view).problem(service).isPresent()
                ? Availability.FAILING
                : ofServers;
    }

    private HealthBody health(int limit, boolean mayConnect) {
        ModelView view = model.view();
        servers.askNowAndThen(view, mayConnect);
        providers.askNowAndThen(view);
        return new HealthBody(
                Health.controllers(cluster, members, otherSettings, limit),
                new RouterHealth(view, fabric).section(limit),
                Health.services(view, fabric, servers, web(view), limit),
                certificates.look(view, clock.instant(), limit),
                Health.webhooks(webhooks, limit),
                providers.section(view, limit));
    }

    /** Finds an entity as commands name it: {@code id:ID}, {@code name:NAME}, a name or an id. */
    public static <E extends Entity> Optional<E> find(
            ModelView view, EntityType<E> type, EntityType.Key<E> byName, String named) {
        String id = named.replaceFirst("^id:", "");
        return view.find(type, byName, named)
                .filter(_ -> id.equals(named))
                .or(() -> EntityId.isPossible(id) ? view.get(type, type.idOf().apply(id)) : Optional.empty())
                .or(() -> view.find(type, byName, named.replaceFirst("^name:", "")));
    }

    /** The same question, with the service and the machine that an SSH login means. */
    public Question aimed(Question question) {
        return SshSteps.aimed(new SshAccess(model.view(), clock.instant()), fabric, question);
    }

    /**
     * Walks the way from an identity to a service, up to the first fault. Fails with {@link BoundedWork.Overloaded} if
     * the identity itself asks too often.
     */
    public CompletionStage<Answer> explain(Question question) {
        if (question.ownSession().isEmpty()) {
            return walk(question).thenApply(answer -> withWebStep(question, answer));
        }
        return forUser(question.asker(), () -> walk(question))
                .thenApply(answer -> new Answer(
                        answer.steps().stream().map(Step::redacted).toList(),
                        answer.appData(),
                        List.of(),
                        List.of(),
                        answer.path()));
    }

    /** A browser's device dials only for the gateway, so its dial is not the whole way. */
    private Answer withWebStep(Question question, Answer answer) {
        ModelView view = model.view();
        List<Step> steps = new ArrayList<>(answer.steps());
        service(view, question)
                .filter(_ -> BrowserDevices.isOne(view, question.identity().id()))
                .flatMap(service -> web(view).step(service))
                .ifPresent(last -> add(steps, () -> last));
        return new Answer(steps, answer.appData(), answer.connections(), List.of(), answer.path());
    }

    /**
     * Like {@link #explain(Question)}, for each device of a person, or for one device of a group.
     *
     * @param asking makes the question about one identity
     */
    public CompletionStage<Answer> explain(Selection who, Function<Identity, Question> asking) {
        ModelView view = model.view();
        PeopleSteps people = new PeopleSteps(view, fabric, who, clock.instant());
        Optional<Service> named = service(view, asking.apply(people.standIn()));
        Optional<Step> web = named.filter(service -> WebApps.of(view, service).isPresent())
                .flatMap(service -> web(view).step(service, who, people.standIn()));
        if (!(who instanceof Selection.OfPerson one)
                || !Verdicts.of(one.person()).holds()) {
            return explain(people, people.sample(web.isPresent()), web, asking);
        }
        List<CompletableFuture<DeviceAnswers.One>> each = people.devices(one.person(), web.isPresent()).stream()
                .map(checked -> explain(people, checked.stored(), web.filter(_ -> checked.browser()), asking)
                        .thenApply(answer -> new DeviceAnswers.One(
                                checked.device(),
                                checked.inUse(),
                                fabric.isOnline(checked.device().id()),
                                answer))
                        .toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> DeviceAnswers.together(
                        view,
                        each.stream().map(CompletableFuture::join).toList(),
                        asking.apply(people.standIn()).service()));
    }

    /** @param device empty to check only what the stand-in shows */
    private CompletionStage<Answer> explain(
            PeopleSteps people, Optional<Identity> device, Optional<Step> web, Function<Identity, Question> asking) {
        ModelView view = people.view();
        Question question = asking.apply(device.orElseGet(people::standIn));
        List<Step> steps = new ArrayList<>();
        if (add(steps, () -> people.first(device))) {
            steps.addAll(service(view, question)
                    .map(service -> people.policies(
                            service,
                            lastHost(view, service),
                            question.instance(),
                            question.typed(),
                            device.isPresent()))
                    .orElseGet(() -> List.of(noService(question))));
        }
        if (Step.Result.of(steps) != Step.Result.OK) {
            web.ifPresent(last -> add(steps, () -> last));
            // A host's limits keep it from hosting, whoever asks.
            return service(view, question)
                    .map(service -> new LimitSteps(view, fabric, identities, question, service)
                            .correct(
                                    steps,
                                    new PolicySteps(view, fabric, service, lastHost(view, service), clock.instant()),
                                    Optional.empty()))
                    .orElse(CompletableFuture.completedStage(null))
                    .thenApply(_ -> new Answer(withOtherWays(steps, asking.apply(people.standIn())), Map.of()));
        }
        return walk(question).thenApply(answer -> {
            steps.addAll(answer.steps());
            web.ifPresent(last -> add(steps, () -> last));
            Identity walked = question.identity();
            DeviceVerdict verdict = new DeviceVerdict(walked.name(), DeviceNames.of(view, walked), true, steps);
            return new Answer(steps, answer.appData(), answer.connections(), List.of(verdict), answer.path());
        });
    }

    private static Optional<Service> service(ModelView view, Question question) {
        return find(view, Services.TYPE, Services.BY_NAME, question.service()).filter(known -> !known.fabricOnly());
    }

    private static Step noService(Question question) {
        String text = "service " + Names.quoted(PlainText.of(question.service())) + " does not exist";
        return Step.Kind.DIAL_POLICY
                .failed(text)
                .own(text + ", or no policy lets you dial it")
                .fix("See the services:", Remedy.LIST_SERVICES, "edge list services");
    }

    private Optional<Identity> lastHost(ModelView view, Service service) {
        return Optional.ofNullable(lastHosts.get(service.id())).flatMap(id -> view.get(Identities.TYPE, id));
    }

    private <T> CompletionStage<T> forUser(IdentityId asker, Supplier<CompletionStage<T>> work) {
        if (!questionsOfUsers.take(asker)) {
            return CompletableFuture.failedFuture(new BoundedWork.Overloaded("diagnosis"));
        }
        return CompletableFuture.completedStage(work)
                .thenCompose(Supplier::get)
                .whenComplete((_, _) -> questionsOfUsers.finished());
    }

    private CompletionStage<Answer> walk(Question question) {
        return identities
                .status(question.identity().id())
                .thenCompose(status -> walk(question, status))
                .thenApply(answer -> new Answer(
                        withOtherWays(answer.steps(), question),
                        answer.appData(),
                        answer.connections(),
                        answer.devices(),
                        answer.path()));
    }

    private List<Step> withOtherWays(List<Step> steps, Question question) {
        ModelView view = model.view();
        return service(view, question)
                .filter(_ -> question.ownSession().isEmpty())
                .map(service -> OtherWays.noted(steps, view, question.identity(), service, question.typed()))
                .orElse(steps);
    }

    private CompletionStage<Answer> walk(Question question, IdentityStatus status) {
        ModelView view = model.view();
        Instant now = clock.instant();
        Identity identity = question.identity();
        boolean own = question.ownSession().isPresent();
        List<Step> steps = new ArrayList<>(
                own
                        ? Stream.of(Step.Kind.ENROLLMENT, Step.Kind.LOGIN, Step.Kind.MFA)
                                .map(kind -> kind.ok(""))
                                .toList()
                        : new LoginSteps(view, identity, !status.routers().isEmpty(), now).all());
        Optional<Service> found = service(view, question)
                .filter(known -> !own || view.policies().allows(identity.id(), known.id(), PolicyType.DIAL));
        if (found.isEmpty()) {
            add(
                    steps,
                    () -> service(view, question)
                            .flatMap(refused -> RequestSteps.mayAsk(view, identity, refused, now))
                            .orElseGet(() -> noService(question)));
            return CompletableFuture.completedStage(new Answer(steps, Map.of()));
        }
        Service service = found.get();
        PolicySteps policies = new PolicySteps(view, fabric, service, lastHost(view, service), now);
        if (!add(steps, () -> policies.dial(identity))) {
            return CompletableFuture.completedStage(new Answer(steps, Map.of()));
        }
        // A client uses a router that it is connected to, if that one may be used.
        List<RouterId> usable = policies.usable(identity);
        List<RouterId> connected =
                usable.stream().filter(status.routers()::contains).toList();
        List<RouterId> ingresses = (connected.isEmpty() ? usable : connected)
                .stream().limit(MAX_ROUTERS).toList();
        Map<String, String> appData = DialTarget.of(view, identity, service, Optional.empty(), question.address())
                .appData();
        LimitSteps limits = new LimitSteps(view, fabric, identities, question, service);
        Optional<ApiSessionId> only =
                question.ownSession().map(session -> session.session().id());
        return new Postures(fabric, identities, clock)
                .steps(
                        view,
                        identity,
                        service,
                        only,
                        status.devices(),
                        Stream.concat(connected.stream(), usable.stream()))
                .thenCompose(posture -> {
                    steps.addAll(posture);
                    boolean mayDial = Step.Result.of(steps) == Step.Result.OK;
                    // A user learns about hosts only with a device that passes.
                    boolean goesOn = (mayDial || !own)
                            && add(steps, () -> policies.routers(Step.Kind.ROUTERS, identity))
                            && add(steps, policies::bind)
                            && add(steps, () -> policies.host(identity, question.instance()));
                    return goesOn
                            ? new RouteSteps(view, fabric, trials, quota, dials, question, service)
                                    .from(ingresses, mayDial)
                            : CompletableFuture.completedStage(RouteSteps.Found.NOTHING);
                })
                .thenCompose(last -> {
                    steps.addAll(last.steps());
                    return limits.correct(steps, policies, last.chosen()).thenApply(_ -> last);
                })
                .thenCompose(last -> last.chosen()
                        .map(chosen -> (own
                                        ? CompletableFuture.<List<ConnectionBody>>completedStage(List.of())
                                        : connections(
                                                view, Optional.of(identity.id()), service, chosen, question.api()))
                                .thenCombine(
                                        limits.path(chosen.terminator()),
                                        (all, path) -> new Answer(steps, appData, all, List.of(), path)))
                        .orElse(CompletableFuture.completedStage(new Answer(steps, appData))))
                .thenCompose(answer -> (Step.Result.of(steps) == Step.Result.FAILED
                                ? CompletableFuture.<List<Step>>completedStage(List.of())
                                : new ClientSteps(view, fabric, question, service)
                                        .all(status.routers(), usable, limits.client()))
                        .thenApply(last -> {
                            steps.addAll(last);
                            return new Answer(steps, appData, answer.connections(), List.of(), answer.path());
                        }));
    }

    private CompletionStage<List<ConnectionBody>> connections(
            ModelView view,
            Optional<IdentityId> client,
            Service service,
            TerminatorSelection.Chosen chosen,
            NegotiatedTls api) {
        ServiceProtection.Ends protection = ServiceProtection.ends(view, service, client, chosen.terminator());
        ConnectionBody ends = new ConnectionBody(
                "service",
                client.map(id -> Names.identity(view, id)).orElse("any client"),
                Names.hostName(view, chosen.terminator()),
                protection.text(),
                "its config",
                Optional.of(protection.required()));
        return new Connections(view, fabric, cluster, chosen.path(), true)
                .all(client, Optional.of(chosen.terminator()), api)
                .thenApply(all -> Stream.concat(Stream.of(ends), all.stream()).toList());
    }

    /**
     * The connections of an open circuit beyond its first router, without names. Fails like {@link #explain}.
     *
     * @param api the caller's connection
     * @return empty unless the caller has dialed this circuit
     */
    public Optional<CompletionStage<List<ConnectionBody>>> connections(
            IdentityId caller, CircuitId id, NegotiatedTls api) {
        return fabric.circuit(id)
                .filter(circuit -> caller.value().equals(circuit.tags().get("clientId")))
                .map(circuit -> forUser(
                        caller,
                        () -> new Connections(
                                        model.view(),
                                        fabric,
                                        cluster,
                                        new Path(circuit.nodes(), circuit.links(), 0),
                                        false)
                                .all(
                                        Optional.empty(),
                                        fabric.terminator(circuit.terminatorId())
                                                .map(TerminatorStatus::terminator),
                                        api)));
    }

    /** Takes the next step unless one has failed. Returns whether the way goes on after it. */
    static boolean add(List<Step> steps, Supplier<Step> next) {
        if (Step.Result.of(steps) != Step.Result.FAILED) {
            steps.add(next.get());
        }
        return Step.Result.of(steps) != Step.Result.FAILED;
    }

    /** The path that a dial would take from each of the service's online routers, for the first few by name. */
    public CompletionStage<List<ServicePath>> ways(Service service, String asked, NegotiatedTls api) {
        ModelView view = model.view();
        String instance = SshService.of(view, service)
                .map(ssh -> SshSteps.instance(new SshAccess(view, clock.instant()), fabric, ssh, asked))
                .orElse(asked);
        CircuitDial dial = new CircuitDial(
                service, instance, PeerData.EMPTY, "", "", Optional.empty(), Optional.empty(), Optional.empty());
        List<CompletableFuture<ServicePath>> ways = view.all(EdgeRouters.TYPE).stream()
                .filter(router -> CircuitAdmission.mayUse(router.id(), service, view)
                        && fabric.router(router.id()).isPresent())
                .sorted(Comparator.comparing(EdgeRouter::name))
                .limit(MAX_ROUTERS)
                .map(router -> way(view, service, router, trials.select(router.id(), dial, Set.of()), api)
                        .toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(ways.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> ways.stream().map(CompletableFuture::join).toList());
    }

    private CompletionStage<ServicePath> way(
            ModelView view, Service service, EdgeRouter from, TerminatorSelection.Outcome outcome, NegotiatedTls api) {
        List<ServicePath.Hop> hops = new ArrayList<>(List.of(new ServicePath.Hop(from.name(), null)));
        if (!(outcome instanceof TerminatorSelection.Chosen chosen)) {
            CircuitFailure failure = ((TerminatorSelection.None) outcome).failure();
            String problem = failure.cause() == CircuitFailure.Cause.NO_PATH
                    ? TerminatorSelection.noPath(from.name(), service.name())
                    : failure.text();
            return CompletableFuture.completedStage(new ServicePath(hops, "", problem, List.of(), ""));
        }
        Path path = chosen.path();
        for (int i = 0; i < path.links().size(); i++) {
            Optional<Duration> latency = fabric.link(path.links().get(i)).stream()
                    .flatMap(link -> Stream.of(link.sourceLatency(), link.destLatency()))
                    .filter(measured -> !measured.equals(settings.network().initialLinkLatency()))
                    .max(Comparator.naturalOrder());
            hops.add(new ServicePath.Hop(
                    Names.router(view, path.nodes().get(i + 1)),
                    latency.map(Duration::toNanos).orElse(null)));
        }
        String name = Names.hostName(view, chosen.terminator());
        String direct = ServiceProtection.path(DirectVerdict.refusal(view, service, true, chosen.terminator()));
        return connections(view, Optional.empty(), service, chosen, api)
                .thenApply(all -> new ServicePath(hops, name, "", all, direct));
    }
}
