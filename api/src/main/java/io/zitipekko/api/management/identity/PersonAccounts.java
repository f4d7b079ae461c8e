package io.zitipekko.api.management.identity;

import io.zitipekko.actors.controller.login.account.AccountLinks;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Account;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.holdings.Holdings;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.bodies.PersonBody;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Reason;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Gives people their accounts at the built-in provider. The link is in this answer and nowhere else. */
record PersonAccounts(ManagementContext context, PersonResource people) {
    CompletionStage<ApiResponse> link(RequestContext request) {
        PersonBody.AccountRequest body = request.body(PersonBody.AccountRequest.class);
        ModelView view = context.model().view();
        SsoProvider provider = Accounts.provider(view)
                .orElseThrow(() -> ApiErrors.couldNotValidate(
                        "name",
                        "this network has no built-in provider: run 'sso add team --built-in --admin NAME'",
                        body.name()));
        Person before = named(view, body.name().strip(), request.now());
        Person person = inGroups(view, provider, before, body, request.now());
        Account account = view.get(Accounts.TYPE, person.id()).orElse(null);
        boolean reset = body.reset().orElse(false);
        boolean regroups =
                body.localGroups().isPresent() || body.administrator().isPresent();
        if (reset && view.get(People.TYPE, person.id()).isEmpty()) {
            throw refusal("name", Reason.Code.NOBODY_TO_RESET.with(PlainText.of(person.name())));
        }
        if (before.providerId() == null && !body.force().orElse(false)) {
            PersonNames.checkNotFormer(view, before);
        }
        // A link that has been sent must outlast a change of groups.
        boolean keeps = !reset
                && account != null
                && (regroups || Verdicts.of(person).holds())
                && (account.hasCredentials() || regroups);
        if (keeps && !regroups) {
            throw refusal("name", Reason.Code.ACCOUNT_SET_UP.with(person.name()));
        }
        String token = AccountLinks.newToken();
        Draft draft = new Draft(view);
        if (keeps) {
            draft.add(new Change.Put<>(People.TYPE, person, before));
        } else {
            Accounts.link(view, provider, person, AccountLinks.hash(token), request.now())
                    .forEach(draft::add);
        }
        if (reset) {
            Entities linked = draft.entities();
            Holdings.of(linked, linked.get(People.TYPE, person.id()).stream().toList())
                    .logOut(linked, request.now())
                    .forEach(draft::add);
        }
        return context.writes().put(request.author(), draft.changes()).thenApply(commit -> {
            Reading reading = context.reading(request);
            Person stored = commit.after().get(People.TYPE, person.id()).orElseThrow();
            return ApiResponse.ok(new PersonBody.AccountAnswer(
                            people.body(stored, reading),
                            SsoAdministrators.includes(commit.after(), provider, stored),
                            Optional.of(context.api().settings().accountsUrl() + "/setup?token=" + token)
                                    .filter(_ -> !keeps),
                            commit.after().get(Accounts.TYPE, person.id()).map(Account::linkExpiresAt),
                            account != null && !keeps))
                    .withHeader("Cache-Control", "no-store");
        });
    }

    private static ApiError refusal(String field, Reason reason) {
        return ApiErrors.couldNotValidate(field, reason.text(), null).coded(reason);
    }

    /** A name that could mean another provider's person would give them a namesake. */
    private Person named(ModelView view, String name, Instant now) {
        return People.byName(view, name).orElseGet(() -> {
            if (name.contains(":")) {
                throw ApiErrors.couldNotValidate(
                        "name",
                        "'" + PlainText.of(name)
                                + "' has a colon, which commands and rules read as in person:NAME or group:NAME: write the name without one",
                        name);
            }
            if (PersonNames.fitsAnybody(view, name)) {
                throw ApiErrors.couldNotValidate(
                        "name", "'" + PlainText.of(name) + "' means another person already: choose another name", name);
            }
            return People.create(view, new PersonId(context.ids().next()), name, now)
                    .withName(name);
        });
    }

    private Person inGroups(
            ModelView view, SsoProvider provider, Person before, PersonBody.AccountRequest body, Instant now) {
        String admins = GroupNames.inSettings(view, provider, Objects.requireNonNull(provider.adminGroup()));
        Person person = people.changed(before, body.localGroups(), now);
        Set<String> groups = new HashSet<>(person.localGroups());
        boolean administers =
                Accounts.serves(view, before) && before.localGroups().contains(admins);
        if (groups.contains(admins) && !administers && body.administrator().isEmpty()) {
            throw refusal("administrator", Reason.Code.BECOMES_ADMINISTRATOR.with(admins, person.name()));
        }
        if (body.administrator().orElse(administers)) {
            groups.add(admins);
        } else {
            groups.remove(admins);
        }
        return person.withLocalGroups(groups);
    }
}
