package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.ProgramName;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge policy-advisor}: explains why an identity can use a service or cannot. Its result lines are those of OpenZiti's command. */
@Command(
        name = "policy-advisor",
        description = "Check which identities can use which services, and report what is missing.",
        subcommands = {PolicyAdvisorCommand.OfIdentities.class, PolicyAdvisorCommand.OfServices.class})
final class PolicyAdvisorCommand {
    private static final String IDENTITIES = "identities";
    private static final String SERVICES = "services";
    private static final int PAGE = 500;
    private static final Set<Integer> NOT_PERMITTED = Set.of(401, 403);

    private PolicyAdvisorCommand() {}

    abstract static class Advice implements Runnable {
        @Mixin
        JsonOutput json = new JsonOutput();

        @Option(
                names = {"-q", "--quiet"},
                description = "Do not print the legend.")
        boolean quiet;

        /**
         * Prints a result for each pair of an entity and a partner that a service policy connects.
         *
         * @param login a valid client for each request, because many pairs take longer than an access token is valid
         * @param entity name or id; empty for all
         * @param partner name or id; empty for all
         */
        void advise(
                Supplier<ManagementClient> login, String collection, String entity, String partners, String partner) {
            if (!partner.isEmpty()) {
                JsonNode one = one(login, collection, entity);
                JsonNode other = one(login, partners, partner);
                explain();
                print(login, collection, one, other, true);
                return;
            }
            List<JsonNode> entities =
                    entity.isEmpty() ? all(login, collection) : List.of(one(login, collection, entity));
            explain();
            for (JsonNode one : entities) {
                List<JsonNode> others =
                        all(login, collection + "/" + one.path("id").asText() + "/" + partners);
                others.forEach(other -> print(login, collection, one, other, false));
                if (others.isEmpty() && !json.isRequested()) {
                    Invocation.out()
                            .println("ERROR: " + one.path("name").asText() + "\n  - no service policy links it to any "
                                    + partners + "\n");
                }
            }
        }

        private void explain() {
            if (!quiet && !json.isRequested()) {
                Invocation.out().println("""
                        STATUS: identity (its edge routers) -> service (its edge routers) Common Routers: (online/all) Dial: Y or N Bind: Y or N
                        MAYBE names what cannot be checked. An identity need not be online, and a host need not have bound the service.
                        The server behind a host is tried only if you name both the identity and the service.
                        """);
            }
        }

        /** @param trial whether the host gets a trial connection. A whole list must not connect to every server */
        private void print(
                Supplier<ManagementClient> login, String collection, JsonNode one, JsonNode other, boolean trial) {
            JsonNode identity = collection.equals(IDENTITIES) ? one : other;
            JsonNode service = collection.equals(IDENTITIES) ? other : one;
            JsonNode advice = login.get()
                    .get(IDENTITIES + "/" + identity.path("id").asText() + "/policy-advice/"
                            + service.path("id").asText());
            if (json.isRequested()) {
                json.printData(advice);
                return;
            }
            List<Finding> findings = ofPolicies(advice, identity);
            if (findings.isEmpty()) {
                String pair = "identity=id:"
                        + URLEncoder.encode(identity.path("id").asText(), StandardCharsets.UTF_8) + "&service=id:"
                        + URLEncoder.encode(service.path("id").asText(), StandardCharsets.UTF_8);
                if (advice.path("isDialAllowed").asBoolean()) {
                    findings.addAll(explained(login, "diagnosis/explain?trial=" + trial + "&" + pair, advice));
                }
                if (advice.path("isBindAllowed").asBoolean()) {
                    findings.addAll(explained(login, "diagnosis/hosting?" + pair, advice));
                }
            }
            Invocation.out().println(result(advice, findings));
        }

        private static JsonNode one(Supplier<ManagementClient> login, String collection, String entity) {
            String id = login.get().resolve(collection, entity);
            return login.get().get(collection + "/" + id);
        }

        private static List<JsonNode> all(Supplier<ManagementClient> login, String collection) {
            List<JsonNode> found = new ArrayList<>();
            int before;
            do {
                before = found.size();
                login.get()
                        .list(collection, "true skip " + before + " limit " + PAGE)
                        .path("data")
                        .forEach(found::add);
            } while (found.size() == before + PAGE);
            return found;
        }
    }

    /** @param certain false if it cannot be checked */
    private record Finding(boolean certain, String text) {}

    /** What the fields that OpenZiti's controllers have rule out. They cannot show that anything works. */
    private static List<Finding> ofPolicies(JsonNode advice, JsonNode identity) {
        int ofIdentity = advice.path("identityRouterCount").asInt();
        int ofService = advice.path("serviceRouterCount").asInt();
        List<String> missing = new ArrayList<>();
        if (identity.path("disabled").asBoolean()) {
            missing.add("the identity is disabled, so it cannot log in");
        }
        if (!advice.path("isDialAllowed").asBoolean()
                && !advice.path("isBindAllowed").asBoolean()) {
            missing.add("no service policy lets the identity dial or bind the service");
        }
        if (ofIdentity == 0) {
            missing.add("no edge router policy gives the identity an edge router");
        }
        if (ofService == 0) {
            missing.add("no service edge router policy gives the service an edge router");
        }
        if (ofIdentity > 0 && ofService > 0 && advice.path("commonRouters").isEmpty()) {
            missing.add("the identity and the service have no edge router in common: change one of the two router"
                    + " policies");
        }
        return missing.stream().map(text -> new Finding(true, text)).collect(Collectors.toCollection(ArrayList::new));
    }

    /** The controller's own verdict. OpenZiti's controllers give none, and it needs the right to read everything. */
    private static List<Finding> explained(Supplier<ManagementClient> login, String path, JsonNode advice) {
        JsonNode explained;
        try {
            explained = login.get().getIfPresent(path);
        } catch (ManagementException e) {
            if (!NOT_PERMITTED.contains(e.status())) {
                throw e;
            }
            return List.of(
                    unchecked(advice, "you may not ask for more: that needs an administrator, or admin_readonly"));
        }
        if (explained.isMissingNode()) {
            return List.of(unchecked(advice, "this controller does not tell more"));
        }
        return Bodies.read(explained, ExplanationBody.class).steps().stream()
                .filter(step -> !step.result().equals("ok"))
                // Advice on policies also holds for an identity that is offline.
                .filter(step -> !(step.step().equals("client") && step.result().equals("unknown")))
                .map(step -> new Finding(step.result().equals("failed"), PlainText.of(step.text())))
                .toList();
    }

    private static Finding unchecked(JsonNode advice, String why) {
        return online(advice) == 0
                ? new Finding(true, "all common edge routers are offline")
                : new Finding(
                        false, "the policies allow it, but the login and the posture are not checked, because " + why);
    }

    private static long online(JsonNode advice) {
        return advice.path("commonRouters")
                .valueStream()
                .filter(router -> router.path("isOnline").asBoolean())
                .count();
    }

    /** The result with a line for each finding. */
    private static String result(JsonNode advice, List<Finding> findings) {
        boolean dial = advice.path("isDialAllowed").asBoolean();
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "%s: %s (%d) -> %s (%d) Common Routers: (%d/%d) Dial: %s Bind: %s ",
                findings.isEmpty() ? "OKAY " : findings.stream().anyMatch(Finding::certain) ? "ERROR" : "MAYBE",
                advice.path("identity").path("name").asText(),
                advice.path("identityRouterCount").asInt(),
                advice.path("service").path("name").asText(),
                advice.path("serviceRouterCount").asInt(),
                online(advice),
                advice.path("commonRouters").size(),
                dial ? "Y" : "N",
                advice.path("isBindAllowed").asBoolean() ? "Y" : "N"));
        findings.stream().distinct().forEach(each -> text.append("\n  - ").append(each.text()));
        if (dial && !findings.isEmpty()) {
            text.append("\n  - '" + ProgramName.typed() + " explain IDENTITY SERVICE' shows each step and the fix");
        }
        return text.append('\n').toString();
    }

    @Command(name = "identities", description = "Check which services an identity can use.")
    static final class OfIdentities extends Advice {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "IDENTITY",
                description = "Name or id (default: all identities).")
        String identity = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "SERVICE",
                description = "Name or id (default: all services that policies grant to the identity).")
        String service = "";

        @Override
        public void run() {
            advise(new RefreshingLogin(SavedLogin.load()), IDENTITIES, identity, SERVICES, service);
        }
    }

    @Command(name = "services", description = "Check which identities can use a service.")
    static final class OfServices extends Advice {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "SERVICE",
                description = "Name or id (default: all services).")
        String service = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "IDENTITY",
                description = "Name or id (default: all identities that policies grant the service to).")
        String identity = "";

        @Override
        public void run() {
            advise(new RefreshingLogin(SavedLogin.load()), SERVICES, service, IDENTITIES, identity);
        }
    }
}
