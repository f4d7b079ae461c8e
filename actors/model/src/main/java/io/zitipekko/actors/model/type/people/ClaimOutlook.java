package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.people.SsoProduct.Proof;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Whether a provider will bring the address that claims a prepared person, judged by its product, its settings and the people whom
 * it has brought so far. With SCIM that address is a {@code userName}, and otherwise a login's verified one. Pure.
 *
 * @param obstacle why it will not; empty if it may
 * @param proven whether it has brought an address before
 * @param lastWithout the latest person who came without one, and so could claim nobody
 */
record ClaimOutlook(
        SsoProvider provider, boolean scim, Optional<String> obstacle, boolean proven, Optional<Person> lastWithout) {

    static ClaimOutlook of(Entities entities, SsoProvider provider) {
        boolean scim = ScimTokens.provisions(entities, provider.id());
        // SCIM's people need not have logged in, and a deactivated person may have been one of them.
        List<Person> came = entities.findAll(People.TYPE, People.BY_PROVIDER, provider.id()).stream()
                .filter(person -> scim
                        ? person.provisioned()
                        : !person.isPrepared()
                                && (person.email() != null || (person.active() && !person.provisioned())))
                .toList();
        boolean proven = came.stream().anyMatch(person -> hasAddress(person, scim));
        Optional<Person> lastWithout = came.stream()
                .filter(person -> !hasAddress(person, scim))
                .max(Comparator.comparing(person -> person.meta().createdAt()));
        boolean disproven = !proven && lastWithout.isPresent();
        Optional<String> obstacle = scim
                ? Optional.of("no userName that SCIM has pushed is an e-mail address")
                        .filter(_ -> disproven)
                : ofLogins(entities, provider, proven, disproven);
        return new ClaimOutlook(provider, scim, obstacle, proven, lastWithout);
    }

    private static boolean hasAddress(Person person, boolean scim) {
        return String.valueOf(scim ? person.userName() : person.email()).contains("@");
    }

    private static Optional<String> ofLogins(
            Entities entities, SsoProvider provider, boolean proven, boolean disproven) {
        if (ClaimTrust.isLimited(provider)) {
            return Optional.of("its users can choose their addresses, so none counts");
        }
        // With a domain, no login succeeds without a verified address.
        if (proven || !provider.domains().isEmpty()) {
            return Optional.empty();
        }
        if (!ClaimTrust.provesAddresses(entities, provider)) {
            return Optional.of(
                    "by default, " + provider.preset().word() + " verifies no address, and no login has had one");
        }
        if (!provider.scopes().isEmpty() && !provider.scopes().contains("email")) {
            return Optional.of("its logins do not ask for the scope 'email'");
        }
        return Optional.of("none of its logins has had a verified address").filter(_ -> disproven);
    }

    /** Google's rule is about the Workspace, which an address need not show. SCIM's name need not be the login's address. */
    boolean admits(String address) {
        return scim
                || provider.preset() == SsoProvider.Preset.GOOGLE
                || provider.admitsDomain(address.substring(address.lastIndexOf('@') + 1));
    }

    /** What claims a person, and what nobody can know yet. */
    String promise() {
        String name = "provider '" + provider.name() + "'";
        SsoProduct product = SsoProduct.of(provider.preset());
        String claim = scim
                ? "the first user whom " + name + " pushes by SCIM with this address as userName claims this person"
                : "the first login at SSO " + name + " with this verified address claims this person";
        boolean sure = scim ? proven : proven || !provider.domains().isEmpty();
        return claim
                + (sure && lastWithout.isEmpty()
                        ? ""
                        : ". It is not known whether the provider will send that: if they join as a second person, 'status' says so")
                + (product.addresses().proof() != Proof.GIVEN
                        ? ". Whoever can set that address at the provider can claim them"
                        : "");
    }
}
