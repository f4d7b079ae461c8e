package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.PersonRoles;
import io.zitipekko.actors.model.type.people.EmptyGroups;
import io.zitipekko.actors.model.type.people.FreshLogins;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.LocalGroups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PreparedPeople;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SkippedPushes;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.bodies.GapsBody.Gap;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the network and a provider no longer agree about people and groups. */
final class PeopleGaps {

    private static final int MAX_COUNT = 5;

    private PeopleGaps() {}

    static Stream<Gap> of(ModelView view, Instant now) {
        return Stream.of(
                        unlinked(view).stream(),
                        local(view).stream(),
                        gaps(
                                Gaps.Kind.UNCLAIMED,
                                view.all(SsoProviders.TYPE).stream()
                                        .flatMap(provider -> PreparedPeople.unclaimed(view, provider))),
                        waiting(view).stream(),
                        gaps(Gaps.Kind.RESET, withoutApp(view)),
                        gaps(Gaps.Kind.EMPTY, EmptyGroups.all(view).stream()),
                        gaps(Gaps.Kind.TWINS, TwinGaps.of(view)),
                        gaps(Gaps.Kind.SKIPPED, skipped(view, now)),
                        gaps(Gaps.Kind.GROUPS, Stream.concat(settings(view), policies(view))))
                .flatMap(each -> each);
    }

    private static Optional<Gap> local(ModelView view) {
        return LocalGroups.decisions(view, view.all(People.TYPE))
                .map(what -> Gaps.Kind.LOCAL.gap("groups alone decide " + what
                        + ", so the provider's groups cannot end that: add them to the group at the provider, or remove"
                        + " the local one with 'update person NAME --group OTHERS'. 'list people --all' shows them"));
    }

    private static Optional<Gap> waiting(ModelView view) {
        return FreshLogins.waiting(view, MAX_COUNT).map(text -> Gaps.Kind.APPROVAL.gap("is needed for " + text));
    }

    private static Stream<String> withoutApp(ModelView view) {
        return view.all(People.TYPE).stream()
                .filter(person -> Verdicts.of(person).holds() && TotpApps.needsReset(view, person))
                .map(person -> "'" + PlainText.of(person.name())
                        + "' has TOTP apps only of revoked devices, and cannot set up a new one: "
                        + TotpApps.resetAdvice(person));
    }

    private static Optional<Gap> unlinked(ModelView view) {
        String people = Names.some(view.all(ScimTokens.TYPE).stream()
                .flatMap(token -> ScimTokens.unlinked(view, token.id()).stream())
                .map(Person::name));
        return people.isEmpty()
                ? Optional.empty()
                : Optional.of(Gaps.Kind.SCIM.gap(
                        "would not deactivate these unlinked people: " + people + ". See 'sso scim'"));
    }

    private static Stream<String> skipped(ModelView view, Instant now) {
        return view.all(ScimTokens.TYPE).stream()
                .flatMap(token -> SkippedPushes.of(view, token.id(), now).stream())
                .map(push -> "part of SCIM's push for " + PlainText.of(push.resource()) + ": " + push.reason());
    }

    private static Stream<String> policies(ModelView view) {
        return PersonRoles.groups(view)
                .distinct()
                .flatMap(use -> GroupNames.lost(view, use.key()).stream()
                        .map(reason -> PlainText.of(use.rule()) + " has lost 'group:" + use.key() + "': " + reason));
    }

    private static Stream<String> settings(ModelView view) {
        return view.all(SsoProviders.TYPE).stream()
                .flatMap(provider -> Stream.concat(
                        Stream.ofNullable(provider.adminGroup())
                                .flatMap(group -> GroupNames.renamed(view, provider, group).stream())
                                .map(name -> "nobody at '" + provider.name() + "' is an administrator, because their"
                                        + " group is now named '" + PlainText.of(name) + "': use 'sso update "
                                        + provider.name() + " --admin-group NAME'"),
                        SsoProviders.namedGroups(provider).distinct().flatMap(group -> lost(view, provider, group))));
    }

    private static Stream<String> lost(ModelView view, SsoProvider provider, String group) {
        return GroupNames.lost(view, GroupNames.inSettings(view, provider, group)).stream()
                .map(reason -> "provider '" + provider.name() + "' has lost the group '" + PlainText.of(group) + "': "
                        + reason);
    }

    private static Stream<Gap> gaps(Gaps.Kind kind, Stream<String> texts) {
        List<String> all = texts.toList();
        return all.isEmpty()
                ? Stream.of()
                : Stream.of(kind.gap(String.join("; ", all.subList(0, Math.min(MAX_COUNT, all.size())))
                        + (all.size() > MAX_COUNT ? "; and " + (all.size() - MAX_COUNT) + " more" : "")));
    }
}
