package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.Table;
import io.zitipekko.command.application.EnrollCommand;
import io.zitipekko.command.edge.access.CaCommands;
import io.zitipekko.command.edge.access.EnrollmentCommands;
import io.zitipekko.command.edge.login.LoginCommand;
import io.zitipekko.command.edge.login.LogoutCommand;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.edge.update.UpdateCommand;
import io.zitipekko.management.ManagementClient;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge …}: administers a network through the management API. */
@Command(name = "edge", description = "Manage identities, services, policies and other entities.")
@Subcommands({
    LoginCommand.class,
    LogoutCommand.class,
    EnrollCommand.class,
    EnrollmentCommands.Again.class,
    EdgeCommand.ListEntities.class,
    CreateCommand.class,
    UpdateCommand.class,
    CaCommands.VerifyCommand.class,
    EdgeCommand.Delete.class,
    PolicyAdvisorCommand.class
})
public final class EdgeCommand {
    private EdgeCommand() {}

    @Command(
            name = "list",
            aliases = "ls",
            description = "List entities, e.g. identities, services, edge-routers.",
            customSynopsis = {
                "${COMMAND-FULL-NAME} [-j] TYPE [FILTER]",
                "   or: ${COMMAND-FULL-NAME} [-j] TYPE RELATED NAME [FILTER]"
            },
            footer = {
                "",
                "With RELATED and NAME after the type, lists the entities related to one entity, e.g."
                        + " 'identity services alice' or 'service terminators web'."
            })
    static final class ListEntities implements Runnable {
        @Parameters(index = "0", paramLabel = "TYPE", description = "One of " + Collections.LISTED + ".")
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

        @Mixin
        JsonOutput json = new JsonOutput();

        /** Refuses a filter of several words without quotes, which looks like a list of one entity. */
        static void requireList(String filter, String owner, String ownFilter) {
            if (!owner.isEmpty() && filter.matches("limit|skip|sort|.*[^a-z-].*")
                    || !ownFilter.isEmpty() && owner.matches("(?i)[=<>!].*|i?contains|in|between|not")) {
                throw new CommandFailure("quote the filter: '"
                        + String.join(" ", filter, owner, ownFilter).strip() + "'");
            }
        }

        @Override
        public void run() {
            requireList(filter, owner, ownFilter);
            ManagementClient client = SavedLogin.load().client();
            String collection = Collections.of(type);
            JsonNode answer = owner.isEmpty()
                    ? client.list(collection, filter)
                    : client.list(collection + "/" + client.resolve(collection, owner) + "/" + filter, ownFilter);
            if (json.isRequested()) {
                System.out.println(answer.toPrettyString());
                return;
            }

            if (answer.path("data").isObject()) {
                // Such an answer, as that of 'summary', is one object and no list of entities.
                Table values = new Table("NAME", "VALUE");
                answer.path("data")
                        .properties()
                        .forEach(field -> values.add(
                                field.getKey(),
                                field.getValue().isValueNode()
                                        ? field.getValue().asText()
                                        : field.getValue().toString()));
                values.print(System.out);
                return;
            }
            Table table = new Table("ID", "NAME", "MORE");
            for (JsonNode e : answer.path("data")) {
                // Lists of role attributes have texts.
                if (e.isTextual()) {
                    table.add("", e.asText(), "");
                } else {
                    table.add(e.path("id").asText(), e.path("name").asText(""), summary(e));
                }
            }
            table.print(System.out);
            JsonNode page = answer.path("meta").path("pagination");
            long shown = answer.path("data").size();
            long offset = page.path("offset").asLong();
            System.out.printf(
                    Locale.ROOT,
                    "results: %d-%d of %d%n",
                    shown == 0 ? 0 : offset + 1,
                    offset + shown,
                    page.path("totalCount").asLong());
        }

        /** Shows the fields that distinguish entities best. Each kind has some of them. */
        static String summary(JsonNode e) {
            List<String> out = new ArrayList<>();
            if (e.path("disabled").asBoolean()) {
                String until = e.path("disabledUntil").asText("");
                out.add(until.isEmpty() ? "disabled" : "disabled until " + until);
            }
            for (String field : List.of(
                    "type",
                    "typeId",
                    "identity",
                    "service",
                    "config",
                    "configType",
                    "edgeRouter",
                    "isAdmin",
                    "isOnline",
                    "isVerified",
                    "hostname",
                    "roleAttributes",
                    "semantic",
                    "identityRoles",
                    "serviceRoles",
                    "edgeRouterRoles",
                    "encryptionRequired",
                    "binding",
                    "address",
                    "method",
                    "username",
                    "issuer",
                    "enabled",
                    "expiresAt")) {
                JsonNode v = field.equals("typeId") && e.has("type") ? MissingNode.getInstance() : e.path(field);
                if (v.isObject()) {
                    v = v.path("name");
                }
                if (v.isArray()) {
                    List<String> items = new ArrayList<>();
                    for (Iterator<JsonNode> i = v.elements(); i.hasNext(); ) {
                        items.add(i.next().asText());
                    }
                    if (!items.isEmpty()) {
                        out.add(field + "=" + String.join(",", items));
                    }
                } else if (!v.isMissingNode() && !v.isNull() && !v.asText().isEmpty()) {
                    out.add(field + "=" + v.asText());
                }
            }
            return String.join(" ", out);
        }
    }

    @Command(name = "delete", description = "Delete entities by name or id. Names that do not exist are skipped.")
    static final class Delete implements Runnable {
        @Parameters(
                index = "0",
                paramLabel = "TYPE",
                description = "Entity type, e.g. identity, service, service-policy.")
        String type = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "NAME",
                description =
                        "Names or ids; or 'where' and a filter, which deletes the first 10 matches unless it sets a"
                                + " 'limit'.")
        List<String> names = List.of();

        @Option(names = "--ignore-missing", description = "Also skip ids that do not exist.")
        boolean ignoreMissing;

        @Override
        public void run() {
            delete(new RefreshingLogin(SavedLogin.load()));
        }

        /** @param login a valid client for each request, because many deletions take longer than an access token is valid */
        void delete(Supplier<ManagementClient> login) {
            String collection = Collections.of(type);
            if (names.size() > 1 && names.get(0).equals("where")) {
                String filter = String.join(" ", names.subList(1, names.size()));
                requireCondition(filter);
                for (JsonNode found : login.get().list(collection, filter).path("data")) {
                    String id = found.path("id").asText();
                    // Another administrator may have deleted it meanwhile.
                    report(
                            login.get().deleteIfPresent(collection, id),
                            found.path("name").asText(id));
                }
                return;
            }
            for (String name : names) {
                // Scripts begin with a clean-up, also when there is nothing to delete. OpenZiti forgives missing names,
                // too.
                if (ignoreMissing || ManagementClient.hasNames(collection) && !name.startsWith("id:")) {
                    Optional<String> id = login.get().find(collection, name);
                    report(id.isPresent() && login.get().deleteIfPresent(collection, id.get()), name);
                } else {
                    String id = login.get().resolve(collection, name);
                    login.get().delete(collection, id);
                    report(true, name);
                }
            }
        }

        /** Refuses a filter whose condition was an empty variable of a script. It would select every entity. */
        private static void requireCondition(String filter) {
            if (filter.matches("(?i)\\s*|\\s+(limit|skip|sort)\\s.*")) {
                throw new CommandFailure("the filter after 'where' has no condition, so it matches every entity: '"
                        + filter + "'. Use 'true' as the condition if you mean that");
            }
        }

        private static void report(boolean deleted, String name) {
            System.out.println((deleted ? "deleted " : "does not exist: ") + name);
        }
    }
}
