package io.zitipekko.command.edge.list;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Progress;
import io.zitipekko.command.Table;
import io.zitipekko.command.TableOutput;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.EntityKind;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.local.OwnServices;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.tunneler.protocol.ServiceRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code list}, {@code edge list} and {@code fabric list}. */
public abstract class ListEntities implements Runnable {
    private static final String PAGING = "(?i)(^|\\s)(skip|limit)\\s+\\d+\\s*(limit\\s+none\\s*)?$";
    private static final String NO_LIMIT = "(?i)(^|\\s)limit\\s+none\\s*$";

    @Option(
            names = "--all",
            description = "List all pages. This is the default with --csv, unless the filter has a limit.")
    boolean all;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Mixin
    TableOutput output = new TableOutput();

    @Command(
            name = "list",
            aliases = "ls",
            description = "List identities, services, routers or other entities.",
            customSynopsis = {
                "${COMMAND-FULL-NAME} [OPTIONS] TYPE [FILTER]",
                "   or: ${COMMAND-FULL-NAME} [OPTIONS] TYPE RELATED NAME [FILTER]"
            },
            footer = {
                "",
                "With RELATED and NAME after the type, lists the entities related to one entity, e.g."
                        + " 'identity services alice' or 'service terminators web'."
            })
    public static final class OfEdge extends ListEntities {
        @Parameters(
                index = "0",
                paramLabel = "TYPE",
                completionCandidates = EntityKind.Names.class,
                description = "One of " + EntityKind.LISTED + ".")
        String type = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "FILTER",
                description = "Filter, e.g. 'name contains \"web\" limit 20' (default limit: 10; maximum: 500).")
        String filter = "";

        @Parameters(index = "2", arity = "0..1", hidden = true)
        String owner = "";

        @Parameters(index = "3", arity = "0..1", hidden = true)
        String ownFilter = "";

        @Option(
                names = "--role-filters",
                split = ",",
                paramLabel = "ROLE",
                description = "Only identities, services or edge routers with these roles, e.g. #staff.")
        List<String> roles = List.of();

        @Option(
                names = "--role-semantic",
                converter = Choice.Semantic.class,
                description = "AllOf or AnyOf, for --role-filters.")
        String semantic = "";

        @Option(names = "--as-identity", paramLabel = "NAME", description = "The services as this identity sees them.")
        String identity = "";

        @Option(
                names = "--config-types",
                split = ",",
                paramLabel = "TYPE",
                description = "With -j: include the services' configs of these types, or of 'all'.")
        List<String> configTypes = List.of();

        @Override
        public void run() {
            requireList(filter, owner, ownFilter);
            EntityKind kind = EntityKind.of(type);
            if (kind.collection().equals("services") && !SavedLogin.isChosen() && UpIdentity.exists()) {
                listOwnServices();
                return;
            }
            if (kind.collection().equals("requests")) {
                throw new CommandFailure("access requests have their own command: '" + Launcher.typed() + " requests'");
            }
            RefreshingLogin login = new RefreshingLogin(SavedLogin.load());
            StringBuilder query = new StringBuilder(Lookups.parameter("roleSemantic", semantic));
            roles.forEach(role -> query.append(Lookups.parameter("roleFilter", role)));
            configTypes.forEach(each -> query.append(Lookups.parameter("configTypes", each)));
            if (!identity.isEmpty()) {
                query.append(Lookups.parameter("asIdentity", login.get().resolve("identities", identity)));
            }
            if (owner.isEmpty()) {
                list(login, kind, filter, query.toString(), "");
            } else {
                String id = kind.api(login.get()).resolve(kind.collection(), owner);
                EntityKind related = new EntityKind(kind.collection() + "/" + id + "/" + filter, kind.fabric());
                list(login, related, ownFilter, query.toString(), "");
            }
        }

        private void listOwnServices() {
            if (!filter.isEmpty() || !roles.isEmpty() || !identity.isEmpty()) {
                throw new CommandFailure(
                        "a filter needs an administrator's login: leave it out to see your own services");
            }
            List<ServiceRow> services = OwnServices.list();
            if (json.isRequested()) {
                Invocation.out().println(JsonOutput.text(OwnServices.json(services)));
            } else {
                output.print(OwnServices.table(services));
            }
        }
    }

    @Command(name = "list", aliases = "ls", description = "List " + EntityKind.OF_FABRIC + ".")
    public static final class OfFabric extends ListEntities {
        @Parameters(
                index = "0",
                paramLabel = "TYPE",
                completionCandidates = EntityKind.FabricNames.class,
                description = "One of " + EntityKind.OF_FABRIC + ".")
        String type = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "FILTER",
                description = "Filter, e.g. 'name contains \"east\"' (default limit: 500).")
        String filter = "";

        @Override
        public void run() {
            list(new RefreshingLogin(SavedLogin.load()), EntityKind.ofFabric(type), filter, "", "500");
        }
    }

    /** Refuses a filter of several words without quotes, which looks like a list of one entity. */
    static void requireList(String filter, String owner, String ownFilter) {
        if (!owner.isEmpty() && filter.matches("limit|skip|sort|.*[^a-z-].*")
                || !ownFilter.isEmpty() && owner.matches("(?i)[=<>!].*|i?contains|in|between|not")) {
            throw new CommandFailure("quote the filter: '"
                    + String.join(" ", filter, owner, ownFilter).strip() + "'");
        }
    }

    /** @param limit of a single page, unless the filter has one; empty for the controller's default */
    void list(Supplier<ManagementClient> login, EntityKind kind, String filter, String query, String limit) {
        boolean paged = Pattern.compile(PAGING).matcher(filter).find();
        if (all && paged) {
            throw new CommandFailure("--all needs a filter without 'skip' and 'limit': '" + filter + "'");
        }
        String unlimited = filter.replaceFirst(NO_LIMIT, "");
        boolean whole = all || !json.isRequested() && !paged && (output.isCsv() || !unlimited.equals(filter));
        JsonNode answer;
        Optional<Table> table;
        try (Progress progress = Progress.of("listing " + kind.collection())) {
            Lookups lookups = new Lookups(login, progress);
            answer = whole
                    ? lookups.allPages(kind, query + Lookups.parameter("filter", unlimited))
                    : lookups.page(
                            kind, query + Lookups.parameter("limit", limit) + Lookups.parameter("filter", filter));
            table = json.isRequested() ? Optional.empty() : Optional.of(table(kind, answer.path("data"), lookups));
        }
        if (table.isEmpty()) {
            Invocation.out().println(JsonOutput.text(answer));
            return;
        }
        output.print(table.get());
        if (!output.isCsv() && !answer.path("data").isObject()) {
            Invocation.out().println(range(answer));
        }
    }

    private static Table table(EntityKind kind, JsonNode data, Lookups lookups) {
        if (!data.isObject()) {
            return EntityTables.of(kind, Field.items(data).toList(), lookups);
        }
        // Such an answer, as that of 'summary', is one object and no list of entities.
        Table values = new Table("NAME", "VALUE");
        for (Map.Entry<String, JsonNode> field : data.properties()) {
            JsonNode value = field.getValue();
            values.add(field.getKey(), value.isValueNode() ? value.asText() : value.toString());
        }
        return values;
    }

    private static String range(JsonNode answer) {
        long shown = answer.path("data").size();
        long offset = answer.at("/meta/pagination/offset").asLong();
        long total = Math.max(shown, answer.at("/meta/pagination/totalCount").asLong());
        return "results: " + (shown == 0 ? 0 : offset + 1) + "-" + (offset + shown) + " of " + total
                + (shown < total ? " (--all lists all)" : "");
    }
}
