package io.zitipekko.actors.model.type.web;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Services;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a web app's name with one service. It is no unique key of configs, because several services can share a config, and
 * because a store of 0.4.0 may have a name twice. Pure.
 */
public final class WebNames {
    private WebNames() {}

    /** The refusal of changes that give a service or a config the name of another service's app. */
    public static Optional<ModelException> newConflict(List<Change> changes, Entities before, Entities after) {
        List<Config> renamed = changed(changes, Configs.TYPE, after)
                .filter(config -> name(config).isPresent()
                        && !before.get(Configs.TYPE, config.id())
                                .flatMap(WebNames::name)
                                .equals(name(config)))
                .toList();
        List<WebApp> claims = Stream.concat(
                        changed(changes, Services.TYPE, after),
                        renamed.stream().flatMap(config -> servicesOf(config, after).stream()))
                .flatMap(service -> WebApps.of(after, service).stream())
                .filter(app -> !hasName(before, app))
                .toList();
        if (renamed.isEmpty() && claims.isEmpty()) {
            return Optional.empty();
        }
        Map<String, List<WebApp>> holders = WebApps.all(after).stream().collect(Collectors.groupingBy(WebApp::name));
        Stream<ModelException> ofServices = claims.stream()
                .flatMap(app -> holders.getOrDefault(app.name(), List.of()).stream()
                        .filter(other ->
                                !other.service().id().equals(app.service().id()))
                        .map(other -> refusal("service '" + app.service().name() + "'", other)));
        Stream<ModelException> ofConfigs = renamed.stream()
                .filter(config -> servicesOf(config, after).isEmpty())
                .flatMap(config -> holders.getOrDefault(name(config).orElseThrow(), List.of()).stream()
                        .map(other -> refusal("config '" + config.name() + "'", other)));
        return Stream.concat(ofServices, ofConfigs).findFirst();
    }

    private static <E extends Entity> Stream<E> changed(List<Change> changes, EntityType<E> type, Entities after) {
        return changes.stream()
                .filter(change -> change.type() == type)
                .flatMap(change -> after.get(type, change.id()).stream());
    }

    private static List<Service> servicesOf(Config config, Entities entities) {
        return entities.findAll(Services.TYPE, Services.BY_CONFIG, config.id());
    }

    private static boolean hasName(Entities entities, WebApp app) {
        return entities.get(Services.TYPE, app.service().id())
                .flatMap(service -> WebApps.of(entities, service))
                .filter(same -> same.name().equals(app.name()))
                .isPresent();
    }

    private static Optional<String> name(Config config) {
        return config.configTypeId().value().equals(WebApps.CONFIG_TYPE)
                ? Optional.of(config.data().path("name").asText())
                : Optional.empty();
    }

    private static ModelException refusal(String claimant, WebApp holder) {
        return new ModelException(
                ModelException.Kind.NOT_UNIQUE,
                claimant + " cannot have the web app name '" + holder.name() + "', which service '"
                        + holder.service().name() + "' has: choose another name",
                "name",
                holder.name());
    }
}
