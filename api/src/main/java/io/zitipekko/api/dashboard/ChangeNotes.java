package io.zitipekko.api.dashboard;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Account;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.UnprovenDevices;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PreparedPeople;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.api.management.network.AccessPreview;
import io.zitipekko.transport.ssh.SshNames;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The sentences of a preview about one changed entity, from its two versions. Pure. */
record ChangeNotes(ModelView view, ModelView next, Consumer<String> note, Consumer<String> warn) {

    /** @param changed its later version, unless it is deleted */
    void of(Entity changed) {
        switch (changed) {
            case Person person -> ofPerson(person);
            case Account account -> ofAccount(account);
            case Identity identity -> view.get(Identities.TYPE, identity.id()).ifPresent(this::ofIdentity);
            case Enrollment token -> ofToken(token);
            case Grant grant -> ofGrant(grant);
            default -> {}
        }
    }

    private void ofPerson(Person person) {
        Person was = view.get(People.TYPE, person.id()).orElse(null);
        if (was == null) {
            PreparedPeople.notice(next, person).ifPresent(notice -> warn.accept("Note that " + notice + "."));
        } else if (!was.localGroups().equals(person.localGroups())) {
            note.accept((was.providerId() == null ? "Groups: " : "Local groups: ") + listed(was.localGroups()) + " → "
                    + listed(person.localGroups()));
            if (was.providerId() != null) {
                note.accept("This also ends their session in the portal.");
            }
        }
        if (was != null
                && !person.blocked()
                && !was.blocked()
                && People.loggedOutAt(person).isAfter(People.loggedOutAt(was))) {
            note.accept("They are logged out everywhere.");
        }
    }

    private void ofAccount(Account account) {
        view.get(Accounts.TYPE, account.id())
                .ifPresent(was -> note.accept(
                        was.hasCredentials()
                                ? "Their password and their authenticator app stop working."
                                : "Their earlier link stops working."));
        note.accept("They get a link, with which they set a password and an authenticator app.");
    }

    private void ofIdentity(Identity was) {
        Identity is = next.get(Identities.TYPE, was.id()).orElse(null);
        if (is == null || !is.name().equals(was.name()) || !is.roleAttributes().equals(was.roleAttributes())) {
            AccessPreview.fileWarning(was, "'" + was.name() + "'").ifPresent(warn);
        }
        if (is == null) {
            return;
        }
        if (!is.roleAttributes().equals(was.roleAttributes())
                && Devices.owner(view, was.id()).isEmpty()) {
            note.accept("Roles: " + listed(was.roleAttributes()) + " → " + listed(is.roleAttributes()));
        }
        if (!is.name().equals(was.name()) && view.get(SshHosts.TYPE, was.id()).isPresent()) {
            warn.accept("People then log in at " + SshNames.ofMachine(is.name()) + ", and no longer at "
                    + SshNames.ofMachine(was.name()) + ".");
        }
        if (is.disabledAt() != null && is.type().equals(Identities.TYPE_ROUTER)) {
            warn.accept("This disables only the router's tunneler. The router goes on carrying traffic.");
        }
    }

    private void ofToken(Enrollment token) {
        IdentityId id = token.identityId();
        if (id == null || next.get(Enrollments.TYPE, token.id()).isEmpty()) {
            return;
        }
        if (view.get(Identities.TYPE, id).isEmpty()) {
            Devices.owner(next, id)
                    .flatMap(owner -> view.get(People.TYPE, owner.id()))
                    .ifPresent(owner -> warn.accept("'" + owner.name() + "' exists, and gets a further device."));
        }
        view.get(Identities.TYPE, id)
                .ifPresent(invited -> warn.accept("This machine is invited already, with "
                        + (invited.roleAttributes().isEmpty()
                                ? "no roles"
                                : "the roles " + listed(invited.roleAttributes()))
                        + ". Its earlier tokens will stop working."));
    }

    private void ofGrant(Grant grant) {
        if (next.get(Grants.TYPE, grant.id()).isPresent()) {
            view.get(Services.TYPE, grant.serviceId())
                    .flatMap(service -> new UnprovenDevices(view).warning(grant.holder(), service))
                    .ifPresent(warn);
        }
    }

    private static String listed(Set<String> names) {
        return names.isEmpty() ? "none" : String.join(", ", new TreeSet<>(names));
    }
}
