package io.zitipekko.command.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.TerminalText;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.transport.text.Explanation;
import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The API that a command calls: the client API as an identity, or the management API with the saved login. Never the
 * tunneler's socket, through which any local user could speak in the name of the machine's owner. Calls block, and return
 * the answer's {@code data}.
 */
record RequestApi(Function<String, JsonNode> get, BiFunction<String, ObjectNode, JsonNode> post) {
    static final String COLLECTION = "access-requests";

    /** The controller's message follows this code, and needs no more words. */
    private static final String REFUSED = "ACCESS_REQUEST_REFUSED: ";

    /** @param file null for the identity of {@code up} */
    static <T> T asIdentity(@Nullable Path file, Function<RequestApi, T> task) {
        return Applications.once(
                file == null ? UpIdentity.file() : file, new CredentialOptions(), ziti -> new RequestApi(
                                path -> Foreground.await(ziti.get(path)),
                                (path, body) -> Foreground.await(ziti.post(path, body)))
                        .run(task));
    }

    /** Without a file, an administrator's login comes before the identity of {@code up}. */
    static <T> T asAnyone(@Nullable Path file, Function<RequestApi, T> task) {
        if (file != null || !SavedLogin.isChosen()) {
            return asIdentity(file, task);
        }
        ManagementClient client = SavedLogin.load().client();
        return new RequestApi(client::get, client::create).run(task);
    }

    private <T> T run(Function<RequestApi, T> task) {
        try {
            return task.apply(this);
        } catch (CommandFailure | ManagementException e) {
            String message = Explanation.of(e);
            int code = message.indexOf(REFUSED);
            throw code < 0 ? e : new CommandFailure(TerminalText.line(message.substring(code + REFUSED.length())));
        }
    }
}
