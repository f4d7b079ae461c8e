package io.zitipekko.api.management.entity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.api.entity.Lists;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.query.Query;
import io.zitipekko.api.query.SymbolTable;
import io.zitipekko.bodies.EntityFields;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The REST resource of an entity type. A subclass defines the path, the JSON, the fields for filters, and how to read a body. This class handles the
 * five HTTP methods, errors and retries.
 */
public abstract class EntityResource<E extends Entity> {
    protected final ManagementContext context;
    private final String collection;
    private final Function<Access.Action, Access> access;
    private final EntityType<E> type;
    private final SymbolTable<E> symbols;
    private final List<String> links;

    /**
     * @param collection path of the resource, e.g. {@code services}
     * @param permission required from callers who are not administrators, e.g. {@code service}
     * @param links names of the lists below an entity, for {@code _links}
     */
    protected EntityResource(
            ManagementContext context,
            String collection,
            String permission,
            EntityType<E> type,
            SymbolTable<E> symbols,
            List<String> links) {
        this(context, collection, action -> Access.permission(permission, action), type, symbols, links);
    }

    /** @param access the access that each action requires */
    protected EntityResource(
            ManagementContext context,
            String collection,
            Function<Access.Action, Access> access,
            EntityType<E> type,
            SymbolTable<E> symbols,
            List<String> links) {
        this.context = context;
        this.collection = collection;
        this.access = access;
        this.type = type;
        this.symbols = symbols;
        this.links = links;
    }

    /** Adds the fields of this entity type. The common fields of all entities are already there. */
    protected abstract void describe(E entity, ObjectNode out, Reading reading);

    /** The common fields, for the record of one of our own resources. */
    protected final EntityFields fields(E entity) {
        Entity.Meta meta = entity.meta();
        String id = entity.id().value();
        return new EntityFields(
                id, Shapes.links(collection, id, links), meta.createdAt(), meta.updatedAt(), Json.tree(meta.tags()));
    }

    /**
     * Reads an entity from a body.
     *
     * @param id id of the new or changed entity
     */
    protected abstract E read(Fields<E> fields, String id, Instant now);

    /**
     * The entity that a POST or PUT with this body would store.
     *
     * @param before the entity that it replaces; null for a new one
     * @throws ApiError if the body is not valid
     */
    public final E entity(ObjectNode body, @org.jspecify.annotations.Nullable E before, Instant now) {
        return before == null
                ? read(Fields.create(body), newId(body), now)
                : read(Fields.replace(body, before), before.id().value(), now);
    }

    /** Adds the routes of all five methods. A subclass with fewer methods or more routes overrides this. */
    public void addTo(ApiRoutes.Builder routes) {
        addReadsTo(routes);
        addWritesTo(routes);
    }

    protected final void addReadsTo(ApiRoutes.Builder routes) {
        routes.get(collection, may(Access.Action.READ), ApiHandler.direct(this::list))
                .get(collection + "/{id}", may(Access.Action.READ), ApiHandler.direct(this::detail));
    }

    protected final void addWritesTo(ApiRoutes.Builder routes) {
        routes.post(collection, may(Access.Action.CREATE), this::create)
                .put(collection + "/{id}", may(Access.Action.UPDATE), request -> update(request, false))
                .patch(collection + "/{id}", may(Access.Action.UPDATE), request -> update(request, true))
                .delete(collection + "/{id}", may(Access.Action.DELETE), this::delete);
    }

    /** Adds a list of related entities below an entity, e.g. {@code /services/{id}/configs}. The list is empty if the entity does not exist. */
    public final <F extends Entity> void addNestedTo(
            ApiRoutes.Builder routes,
            String name,
            EntityResource<F> listed,
            BiFunction<E, Reading, ? extends Collection<F>> members) {
        routes.get(collection + "/{id}/" + name, listed.may(Access.Action.READ), ApiHandler.direct(request -> {
            Reading reading = context.reading(request);
            Collection<F> records = reading.view()
                    .get(type, id(request))
                    .filter(this::contains)
                    .<Collection<F>>map(entity -> members.apply(entity, reading))
                    .orElse(List.of());
            return listed.answer(request, records, reading);
        }));
    }

    public final ObjectNode json(E entity, Reading reading) {
        ObjectNode out = Shapes.base(entity, collection, links);
        describe(entity, out, reading);
        return out;
    }

    /** Answers with a page of those {@code records} that match the request's filter and that the caller may see. */
    public final ApiResponse answer(RequestContext request, Collection<E> records, Reading reading) {
        List<E> readable = records.stream()
                .filter(entity -> contains(entity) && mayRead(entity, reading))
                .toList();
        return Lists.answer(request, readable, symbols(reading), reading.view(), entity -> json(entity, reading));
    }

    protected ApiResponse list(RequestContext request) {
        Reading reading = context.reading(request);
        return page(request, reading, entity -> json(entity, reading));
    }

    /**
     * Answers with the requested page of all entities.
     *
     * @param describe makes the JSON of an entity
     */
    protected final ApiResponse page(RequestContext request, Reading reading, Function<E, JsonNode> describe) {
        SymbolTable<E> known = symbols(reading);
        Query<E> query = narrowed(Lists.query(request, known), request, reading);
        return Lists.answer(request, query, candidates(query, reading.view()), known, reading.view(), describe);
    }

    /**
     * The entities that the query can match, ordered by id. Command lines and SDKs often query certain ids or names. Such a query looks up only these
     * entities.
     */
    private Collection<E> candidates(Query<E> query, ModelView view) {
        Optional<Set<String>> ids = query.pinned("id");
        if (ids.isPresent()) {
            return inOrder(ids.get().stream().flatMap(id -> id(id).flatMap(known -> view.get(type, known)).stream()));
        }
        Optional<Set<String>> names = query.pinned("name");
        if (names.isPresent()) {
            for (EntityType.Key<E> key : type.uniqueKeys()) {
                if (key.isName()) {
                    return inOrder(names.get().stream().flatMap(name -> view.find(type, key, name).stream()));
                }
            }
        }
        return view.all(type);
    }

    private List<E> inOrder(Stream<E> entities) {
        return entities.distinct()
                .sorted(Comparator.comparing(entity -> entity.id().value()))
                .toList();
    }

    /** Adds conditions to the query of a list, e.g. the roles in the request. By default, there are none. */
    protected Query<E> narrowed(Query<E> query, RequestContext request, Reading reading) {
        return query;
    }

    /**
     * Whether the caller may see the entity, by its id and in lists below other entities. By default, every caller may. A subclass that overrides
     * this must also override {@link #narrowed}, which limits the resource's own list.
     */
    protected boolean mayRead(E entity, Reading reading) {
        return true;
    }

    private ApiResponse detail(RequestContext request) {
        Reading reading = context.reading(request);
        E entity = existing(reading.view(), request);
        if (!mayRead(entity, reading)) {
            throw hidden(request);
        }
        return ApiResponse.ok(json(entity, reading));
    }

    /** The answer to a caller who may not read the entity. By default, it does not show that the entity exists. */
    protected ApiError hidden(RequestContext request) {
        return missing(request);
    }

    private CompletionStage<ApiResponse> create(RequestContext request) {
        ObjectNode body = request.jsonObject();
        String id = newId(body);
        E entity = read(Fields.create(body), id, request.now());
        checkWrite(request, null, entity);
        return context.writes().put(request.author(), creation(entity, request)).thenApply(_ -> created(entity));
    }

    /** The answer to the request that created {@code entity}. */
    protected ApiResponse created(E entity) {
        return ApiResponse.created(collection, entity.id().value());
    }

    /** The id of a new entity. By default, clients cannot choose it. */
    protected String newId(ObjectNode body) {
        return context.ids().next();
    }

    /** The changes that create {@code entity}. The model applies all of them or none. */
    protected List<Change> creation(E entity, RequestContext request) {
        return List.of(new Change.Put<>(type, entity, null));
    }

    private CompletionStage<ApiResponse> update(RequestContext request, boolean patch) {
        ObjectNode body = request.jsonObject();
        return change(request, before -> {
            Fields<E> fields = patch ? Fields.patch(body, before) : Fields.replace(body, before);
            E after = read(fields, before.id().value(), request.now());
            checkWrite(request, before, after);
            return List.of(new Change.Put<>(type, after, before));
        });
    }

    /** Derives changes from the current state of an entity. */
    @FunctionalInterface
    protected interface Derivation<E> {
        List<Change> of(E before);
    }

    /**
     * Changes the entity that the request names, and answers with an empty envelope. If the entity has changed in the meantime, derives the changes
     * again.
     */
    protected final CompletionStage<ApiResponse> change(RequestContext request, Derivation<E> derive) {
        return context.writes()
                .derived(request.author(), view -> {
                    E before = existing(view, request);
                    if (before.meta().system() && !mayChangeSystem()) {
                        throw ApiErrors.canNotBeUpdated(collection + " '" + before.id() + "' is built in");
                    }
                    return derive.of(before);
                })
                .thenApply(_ -> ApiResponse.empty());
    }

    /** Whether callers may change built-in entities of this type. */
    protected boolean mayChangeSystem() {
        return false;
    }

    protected CompletionStage<ApiResponse> delete(RequestContext request) {
        E entity = existing(context.model().view(), request);
        checkWrite(request, entity, null);
        return context.writes()
                .derived(request.author(), view -> deletion(existing(view, request), view, request))
                .thenApply(_ -> ApiResponse.empty());
    }

    /** The changes that a request to delete the entity asks for. */
    protected List<Change> deletion(E entity, ModelView view, RequestContext request) {
        return List.of(new Change.Delete(type, entity.id()));
    }

    /**
     * Refuses a change that this caller may not make. The caller already has the permission for the method.
     *
     * @param before null for a new entity
     * @param after null for a deletion
     * @throws ApiError 401 if the caller may not make the change
     */
    protected void checkWrite(
            RequestContext request,
            @org.jspecify.annotations.Nullable E before,
            @org.jspecify.annotations.Nullable E after) {}

    /**
     * The entity with the {@code id} in the request's path.
     *
     * @throws ApiError {@code NOT_FOUND}
     */
    protected final E existing(ModelView view, RequestContext request) {
        return view.get(type, id(request)).filter(this::contains).orElseThrow(() -> missing(request));
    }

    /**
     * Whether the entity belongs to this resource. By default, all entities of the type do. A subclass that overrides this must also override
     * {@link #narrowed}, which limits the resource's own list.
     */
    protected boolean contains(E entity) {
        return true;
    }

    private EntityId id(RequestContext request) {
        return id(request.variable("id")).orElseThrow(() -> missing(request));
    }

    protected final ApiError missing(RequestContext request) {
        return ApiErrors.notFound("nothing in " + collection + " has id '" + request.variable("id") + "'");
    }

    /** Empty if the text cannot be an id. */
    private Optional<EntityId> id(String text) {
        try {
            return Optional.of(type.idOf().apply(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    protected final Access may(Access.Action action) {
        return access.apply(action);
    }

    public final EntityType<E> type() {
        return type;
    }

    /** The fields by which this caller may filter and sort. A filter tells the value of a field, so it must not know one that the caller may not see. */
    protected SymbolTable<E> symbols(Reading reading) {
        return symbols;
    }

    public final SymbolTable<E> symbols() {
        return symbols;
    }
}
