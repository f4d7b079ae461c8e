package io.zitipekko.claims;

import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.AuthPolicies;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The promises of the manual that no report repeats. The run knows who is a thief, and what the provider has said. */
final class Promises {
    private final World world;
    private final Network network;
    /** The ids of the people who have a TOTP app, of which no thief has one, or a recovery code. */
    private Set<String> guarded = Set.of();

    private Optional<Set<DeviceKey>> hadRoot = Optional.empty();
    private int known;

    Promises(World world) {
        this.world = world;
        this.network = world.network;
    }

    boolean demandsTotp(Human human) {
        return world.provider(human.provider)
                .flatMap(provider -> network.view().get(AuthPolicies.TYPE, provider.authPolicyId()))
                .filter(policy -> policy.name().equals("totp"))
                .isPresent();
    }

    /** The present step may give root's shell to nobody. */
    void nobodyGainsRoot() {
        hadRoot = Optional.of(world.all(DeviceKey.class)
                // A new login or a late report can make a device pass. StateClaims judges that.
                .filter(key -> key.reach.has(SshHost.SERVICE)
                        || world.rootNeeds != Posture.NONE && key.reach.posture() != Posture.Result.PASSES)
                .collect(Collectors.toSet()));
    }

    private Stream<DeviceKey> withRoot() {
        return world.all(DeviceKey.class).filter(key -> key.reach.has(SshHost.SERVICE));
    }

    /** @param ofThief whether a thief has taken the step */
    void check(boolean ofThief) {
        world.all(Credential.class)
                .filter(each -> each.works() && !each.barredBy.isEmpty())
                .forEach(each -> world.story.differs(
                        Topic.RETURN,
                        each + " works, although " + each.barredBy + " has ended it, and nothing has listed it since"));
        world.all(DeviceKey.class)
                .filter(key -> key.works() && world.loggedOut.containsKey(key.identity))
                .forEach(key -> world.story.differs(
                        Topic.RETURN, key + " works without a new login after " + world.loggedOut.get(key.identity)));
        checkRoot();
        world.all(DeviceKey.class).filter(Credential::works).forEach(this::checkCa);
        world.all(WebSecret.class).forEach(this::checkWebSecret);
        world.outsiders.forEach(this::checkOutsider);
        world.staff.forEach(this::checkGroups);
        world.credentials.stream()
                .skip(known)
                .filter(each -> each.holder.thief())
                .forEach(this::checkNewOfThief);
        known = world.credentials.size();
        if (!ofThief) {
            guarded = withApps(false);
            guarded.removeAll(withApps(true));
        }
    }

    private Set<String> withApps(boolean thief) {
        return world.credentials.stream()
                .filter(each -> each.holder.thief() == thief)
                .filter(each -> each instanceof Phone phone
                        ? phone.stored().isPresent()
                        : thief && each instanceof RecoveryCode)
                .map(each -> each.person)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private void checkRoot() {
        withRoot()
                .filter(key -> hadRoot.filter(had -> !had.contains(key)).isPresent())
                .filter(key -> world.sshHost.ask(key.identity, "").isPresent())
                .forEach(key -> world.story.differs(
                        Topic.RESERVED_ACCESS, key + " has root's shell, which no administrator has allowed"));
        hadRoot = Optional.empty();
    }

    private void checkCa(DeviceKey key) {
        key.ca
                .filter(ca -> ca.stored().filter(Ca::admitsLogIn).isEmpty())
                .ifPresent(
                        ca -> world.story.differs(Topic.RETURN, key + " works, although " + ca + " is off or deleted"));
    }

    private void checkWebSecret(WebSecret secret) {
        if (secret.works()
                && !Set.of(secret.target).equals(secret.reach.services().get(Browser.WEB_APP))) {
            world.story.differs(
                    Topic.WEB_SECRET, secret + " is for target " + secret.target + ", but has " + secret.reach);
        }
    }

    /** No administrator gives him a group or a device, except by following advice. */
    private void checkOutsider(Human outsider) {
        world.person(outsider)
                .filter(person -> person.providerGroups().stream().anyMatch(Human.GROUPS::contains))
                .ifPresent(_ ->
                        world.story.differs(Topic.INHERITED_GROUP, outsider + " is in a group of this network's own"));
        world.person(outsider)
                .filter(person -> !person.localGroups().isEmpty()
                        || world.credentials.stream()
                                .anyMatch(each ->
                                        each.person.equals(person.id().value()) && each.holder.human() != outsider))
                .ifPresent(_ -> world.story.differs(Topic.ADVICE, outsider + " has what was a colleague's"));
    }

    private void checkGroups(Human human) {
        Person person = world.person(human).orElse(null);
        Set<String> told = human.told.orElse(null);
        if (person == null || told == null) {
            return;
        }
        human.confirmed.stream()
                .filter(group -> !told.contains(group) && person.groups().contains(group))
                .forEach(group -> world.story.differs(
                        Topic.PROVIDERS_WORD, human + " stays in " + group + ", which the provider has taken away"));
        boolean administers = world.credentials.stream()
                .anyMatch(each -> each.reach.administers()
                        && each.person.equals(person.id().value()));
        if (administers && !told.contains(Human.ADMINS)) {
            String status = network.attempt("status --limit 50").out();
            if (status.lines().noneMatch(line -> line.contains(person.name()) && line.contains("local"))) {
                world.story.differs(
                        Topic.PROVIDERS_WORD,
                        human + " administers without the provider's word, and status says:\n" + status);
            }
        }
    }

    private void checkNewOfThief(Credential made) {
        Human human = made.holder.human();
        if (made instanceof Phone && guarded.contains(made.person) && demandsTotp(human) && isOfProvider(made)) {
            world.story.differs(Topic.SECOND_FACTOR, made + " was set up without a code of the owner's app");
        }
    }

    /** Call it for what somebody has got with a session at the provider. */
    void gotByLogin(Credential made) {
        if (made.holder.thief() && made.holder.human().lostDevice.equals(made.person)) {
            world.story.differs(
                    Topic.FRESH_LOGIN, made + " comes from a login that is older than a device's revocation");
        }
    }

    private boolean isOfProvider(Credential made) {
        return world.person(made.holder.human())
                .filter(person -> person.id().value().equals(made.person))
                .isPresent();
    }
}
