package io.zitipekko.node.openziti;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.Terminators;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Reads the model in an OpenZiti controller's store, as changes to a new model of ours. */
final class OpenZitiStore {
    /**
     * Supported versions of OpenZiti's data. The oldest is the first one that stores configs for routers and services
     * in one place.
     */
    private static final int OLDEST = 47;

    private static final int NEWEST = 48;

    /** OpenZiti revokes a token at each renewal of a log-in, so a large network has very many of them. */
    private static final int MAX_REVOKED_TOKENS = 50_000;

    private static final String AUTH_POLICIES = "authentication policies";

    private final BoltBucket root;
    /** The changes by kind of entity. Each kind may refer to the kinds before it. */
    private final Map<String, List<Wanted>> wanted = new LinkedHashMap<>();

    private final List<String> unreadable = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private OpenZitiStore(BoltBucket root) {
        this.root = root;
    }

    /**
     * An entity to import.
     *
     * @param label name of the entity for messages
     * @param change creates the change for a given model
     */
    record Wanted(String label, Function<ModelView, Change> change) {}

    /**
     * The content of the store.
     *
     * @param wanted the entities by kind, in the order of their dependencies
     * @param unreadable one line for each invalid entity
     * @param notes one line for each thing that will differ from the original
     */
    record Contents(Map<String, List<Wanted>> wanted, List<String> unreadable, List<String> notes) {}

    /** @throws IOException when the file is unreadable, or is no controller store of a supported version */
    static Contents read(Path path) throws IOException {
        try (BoltFile file = BoltFile.open(path)) {
            BoltBucket root = file.root()
                    .bucket("ziti")
                    .orElseThrow(() -> new IOException(path + " contains no OpenZiti controller model"));
            long version =
                    root.bucket("versions").map(v -> v.integer("edge", 0)).orElse(0L);
            if (version < OLDEST || version > NEWEST) {
                throw new IOException(path + " has OpenZiti database version " + version + " (expected: " + OLDEST
                        + " or " + NEWEST + "); "
                        + (version < OLDEST
                                ? "start an OpenZiti 2.1 controller on it once to migrate it"
                                : "this version of ziti-pekko does not support it yet"));
            }
            OpenZitiStore store = new OpenZitiStore(root);
            store.readAll();
            return new Contents(store.wanted, store.unreadable, store.notes);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void readAll() {
        readAuthPolicies();
        read(
                "externalJwtSigners",
                "external JWT signers",
                ExternalJwtSigners.TYPE,
                StoredSigners::signer,
                OpenZitiStore::every);
        // A new store of ours already has the built-in entities, with the same ids.
        ModelView fresh = InMemoryModel.create().view();
        read(
                "configTypes",
                "config types",
                ConfigTypes.TYPE,
                StoredServices::configType,
                (id, _) -> fresh.get(ConfigTypes.TYPE, new ConfigTypeId(id)).isEmpty());
        read("configs", "configs", Configs.TYPE, StoredServices::config, OpenZitiStore::every);
        read("services", "services", Services.TYPE, StoredServices::service, OpenZitiStore::every);
        read("cas", "certificate authorities", Cas.TYPE, StoredIdentities::ca, OpenZitiStore::every);
        read("identities", "identities", Identities.TYPE, this::identity, (_, b) -> !isOfRouter(b));
        readRouters();
        read("authenticators", "authenticators", Authenticators.TYPE, StoredIdentities::authenticator, (_, _) -> true);
        read("mfas", "MFA enrollments", Mfas.TYPE, StoredIdentities::mfa, OpenZitiStore::every);
        read("enrollments", "enrollments", Enrollments.TYPE, StoredIdentities::enrollment, OpenZitiStore::every);
        read("postureChecks", "posture checks", PostureChecks.TYPE, StoredServices::postureCheck, OpenZitiStore::every);
        read(
                "servicePolicies",
                "service policies",
                ServicePolicies.TYPE,
                StoredServices::servicePolicy,
                OpenZitiStore::every);
        // The system's own policies come with their routers.
        read(
                "edgeRouterPolicies",
                "edge router policies",
                EdgeRouterPolicies.TYPE,
                StoredServices::edgeRouterPolicy,
                (_, b) -> !isBuiltIn(b));
        read(
                "serviceEdgeRouterPolicies",
                "service edge router policies",
                ServiceEdgeRouterPolicies.TYPE,
                StoredServices::serviceEdgeRouterPolicy,
                OpenZitiStore::every);
        read(
                "terminators",
                "terminators",
                Terminators.TYPE,
                StoredServices::terminator,
                (_, b) -> StoredServices.isConfigured(b));
        readSignersOfAuthPolicies();
        readRevocations();
    }

    /** Our controller accepts the old controller's tokens until they expire, except for the revoked ones. */
    private void readRevocations() {
        String kind = "revocations";
        Instant now = Instant.now();
        List<Revocation> ofTokens = new ArrayList<>();
        List<Revocation> all = new ArrayList<>();
        forEach(kind, kind, (id, b) -> {
            Revocation revocation = StoredIdentities.revocation(id, b);
            Instant end = revocation.expiresAt();
            if (end == null || now.isBefore(end)) {
                (revocation.type() == Revocation.Type.JTI ? ofTokens : all).add(revocation);
            }
        });
        ofTokens.stream()
                .sorted(Comparator.comparing(
                                (Revocation revocation) -> revocation.meta().createdAt())
                        .reversed())
                .limit(MAX_REVOKED_TOKENS)
                .forEach(all::add);
        all.forEach(revocation -> want(
                kind, kind + " '" + revocation.id() + "'", _ -> new Change.Put<>(Revocations.TYPE, revocation, null)));
    }

    /** OpenZiti keeps the costs and precedences of an identity for services that were deleted. */
    private Identity identity(String id, BoltBucket b) {
        Identity identity = StoredIdentities.identity(id, b);
        Map<String, Integer> costs = new LinkedHashMap<>(identity.serviceHostingCosts());
        Map<String, Precedence> precedences = new LinkedHashMap<>(identity.serviceHostingPrecedences());
        Set<String> gone = new TreeSet<>(costs.keySet());
        gone.addAll(precedences.keySet());
        gone.removeIf(service -> root.bucket("services")
                .flatMap(services -> services.bucket(service))
                .isPresent());
        if (gone.isEmpty()) {
            return identity;
        }
        notes.add(label("identities", id, b) + ": skipped its hosting costs and precedences for deleted services: "
                + String.join(", ", gone));
        costs.keySet().removeAll(gone);
        precedences.keySet().removeAll(gone);
        return identity.with()
                .serviceHostingCosts(costs)
                .serviceHostingPrecedences(precedences)
                .build();
    }

    private static boolean every(String id, BoltBucket entity) {
        return true;
    }

    private static boolean isBuiltIn(BoltBucket entity) {
        return entity.bool("isSystem", false);
    }

    private static boolean isOfRouter(BoltBucket identity) {
        return identity.text("type").filter(Identities.TYPE_ROUTER::equals).isPresent();
    }

    private <E extends Entity> void read(
            String bucket,
            String kind,
            EntityType<E> type,
            BiFunction<String, BoltBucket, E> decode,
            BiPredicate<String, BoltBucket> selected) {
        forEach(bucket, kind, (id, entity) -> {
            if (selected.test(id, entity)) {
                E decoded = decode.apply(id, entity);
                want(kind, label(kind, id, entity), _ -> new Change.Put<>(type, decoded, null));
            }
        });
    }

    /** An invalid entity does not stop the reading, so that the user learns of all problems at once. */
    private void forEach(String bucket, String kind, BoltBucket.BucketReader reader) {
        root.bucket(bucket)
                .ifPresent(all -> all.forEachBucket((id, entity) -> {
                    try {
                        reader.read(id, entity);
                    } catch (IllegalArgumentException | ClassCastException | UncheckedIOException e) {
                        unreadable.add(label(kind, id, entity) + ": " + Cause.text(e));
                    }
                }));
    }

    private void want(String kind, String label, Function<ModelView, Change> change) {
        wanted.computeIfAbsent(kind, _ -> new ArrayList<>()).add(new Wanted(label, change));
    }

    private static String label(String kind, String id, BoltBucket entity) {
        return kind + " '" + entity.text("name").orElse(id) + "' (" + id + ")";
    }

    /**
     * Policies refer to signers, and signers to policies. So a policy with signers is first imported without them and admits no one. It gets its own
     * settings after the signers are imported. The default policy exists in every store and is replaced.
     */
    private void readAuthPolicies() {
        forEach("authPolicies", AUTH_POLICIES, (id, b) -> {
            AuthPolicy policy = StoredIdentities.authPolicy(id, b);
            wantAuthPolicy(AUTH_POLICIES, policy, b, _ -> namesSigners(policy) ? closed(policy) : policy);
        });
    }

    private void readSignersOfAuthPolicies() {
        String kind = "authentication policies with signers";
        forEach("authPolicies", kind, (id, b) -> {
            AuthPolicy policy = StoredIdentities.authPolicy(id, b);
            if (namesSigners(policy)) {
                wantAuthPolicy(kind, policy, b, view -> withKnownSigners(policy, view));
            }
        });
    }

    private void wantAuthPolicy(String kind, AuthPolicy policy, BoltBucket b, Function<ModelView, AuthPolicy> then) {
        want(kind, label(kind, policy.id().value(), b), view -> {
            Optional<AuthPolicy> before = view.get(AuthPolicies.TYPE, policy.id());
            return new Change.Put<>(AuthPolicies.TYPE, then.apply(view), before.orElse(null));
        });
    }

    private static boolean namesSigners(AuthPolicy policy) {
        return policy.secondary().requiredSigner() != null
                || !policy.extJwt().allowedSigners().isEmpty();
    }

    private static AuthPolicy closed(AuthPolicy policy) {
        return policy.with()
                .certAllowed(false)
                .updbAllowed(false)
                .extJwt(new AuthPolicy.ExternalTokens(false, List.of()))
                .secondary(AuthPolicy.SecondFactors.NONE)
                .build();
    }

    /** The policy without the signers that were not imported. If it requires one of them as second factor, it admits no one. */
    private static AuthPolicy withKnownSigners(AuthPolicy policy, ModelView view) {
        ExternalJwtSignerId required = policy.secondary().requiredSigner();
        if (required != null && view.get(ExternalJwtSigners.TYPE, required).isEmpty()) {
            return closed(policy);
        }
        List<ExternalJwtSignerId> named = policy.extJwt().allowedSigners();
        List<ExternalJwtSignerId> known = named.stream()
                .filter(signer -> view.get(ExternalJwtSigners.TYPE, signer).isPresent())
                .toList();
        // An empty list would allow every signer, so it turns log-ins by token off instead.
        return policy.withExtJwt(new AuthPolicy.ExternalTokens(
                policy.extJwt().allowed() && (named.isEmpty() || !known.isEmpty()), known));
    }

    private void readRouters() {
        String kind = "edge routers";
        Set<String> twins = new HashSet<>();
        forEach("routers", kind, (id, b) -> {
            Optional<BoltBucket> edge = b.bucket("edge");
            if (edge.isEmpty()) {
                EdgeRouter transit = StoredIdentities.transitRouter(id, b);
                want(
                        "transit routers",
                        label("transit routers", id, b),
                        _ -> new Change.Put<>(EdgeRouters.TYPE, transit, null));
                return;
            }
            var router = StoredIdentities.router(id, b, edge.get());
            if (router.tunnelerEnabled()) {
                twins.add(id);
            }
            want(kind, label(kind, id, b), _ -> new Change.Put<>(EdgeRouters.TYPE, router, null));
        });
        // Identities of router tunnelers are created with their routers. Then they receive their old settings.
        String ofRouters = "router identities";
        forEach("identities", ofRouters, (id, b) -> {
            if (isOfRouter(b) && twins.contains(id)) {
                Identity twin = identity(id, b);
                want(
                        ofRouters,
                        label(ofRouters, id, b),
                        view -> new Change.Put<>(
                                Identities.TYPE,
                                twin,
                                view.get(Identities.TYPE, twin.id()).orElse(null)));
            }
        });
    }
}
