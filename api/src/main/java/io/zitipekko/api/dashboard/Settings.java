package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.history.use.NetworkUse;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.ClaimTrust;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.actors.model.type.people.LocalGroups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.management.network.AccessPreview;
import io.zitipekko.bodies.BackupsBody;
import io.zitipekko.bodies.LocalRights;
import io.zitipekko.bodies.PlanBody;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the page Settings shows, which has no secret, and what a change of a provider would do. */
record Settings(ModelView view, Instant now) {
    public record Provider(
            String id,
            String name,
            String issuer,
            List<String> domains,
            List<String> joinGroups,
            @Nullable String adminGroup,
            int people,
            boolean scim) {}

    /**
     * @param id of the person or the identity
     * @param login {@code sso}, {@code password}, {@code other} for one that the dashboard does not offer, or {@code refused}
     *     if it has only a password, which its auth policy does not accept
     * @param local whether a local group alone makes them one
     */
    public record Administrator(String id, String name, String login, boolean readOnly, boolean local) {}

    /**
     * @param remaining the administrators who can still log in to the dashboard and make changes
     * @param localRights a sentence for each person whom a local group alone newly admits or makes an administrator
     */
    public record ProviderPreview(
            List<String> demoted,
            List<String> promoted,
            List<String> remaining,
            List<String> localRights,
            boolean endsOwnLogin,
            PlanBody.Access access,
            PlanBody.Connections connections) {}

    /** @param passwords whether an administrator can log in with a password */
    public record LoginPage(boolean passwords) {}

    /** @param controller whose backups these are. Each member of a cluster makes its own */
    public record Backups(String controller, boolean ofCluster, BackupsBody state) {}

    List<Provider> providers() {
        return view.all(SsoProviders.TYPE).stream()
                .sorted(Comparator.comparing(SsoProvider::name))
                .map(each -> new Provider(
                        each.id().value(),
                        each.name(),
                        each.issuer(),
                        each.domains(),
                        each.joinGroups(),
                        each.hasAccounts() ? each.groupPrefix() + ":" + each.adminGroup() : each.adminGroup(),
                        view.count(People.TYPE, People.BY_PROVIDER, each.id().value()),
                        ScimTokens.provisions(view, each.id())))
                .toList();
    }

    /** Those who can log in now. */
    List<Administrator> administrators() {
        Stream<Administrator> people = view.all(People.TYPE).stream()
                .filter(this::administers)
                .map(person -> new Administrator(
                        person.id().value(), person.name(), "sso", false, administersLocally(person)));
        Stream<Administrator> identities = view.all(Identities.TYPE).stream()
                .filter(each -> each.admin() || each.permissions().contains("admin_readonly"))
                .filter(each -> !SsoAdministrators.isOne(each) && !Verdicts.isDisabled(view, each, now))
                .map(each -> new Administrator(each.id().value(), each.name(), login(each), !each.admin(), false));
        return Stream.concat(people, identities)
                .sorted(Comparator.comparing(Administrator::name))
                .toList();
    }

    /** Whether the person can log in as an administrator now. A local group counts like one of their provider's. */
    boolean administers(Person person) {
        return Verdicts.of(person).holds()
                && SsoProviders.of(view, person)
                        .filter(provider -> SsoAdministrators.includes(view, provider, person)
                                && SsoProviders.mayJoin(view, provider, person))
                        .isPresent()
                && SsoAdministrators.identityOf(view, person.id())
                        .filter(identity -> Verdicts.isDisabled(view, identity, now))
                        .isEmpty();
    }

    private boolean administersLocally(Person person) {
        return LocalGroups.rights(view, person).filter(LocalRights::administers).isPresent();
    }

    private String login(Identity identity) {
        List<Boolean> arePasswords =
                view.findAll(Authenticators.TYPE, Authenticators.BY_IDENTITY, identity.id()).stream()
                        .map(each -> each.credential() instanceof Authenticator.Password)
                        .toList();
        if (!arePasswords.contains(true)) {
            return "other";
        }
        if (view.get(AuthPolicies.TYPE, identity.authPolicyId()).orElseThrow().updbAllowed()
                && !DefaultPassword.isRefused(view, identity, now)) {
            return "password";
        }
        return arePasswords.contains(false) || identity.externalId() != null ? "other" : "refused";
    }

    LoginPage loginPage() {
        return new LoginPage(
                administrators().stream().anyMatch(each -> each.login().equals("password")));
    }

    /** The removal of a provider, or its change to the given {@code domains}, {@code joinGroups}, {@code adminGroup}, {@code trustClaims} and {@code allowsApps}. */
    CompletionStage<ProviderPreview> preview(RequestContext request, AccessPreview access) {
        SsoProvider provider = view.all(SsoProviders.TYPE).stream()
                .filter(each -> request.parameter("provider").equals(Optional.of(each.name())))
                .findFirst()
                .orElseThrow(() -> ApiErrors.notFound("no SSO provider has this name"));
        List<String> joining = request.parameters("joinGroups");
        // An empty list is no parameter, so another one says that the domains are given.
        List<String> domains =
                request.parameter("withDomains").isPresent() ? request.parameters("domains") : provider.domains();
        Optional<Boolean> trust = request.parameter("trustClaims").map("true"::equals);
        SsoProvider changed = provider.withJoinGroups(joining)
                .withDomains(domains.stream()
                        .map(domain -> domain.replaceFirst("^@", ""))
                        .toList())
                .withAnyone(joining.isEmpty() && domains.isEmpty())
                .withTrustClaims(trust.orElse(provider.trustClaims()))
                .withAdminGroup(request.parameter("adminGroup")
                        .filter(group -> !group.isEmpty())
                        .orElse(null))
                .withAppsForbidden(request.parameter("allowsApps").equals(Optional.of("false")));
        Draft draft = new Draft(view);
        draft.add(
                request.parameter("remove").isPresent()
                        ? new Change.Delete(SsoProviders.TYPE, provider.id())
                        : new Change.Put<>(
                                SsoProviders.TYPE, ClaimTrust.changed(changed, provider, trust.isPresent()), provider));
        ModelView next = draft.view();
        List<Administrator> before = administrators();
        List<Administrator> after = new Settings(next, now).administrators();
        String caller = NetworkUse.user(view, request.requireCaller().identityId());

        List<Function<Entities, Optional<Subject>>> people =
                view.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                        .<Function<Entities, Optional<Subject>>>map(person ->
                                state -> state.get(People.TYPE, person.id()).map(found -> Subject.of(state, found)))
                        .toList();
        return access.ofAll(view, next, people, now)
                .thenApply(effects -> new ProviderPreview(
                        names(without(before, after)),
                        names(without(after, before)),
                        names(after.stream()
                                .filter(each -> !each.readOnly()
                                        && Set.of("sso", "password").contains(each.login()))),
                        next.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                                .flatMap(person -> new SideEffects(view, next, now).localRights(person).stream())
                                .limit(Names.MANY)
                                .toList(),
                        after.stream().noneMatch(each -> each.id().equals(caller)),
                        effects.access(),
                        effects.connections()));
    }

    private static Stream<Administrator> without(List<Administrator> all, List<Administrator> others) {
        Set<String> ids = others.stream().map(Administrator::id).collect(Collectors.toSet());
        return all.stream().filter(each -> !ids.contains(each.id()));
    }

    private static List<String> names(Stream<Administrator> administrators) {
        return administrators.map(Administrator::name).toList();
    }
}
