package io.zitipekko.command.ops;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.command.edge.Given;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.Explanation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/** Entities that are deleted when the command ends, also by Ctrl-C. */
final class TemporaryEntities implements AutoCloseable {
    private record Made(String collection, String id, String name) {}

    private final Supplier<ManagementClient> login;
    private final Deque<Made> made = new ArrayDeque<>();
    private boolean closed;

    TemporaryEntities(Supplier<ManagementClient> login) {
        this.login = login;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "clean-up"));
    }

    synchronized boolean exists(String collection, String name) {
        return login.get().find(collection, "name:" + name).isPresent();
    }

    synchronized void deleteNamed(String collection, String... names) {
        for (String name : names) {
            login.get()
                    .find(collection, "name:" + name)
                    .ifPresent(id -> login.get().deleteIfPresent(collection, id));
        }
    }

    /** Its name is also its role attribute. */
    void service(String name) {
        create("services", named(name).put("encryptionRequired", true).put("roleAttributes", List.of(name)));
    }

    void policy(String name, String type, String identities, String services) {
        create(
                "service-policies",
                named(name)
                        .put("type", type)
                        .put("semantic", "AllOf")
                        .put("identityRoles", List.of("#" + identities))
                        .put("serviceRoles", List.of("#" + services)));
    }

    /** Creates and enrolls an identity. */
    synchronized ZitiIdentityFile identity(String name, String attribute) {
        String id = create(
                "identities",
                named(name)
                        .put("type", "Default")
                        .put("isAdmin", false)
                        .put("enrollment.ott", true)
                        .put("roleAttributes", List.of(attribute)));
        return Enrollment.withOneTimeToken(
                login.get().get("identities/" + id).at("/enrollment/ott/jwt").asText());
    }

    private static Given named(String name) {
        return new Given(JsonNodeFactory.instance.objectNode()).put("name", name);
    }

    private synchronized String create(String collection, Given fields) {
        String name = fields.body().path("name").asText();
        if (closed) {
            throw new CommandFailure("interrupted");
        }
        if (exists(collection, name)) {
            throw new CommandFailure("'" + name + "' already exists: choose another --prefix, or add --cleanup");
        }
        String id = login.get().create(collection, fields.body()).path("id").asText();
        made.push(new Made(collection, id, name));
        return id;
    }

    @Override
    public synchronized void close() {
        closed = true;
        for (Made one = made.poll(); one != null; one = made.poll()) {
            try {
                login.get().deleteIfPresent(one.collection(), one.id());
            } catch (ManagementException | CommandFailure e) {
                Invocation.err()
                        .println("'" + one.name() + "' could not be deleted: " + TerminalText.line(Explanation.of(e)));
            }
        }
    }
}
