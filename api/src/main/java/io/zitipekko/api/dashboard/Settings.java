package io.zitipekko.api.dashboard;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.actors.model.type.people.Leavers;
import io.zitipekko.actors.model.type.people.LocalGroups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.bodies.BackupsBody;
import io.zitipekko.bodies.LocalRights;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the page Settings shows, which has no secret. */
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
                && !Leavers.isOfOtherDomain(view, person)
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
}
