package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.holdings.LikelyTwins;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Twins;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code status} says about likely twins. Those who may have outlived an offboarding come first. */
final class TwinGaps {
    private TwinGaps() {}

    static Stream<String> of(ModelView view) {
        List<Twins.Pair> pairs = LikelyTwins.pairs(view);
        return Stream.of(
                        pairs.stream().flatMap(pair -> halfOut(view, pair).stream()),
                        machines(view),
                        pairs.stream()
                                .filter(pair -> isIn(pair.invited()) && isIn(pair.known()))
                                .flatMap(pair -> bothIn(view, pair).stream()))
                .flatMap(each -> each);
    }

    private static Optional<String> halfOut(ModelView view, Twins.Pair pair) {
        Person invited = pair.invited();
        Person known = pair.known();
        if (isIn(invited) == isIn(known)) {
            return Optional.empty();
        }
        Person in = isIn(invited) ? invited : known;
        Person out = isIn(invited) ? known : invited;
        return Twins.isOwned(view, invited, known) || (isIn(invited) && isNamesake(view, pair))
                ? Optional.of(outlived(view, shown(view, in), out, "person:" + in.id()))
                : Optional.empty();
    }

    /** Most identities that are named after somebody are meant to have no person, so only an offboarding makes them worth a line. */
    private static Stream<String> machines(ModelView view) {
        List<Person> out =
                view.all(People.TYPE).stream().filter(person -> !isIn(person)).toList();
        return LikelyTwins.machines(view, out).stream()
                .filter(found -> !Verdicts.isDisabled(view, found.twin(), Instant.MAX))
                .map(found -> outlived(
                        view,
                        "identity '" + PlainText.of(found.twin().name()) + "'",
                        found.of(),
                        "id:" + PlainText.of(found.twin().id().value())));
    }

    private static String outlived(ModelView view, String in, Person out, String who) {
        return in + " keeps access, but may be the same person as " + shown(view, out)
                + ", who has none: if they have left, run 'revoke " + who + "'";
    }

    private static Optional<String> bothIn(ModelView view, Twins.Pair pair) {
        Person invited = pair.invited();
        Person known = pair.known();
        String name = "'" + PlainText.of(invited.name()) + "'";
        if (Twins.isOwned(view, invited, known)) {
            if (Twins.choseOwnName(view, known)) {
                return Optional.of(
                        name + " may also be " + shown(view, known)
                                + ", but anybody can choose that name there: ask the person which account is theirs before you merge them");
            }
            return Optional.of(name + " may be two people, invited and as " + shown(view, known)
                    + (known.isPrepared() ? ": if so, wait for the first login, and run" : ": if so, run")
                    + " 'sso merge " + invited.id() + " " + known.id() + "'");
        }
        return isNamesake(view, pair)
                ? Optional.of(name + " may also be " + shown(view, known)
                        + ", which does not own that name: ask them, and if the first one is not needed, run 'revoke person:"
                        + invited.id() + "'")
                : Optional.empty();
    }

    /** Somebody who only asserts another provider's address is an outsider, and no twin. */
    private static boolean isNamesake(ModelView view, Twins.Pair pair) {
        return !pair.invited().isPrepared()
                && (!pair.invited().name().contains("@") || Twins.hasOwnAddress(view, pair.known()));
    }

    private static boolean isIn(Person person) {
        return Verdicts.of(person).holds();
    }

    private static String shown(ModelView view, Person person) {
        return "'" + PlainText.of(person.name()) + "'"
                + SsoProviders.of(view, person)
                        .map(provider -> " at provider '" + provider.name() + "'")
                        .orElse("");
    }
}
