package io.zitipekko.node.logging;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.datamodel.StreamedDataModel;
import io.zitipekko.transport.logging.LogField;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Gives {@link LogNames} the models of controllers and routers. */
public final class ModelNames {
    private ModelNames() {}

    /** Uses a controller's model until the controller has stopped. */
    public static void addController(Supplier<ModelView> model, CompletionStage<?> stopped) {
        LogNames.add(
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
        LogNames.add(new RouterSource(model), stopped);
    }

    private record RouterSource(StreamedDataModel model) implements LogNames.Source {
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
}
