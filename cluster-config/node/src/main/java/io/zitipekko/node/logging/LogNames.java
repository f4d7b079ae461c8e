package io.zitipekko.node.logging;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.datamodel.StreamedDataModel;
import io.zitipekko.transport.logging.LogField;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Finds the names for the ids in a log line, in the models of the nodes that run in this process. Static, because a
 * process has one log. Thread-safe, and takes no lock: any thread may log.
 */
public final class LogNames {
    private interface Source {
        Optional<String> name(LogField field, String id);

        default Optional<String> serviceId(String name) {
            return Optional.empty();
        }
    }

    private static final List<Source> SOURCES = new CopyOnWriteArrayList<>();

    private LogNames() {}

    /** Uses a controller's model until the controller has stopped. */
    public static void addController(Supplier<ModelView> model, CompletionStage<?> stopped) {
        add(
                (field, id) -> switch (field) {
                    case IDENTITY ->
                        model.get().get(Identities.TYPE, new IdentityId(id)).map(Identity::name);
                    case SERVICE ->
                        model.get().get(Services.TYPE, new ServiceId(id)).map(Service::name);
                    case ROUTER ->
                        model.get().get(EdgeRouters.TYPE, new RouterId(id)).map(EdgeRouter::name);
                    case CIRCUIT, LINK -> Optional.empty();
                },
                stopped);
    }

    /** Uses a router's data model until the router has stopped. */
    public static void addRouter(StreamedDataModel model, CompletionStage<?> stopped) {
        add(new RouterSource(model), stopped);
    }

    private record RouterSource(StreamedDataModel model) implements Source {
        @Override
        public Optional<String> name(LogField field, String id) {
            return switch (field) {
                case IDENTITY -> model.identity(new IdentityId(id)).map(RouterDataModel.IdentityEntry::name);
                case SERVICE -> model.service(new ServiceId(id)).map(RouterDataModel.ServiceEntry::name);
                case ROUTER -> model.routerName(new RouterId(id));
                case CIRCUIT, LINK -> Optional.empty();
            };
        }

        @Override
        public Optional<String> serviceId(String name) {
            return model.serviceByName(name).map(service -> service.id().value());
        }
    }

    private static void add(Source source, CompletionStage<?> stopped) {
        SOURCES.add(source);
        stopped.whenComplete((done, failure) -> SOURCES.remove(source));
    }

    /** @param id may be any text that a peer has sent */
    public static Optional<String> of(LogField field, String id) {
        return EntityId.isPossible(id)
                ? SOURCES.stream()
                        .flatMap(source -> source.name(field, id).stream())
                        .filter(name -> !name.isEmpty())
                        .findFirst()
                : Optional.empty();
    }

    /** A router's tunneler knows the services of its config file by name only. */
    public static Optional<String> serviceId(String name) {
        return SOURCES.stream()
                .flatMap(source -> source.serviceId(name).stream())
                .findFirst();
    }
}
