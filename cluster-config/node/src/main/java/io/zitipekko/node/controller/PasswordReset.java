package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.login.password.PasswordRules;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.node.NodeException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Resets a lost administrator password in the store of a stopped controller. */
public final class PasswordReset {
    private PasswordReset() {}

    /**
     * Gives a user a new password and enables a disabled identity. If the default administrator has no password, it
     * gets this user name. An administrator whose authentication policy refuses a password alone gets another policy:
     * this is the last way into a network. Completes with a sentence for the operator. Fails with {@link NodeException}
     * when the user does not exist; the message then lists the administrators' user names.
     *
     * @param withoutApp also removes the enrollment of an authenticator app, which was lost
     */
    public static CompletionStage<String> reset(
            ControllerConfig file, String user, String password, boolean withoutApp, Clock clock) {
        ControllerInit.check(user, password, ControllerInit.DEFAULT_NAME);
        DataFolder.requireData(file.dataDir());
        if (!ControllerSystem.holdsLog(file)) {
            // The start would begin a new network.
            return CompletableFuture.failedFuture(
                    new NodeException("there is no network in the data directory '" + file.dataDir()
                            + "', so there is no password to reset: check that this is the right config file"));
        }
        return ControllerSystem.whileStopped(file, clock, context -> reset(context, user, password, withoutApp));
    }

    private static CompletionStage<String> reset(
            ControllerContext c, String user, String password, boolean withoutApp) {
        ModelView view = c.model().view();
        Optional<Authenticator> known = view.find(Authenticators.TYPE, Authenticators.BY_USERNAME, user);
        Optional<Identity> identity = known.map(Authenticator::identityId)
                .or(() -> withoutPassword(view))
                .flatMap(id -> view.get(Identities.TYPE, id));
        if (identity.isEmpty()) {
            return CompletableFuture.failedFuture(new NodeException(noSuchUser(view, user)));
        }
        AuthPolicy policy =
                view.get(AuthPolicies.TYPE, identity.get().authPolicyId()).orElseThrow(AssertionError::new);
        boolean moves = identity.get().admin() && !PasswordPolicy.suffices(policy);
        if (!moves && !policy.updbAllowed()) {
            return CompletableFuture.failedFuture(new NodeException("authentication policy '" + policy.name()
                    + "' does not allow password login, so a new password would not help '" + user
                    + "': log in with a certificate"));
        }
        Optional<String> broken = PasswordRules.broken(view, identity.get().id(), password);
        if (broken.isPresent()) {
            return CompletableFuture.failedFuture(new NodeException(broken.get()));
        }
        Instant now = c.clock().instant();
        Optional<Mfa> app = view.find(
                        Mfas.TYPE, Mfas.BY_IDENTITY, identity.get().id().value())
                .filter(_ -> withoutApp);
        return c.sessions().passwords().hash(user, password).thenCompose(hashed -> {
            TimeOrderedIds ids = new TimeOrderedIds(c.clock());
            List<Change> changes = new ArrayList<>();
            changes.add(password(identity.get(), known, hashed, ids.next(), now));
            AuthPolicy used = moves ? PasswordPolicy.like(policy, view, ids.next(), now, changes) : policy;
            changes.addAll(admitted(identity.get(), used, now));
            app.ifPresent(mfa -> changes.add(new Change.Delete(Mfas.TYPE, mfa.id())));
            return c.model()
                    .propose(new Proposal(changes, Proposal.Author.commandLine("reset-password")))
                    .thenApply(commit -> done(identity.get(), user, policy, used)
                            + limit(commit.after(), identity.get().id()));
        });
    }

    private static Change password(
            Identity identity,
            Optional<Authenticator> known,
            Authenticator.Password password,
            String newId,
            Instant now) {
        Authenticator stored = new Authenticator(
                known.map(Authenticator::id).orElseGet(() -> new AuthenticatorId(newId)),
                known.map(a -> a.meta().touched(now)).orElseGet(() -> Entity.Meta.created(now, Map.of())),
                identity.id(),
                password);
        return new Change.Put<>(
                Authenticators.TYPE,
                identity.defaultAdmin() ? DefaultPassword.afterReset(stored, now) : stored,
                known.orElse(null));
    }

    /** Enables the identity and gives it the policy. No changes if it is enabled and has the policy. */
    private static List<Change> admitted(Identity identity, AuthPolicy policy, Instant now) {
        if (identity.disabledAt() == null && identity.authPolicyId().equals(policy.id())) {
            return List.of();
        }
        Identity admitted = identity.withDisabled(null, null)
                .with()
                .meta(identity.meta().touched(now))
                .authPolicyId(policy.id())
                .build();
        return List.of(new Change.Put<>(Identities.TYPE, admitted, identity));
    }

    private static String done(Identity identity, String user, AuthPolicy before, AuthPolicy now) {
        String done = "identity '" + identity.name() + "' can log in as '" + user + "' with the new password";
        if (!now.id().equals(before.id())) {
            return done + ". It now has the authentication policy '" + now.name() + "', because '" + before.name()
                    + "' does not allow login with a password alone";
        }
        return now.secondary().requiredSigner() == null
                ? done
                : done + " and a token from the identity provider that authentication policy '" + now.name()
                        + "' requires";
    }

    private static String limit(ModelView view, IdentityId id) {
        return DefaultPassword.isOff(view, view.get(Identities.TYPE, id).orElseThrow())
                ? ". The password and its sessions work for one hour from now, because an SSO provider has an admin"
                        + " group. To keep it, set up MFA in that time"
                : "";
    }

    private static Optional<IdentityId> withoutPassword(ModelView view) {
        return view.all(Identities.TYPE).stream()
                .filter(Identity::defaultAdmin)
                .filter(admin -> usernames(view, admin).isEmpty())
                .map(Identity::id)
                .findFirst();
    }

    private static List<String> usernames(ModelView view, Identity identity) {
        return view
                .findAll(
                        Authenticators.TYPE,
                        Authenticators.BY_IDENTITY,
                        identity.id().value())
                .stream()
                .map(Authenticator::credential)
                .filter(Authenticator.Password.class::isInstance)
                .map(credential -> ((Authenticator.Password) credential).username())
                .toList();
    }

    private static String noSuchUser(ModelView view, String user) {
        List<String> administrators = view.all(Identities.TYPE).stream()
                .filter(Identity::admin)
                .flatMap(admin -> usernames(view, admin).stream())
                .sorted()
                .toList();
        return administrators.isEmpty()
                ? "no administrator has a password: create the first one with 'controller edge init'"
                : "there is no user '" + user + "' (administrators: " + String.join(", ", administrators) + ")";
    }
}
