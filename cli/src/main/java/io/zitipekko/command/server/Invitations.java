package io.zitipekko.command.server;

import static io.zitipekko.management.ManagementClient.quoted;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.type.Ephemeral;
import io.zitipekko.actors.model.type.trust.AllowedNames;
import io.zitipekko.bodies.DownloadsBody;
import io.zitipekko.bodies.EnrollmentKeyBody;
import io.zitipekko.bodies.InvitationBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.LocalGroups;
import io.zitipekko.command.Table;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.transport.text.GoDuration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates, lists and revokes enrollment tokens over the management API. A call that failed half-way can be repeated.
 *
 * @param note gets the side effects that the user should know of
 */
record Invitations(ManagementClient client, Consumer<String> note) {
    private static final String IDENTITIES = "identities";
    private static final String ROUTERS = "edge-routers";
    private static final String ENROLLMENTS = "enrollments";
    private static final String KEYS = "enrollment-keys";
    private static final int PAGE = 500;

    /** The token of a new identity, or a new token for an existing one. */
    String identity(String name, Invitation wanted) {
        // 'explain' gives the id if the name would not survive a terminal.
        Optional<JsonNode> found = name.startsWith("id:")
                ? Optional.of(client.get(IDENTITIES + "/" + client.resolve(IDENTITIES, name)))
                : named(IDENTITIES, name);
        ObjectNode fields = roles(wanted);
        wanted.ephemeral().ifPresent(timeout -> {
            // The API replaces tags as a whole.
            ObjectNode tags = fields.putObject("tags");
            found.ifPresent(identity ->
                    identity.path("tags").properties().forEach(tag -> tags.set(tag.getKey(), tag.getValue())));
            tags.put(Ephemeral.TAG, GoDuration.text(timeout));
        });
        if (found.isEmpty()) {
            if (wanted.reEnroll()) {
                throw unknown("identity", name, "'list identities', or for a person's device 'list people'");
            }
            fields.put("name", name).put("type", "Default").put("isAdmin", false);
            return token(client.create(IDENTITIES, fields).path("id").asText(), wanted);
        }
        JsonNode identity = found.get();
        String id = identity.path("id").asText();
        if (identity.path("typeId").asText().equals("Router")) {
            throw new CommandFailure("'" + name + "' is a router: add --router, or choose another name");
        }
        JsonNode authenticators = client.get(IDENTITIES + "/" + id + "/authenticators");
        if (!authenticators.isEmpty() && !wanted.reEnroll()) {
            throw enrolled("identity", name);
        }
        if (identity.path("disabled").asBoolean()) {
            note.accept("'" + name + "' is revoked, so it can log in only after 'revoke --undo'");
        }
        if (!fields.isEmpty()) {
            client.patch(IDENTITIES, id, fields);
        }
        String token = token(id, wanted);
        for (JsonNode authenticator : authenticators) {
            if (authenticator.path("method").asText().equals("cert")) {
                client.delete("authenticators", authenticator.path("id").asText());
                note.accept("the certificate of '" + name + "' is revoked");
            }
        }
        if (wanted.reEnroll()) {
            warnOfThirdParties(identity, authenticators);
        }
        String roles =
                wanted.roles().isEmpty() ? texts(identity.path("roleAttributes")) : String.join(",", wanted.roles());
        note.accept("this token is for the existing "
                + (identity.path("isAdmin").asBoolean() ? "administrator" : "identity")
                + " '" + identity.path("name").asText() + "', with "
                + (roles.isEmpty() ? "no roles" : "the roles " + roles)
                + "; its earlier tokens no longer work");
        return token;
    }

    /** The network cannot revoke what a third party vouches for. */
    private void warnOfThirdParties(JsonNode identity, JsonNode authenticators) {
        String externalId =
                Objects.requireNonNullElse(identity.path("externalId").textValue(), "");
        if (!externalId.isEmpty()) {
            note.accept("warning: a certificate or a JWT with the external ID '" + externalId
                    + "' still logs in as this identity. If that was stolen, run 'revoke "
                    + Launcher.quoted(identity.path("name").asText()) + "', and invite another name");
        }
        if (authenticators
                .valueStream()
                .anyMatch(each -> each.path("method").asText().equals("cert")
                        && !each.path("isIssuedByNetwork").asBoolean(true))) {
            note.accept("warning: the former certificate is a third party's, and can enroll again while its CA has"
                    + " auto-enrollment. 'edge update ca NAME --autoca=false' ends that");
        }
    }

    /**
     * The token of a person's new device.
     *
     * @param groups null keeps the person's
     * @param provider null lets the controller choose by the address
     * @param force whether to add a person whom nobody at the provider could claim now
     */
    String device(
            String person,
            String label,
            @Nullable List<String> groups,
            @Nullable String provider,
            boolean force,
            Invitation wanted) {
        InvitationBody.Request body = new InvitationBody.Request(
                person,
                Instant.parse(wanted.expiresAt()),
                Optional.ofNullable(groups).map(LocalGroups::keys),
                Optional.of(label),
                Optional.of(wanted.roles()),
                Optional.ofNullable(provider),
                Optional.of(true).filter(_ -> force));
        InvitationBody device =
                Bodies.read(client.network("POST", "people/invite", Bodies.json(body)), InvitationBody.class);
        device.person()
                .ifPresent(owner -> note.accept(LocalGroups.describe(owner) + "; this token is for device number "
                        + owner.devices().size()));
        Optional.ofNullable(device.notice()).ifPresent(note);
        return device.jwt();
    }

    private String token(String identity, Invitation wanted) {
        for (JsonNode enrollment : pending("identity", identity)) {
            if (enrollment.path("method").asText().equals("ott")) {
                return refreshed(enrollment, wanted);
            }
        }
        ObjectNode body =
                object().put("method", "ott").put("identityId", identity).put("expiresAt", wanted.expiresAt());
        return jwt(client.create(ENROLLMENTS, body));
    }

    /**
     * The token of a new router that can also host services, or a new token for an existing router.
     *
     * @param hosts the only names that its certificates may have from now on; empty changes nothing
     */
    String router(String name, List<String> hosts, Invitation wanted) {
        Optional<JsonNode> found = named(ROUTERS, name);
        String id;
        if (found.isEmpty()) {
            if (named(IDENTITIES, name).isPresent()) {
                throw new CommandFailure("'" + name + "' is an identity: choose another name for the router");
            }
            if (wanted.reEnroll()) {
                throw unknown("router", name, "'list edge-routers'");
            }
            id = client.create(ROUTERS, roles(wanted).put("name", name).put("isTunnelerEnabled", true))
                    .path("id")
                    .asText();
            fixNames(id, name, hosts);
        } else {
            id = found.get().path("id").asText();
            boolean enrolled = found.get().path("isVerified").asBoolean();
            if (enrolled && !wanted.reEnroll()) {
                throw enrolled("router", name);
            }
            fixNames(id, name, hosts);
            if (!wanted.roles().isEmpty()) {
                client.patch(ROUTERS, id, roles(wanted));
            }
            client.create(ROUTERS + "/" + id + "/re-enroll", object());
            note.accept("this token is for the existing router '" + name + "'; its "
                    + (enrolled ? "certificate is revoked" : "earlier tokens no longer work"));
        }
        return refreshed(pending("edgeRouter", id).path(0), wanted);
    }

    /** Inviting also works at OpenZiti's controller, which cannot fix the names. */
    private void fixNames(String id, String name, List<String> hosts) {
        if (hosts.isEmpty()) {
            return;
        }
        ObjectNode fields = object().put("name", name);
        hosts.forEach(fields.putArray(AllowedNames.FIELD)::add);
        client.patch(ROUTERS, id, fields);
        if (!client.get(ROUTERS + "/" + id).has(AllowedNames.FIELD)) {
            note.accept("router '" + name + "' may request other names than " + String.join(", ", hosts)
                    + ", because only a ziti-pekko controller can fix them");
        }
    }

    private static CommandFailure enrolled(String kind, String name) {
        return new CommandFailure(
                kind + " '" + name + "' is already enrolled: to revoke its certificate and get a new token,"
                        + " add --re-enroll; for another machine, choose another name");
    }

    /** Whoever re-enrolls wants a certificate revoked. A new entity would look like success, and revoke nothing. */
    private static CommandFailure unknown(String kind, String name, String lists) {
        return new CommandFailure("there is no " + kind + " '" + name + "' to re-enroll: find its name with " + lists
                + "; to invite a new one, leave out --re-enroll");
    }

    /** The token of a new enrollment key. */
    String key(String name, int uses, Invitation wanted) {
        if (named(KEYS, name).isPresent()) {
            throw new CommandFailure(
                    "the enrollment key '" + name + "' exists, and its token cannot be shown again: revoke it"
                            + " with 'invite --revoke', or choose another name");
        }
        EnrollmentKeyBody.Create body = new EnrollmentKeyBody.Create(
                Optional.empty(),
                uses,
                name,
                Instant.parse(wanted.expiresAt()),
                Optional.of(wanted.roles()),
                wanted.ephemeral().map(GoDuration::text));
        return Bodies.read(client.create(KEYS, body), EnrollmentKeyBody.Created.class)
                .jwt();
    }

    /** Revokes the key and the unused tokens of this name. Identities and routers stay. */
    void revoke(String name) {
        Optional<JsonNode> key = named(KEYS, name);
        key.ifPresent(found -> client.delete(KEYS, found.path("id").asText()));
        List<JsonNode> enrollments = new ArrayList<>();
        named(IDENTITIES, name)
                .ifPresent(
                        found -> pending("identity", found.path("id").asText()).forEach(enrollments::add));
        named(ROUTERS, name)
                .ifPresent(found ->
                        pending("edgeRouter", found.path("id").asText()).forEach(enrollments::add));
        if (key.isEmpty() && enrollments.isEmpty()) {
            throw new CommandFailure(
                    "'" + name + "' has no unused token and is no enrollment key: see 'invite --list'. To remove"
                            + " an enrolled identity, use 'edge delete identity'");
        }
        enrollments.forEach(
                enrollment -> client.delete(ENROLLMENTS, enrollment.path("id").asText()));
    }

    /** The lines that install the client, by system. The token works without them, so a failure is only a note. */
    Map<String, String> installLines() {
        try {
            return Bodies.read(client.getIfPresent("downloads"), DownloadsBody.class)
                    .install();
        } catch (ManagementException e) {
            note.accept("cannot tell how to install the client: " + e.getMessage());
            return Map.of();
        }
    }

    /** All keys and unused tokens. */
    Table list() {
        Table table = new Table("NAME", "KIND", "USES", "EXPIRES", "KEY ROLES", "EPHEMERAL");
        each(KEYS, json -> {
            EnrollmentKeyBody key = Bodies.read(json, EnrollmentKeyBody.class);
            table.add(
                    key.name(),
                    "key",
                    key.uses() + " of " + key.maxUses(),
                    expiry(key.expiresAt()),
                    String.join(",", key.roleAttributes()),
                    Objects.toString(key.ephemeralTimeout(), ""));
        });
        each(ENROLLMENTS, enrollment -> {
            String owner = enrollment.has("identity")
                    ? "identity"
                    : enrollment.has("edgeRouter") ? "edgeRouter" : "transitRouter";
            table.add(
                    enrollment.path(owner).path("name").asText(),
                    owner.equals("identity") ? owner : "router",
                    "0 of 1",
                    expiry(Instant.parse(enrollment.path("expiresAt").asText())),
                    "",
                    "");
        });
        return table;
    }

    private static String expiry(Instant end) {
        return end.truncatedTo(ChronoUnit.SECONDS) + (end.isAfter(Instant.now()) ? "" : " (expired)");
    }

    private void each(String collection, Consumer<JsonNode> action) {
        JsonNode page;
        int skip = 0;
        do {
            page = client.list(collection, "true skip " + skip + " limit " + PAGE)
                    .path("data");
            page.forEach(action);
            skip += PAGE;
        } while (page.size() == PAGE);
    }

    private Optional<JsonNode> named(String collection, String name) {
        return Optional.ofNullable(
                client.list(collection, "name=" + quoted(name)).path("data").get(0));
    }

    private JsonNode pending(String owner, String id) {
        return client.list(ENROLLMENTS, owner + "=" + quoted(id)).path("data");
    }

    private String refreshed(JsonNode enrollment, Invitation wanted) {
        client.create(
                ENROLLMENTS + "/" + enrollment.path("id").asText() + "/refresh",
                object().put("expiresAt", wanted.expiresAt()));
        return jwt(enrollment);
    }

    private String jwt(JsonNode enrollment) {
        String jwt = client.get(ENROLLMENTS + "/" + enrollment.path("id").asText())
                .path("jwt")
                .asText();
        if (jwt.isEmpty()) {
            throw new CommandFailure("this login may not read the token: log in as an administrator");
        }
        return jwt;
    }

    private static ObjectNode roles(Invitation wanted) {
        ObjectNode fields = object();
        if (!wanted.roles().isEmpty()) {
            wanted.roles().forEach(fields.putArray("roleAttributes")::add);
        }
        return fields;
    }

    private static String texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(text -> texts.add(text.asText()));
        return String.join(",", texts);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
