package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Progress;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code delete}, {@code edge delete} and {@code fabric delete}. */
public abstract class DeleteEntities implements Runnable {
    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "NAME",
            description = "Names or ids; or 'where' and a filter, which deletes the first 10 matches unless it sets a"
                    + " 'limit'.")
    List<String> names = List.of();

    @Option(names = "--ignore-missing", description = "Also skip ids that do not exist.")
    boolean ignoreMissing;

    @Option(names = "--immediate", description = "Close a circuit at once, without delivering what is on its way.")
    boolean immediate;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Command(name = "delete", description = "Delete entities by name or id. Names that do not exist are skipped.")
    public static final class OfEdge extends DeleteEntities {
        @Parameters(
                index = "0",
                paramLabel = "TYPE",
                completionCandidates = EntityKind.Names.class,
                description = "Entity type, e.g. identity, service, service-policy.")
        String type = "";

        @Override
        EntityKind kind() {
            return EntityKind.of(type);
        }
    }

    @Command(name = "delete", description = "Delete circuits, links, routers, services or terminators.")
    public static final class OfFabric extends DeleteEntities {
        @Parameters(
                index = "0",
                paramLabel = "TYPE",
                completionCandidates = EntityKind.FabricNames.class,
                description = "circuit, link, router, service or terminator.")
        String type = "";

        @Override
        EntityKind kind() {
            return EntityKind.ofFabric(type);
        }
    }

    /** @param id empty if no entity has this name */
    private record Target(String name, Supplier<Optional<String>> id) {}

    abstract EntityKind kind();

    @Override
    public void run() {
        delete(new RefreshingLogin(SavedLogin.load()));
    }

    /** @param login a valid client for each request, because many deletions take longer than an access token is valid */
    void delete(Supplier<ManagementClient> login) {
        EntityKind kind = kind();
        String collection = kind.collection();
        if (immediate && !collection.equals("circuits")) {
            throw new CommandFailure("--immediate is for circuits only");
        }
        ObjectNode options = collection.equals("circuits")
                ? JsonNodeFactory.instance.objectNode().put("immediate", immediate)
                : null;
        Supplier<ManagementClient> api = () -> kind.api(login.get()).requireWritable();
        List<Target> targets = names.size() > 1 && names.getFirst().equals("where")
                ? matching(api.get(), collection)
                : names.stream()
                        .map(name -> new Target(name, () -> find(api.get(), collection, name)))
                        .toList();
        ArrayNode results = JsonNodeFactory.instance.arrayNode();
        try (Progress progress = Progress.of("deleting " + collection)) {
            for (Target target : targets) {
                progress.count(results.size(), targets.size());
                Optional<String> id = target.id().get();
                // Another administrator may have deleted it meanwhile.
                boolean deleted = id.isPresent() && api.get().deleteIfPresent(collection, id.get(), options);
                if (!deleted && target.name().startsWith("id:") && !ignoreMissing) {
                    throw new CommandFailure("none of the " + collection + " has the " + target.name()
                            + "; --ignore-missing skips such ids");
                }
                results.addObject().put("name", target.name()).put("deleted", deleted);
                if (!json.isRequested()) {
                    progress.println((deleted ? "deleted " : "does not exist: ") + TerminalText.line(target.name()));
                }
            }
        }
        if (json.isRequested()) {
            json.printData(results);
        }
    }

    /** Scripts begin with a clean-up, also when there is nothing to delete. OpenZiti forgives missing names, too. */
    private Optional<String> find(ManagementClient client, String collection, String name) {
        return ignoreMissing || ManagementClient.hasNames(collection)
                ? client.find(collection, name)
                : Optional.of(client.resolve(collection, name));
    }

    private List<Target> matching(ManagementClient client, String collection) {
        String filter = String.join(" ", names.subList(1, names.size()));
        // An empty variable of a script would select every entity.
        if (filter.matches("(?i)\\s*|\\s+(limit|skip|sort)\\s.*")) {
            throw new CommandFailure("the filter after 'where' has no condition, so it matches every entity: '" + filter
                    + "'. Use 'true' as the condition if you mean that");
        }
        List<Target> targets = new ArrayList<>();
        for (JsonNode found : client.list(collection, filter).path("data")) {
            String id = found.path("id").asText();
            targets.add(new Target(found.path("name").asText(id), () -> Optional.of(id)));
        }
        return targets;
    }
}
