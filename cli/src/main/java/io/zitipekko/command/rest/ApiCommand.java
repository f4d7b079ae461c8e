package io.zitipekko.command.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.edge.login.RefreshingLogin;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.auth.Refusal;
import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code api}: prints each page before it asks for the next. */
@Command(
        name = "api",
        description = "Call any operation of the REST APIs with the saved login. Prints the response's body.",
        footer = {
            "",
            "'api GET openapi.json' describes all operations.",
            "Exits with 1 if the request fails or is refused, and with 2 if an argument is wrong."
        })
public final class ApiCommand implements Runnable {
    private static final Set<String> WITH_BODY = Set.of("POST", "PUT", "PATCH");
    private static final Pattern HEADER = Pattern.compile("([\\w-]+):([ -~]*)");

    /** A scheme or a host. The token is only for the controllers of the login. */
    private static final Pattern URL = Pattern.compile("(?s)([a-zA-Z][\\w+.-]*:|[/\\\\]{2}).*");

    @Parameters(index = "0", paramLabel = "METHOD", description = "GET, POST, PUT, PATCH or DELETE.")
    String method = "";

    @Parameters(
            index = "1",
            paramLabel = "PATH",
            description =
                    "A path of the management API, such as identities/ID, or a whole one, such as /fabric/v1/links."
                            + " It may have a query.")
    String path = "";

    @Mixin
    RequestFields fields = new RequestFields();

    @Option(
            names = "--input",
            paramLabel = "FILE",
            description = "Send this file as the body; - for standard input. Fields then go into the query.")
    @Nullable
    String input;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "'NAME: VALUE'",
            description = "Add a header. Repeatable.")
    List<String> headers = new ArrayList<>();

    @Option(
            names = "--paginate",
            description = "Get all pages of a list or of the history, and print one JSON document for each.")
    boolean paginate;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        method = method.toUpperCase(Locale.ROOT);
        String body;
        Map<String, String> sent;
        Optional<Target> next;
        try {
            checkArguments();
            boolean inBody = input == null && WITH_BODY.contains(method);
            body = inBody ? fields.json() : input == null ? null : RequestFields.read(input);
            sent = headers(body != null);
            Target target = Target.of(path).plus(inBody ? List.of() : fields.parameters());
            next = Optional.of(paginate ? target.inLargePages() : target);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), TerminalText.line(String.valueOf(e.getMessage())), e);
        }
        RefreshingLogin login = new RefreshingLogin(SavedLogin.load());
        while (next.isPresent()) {
            Target target = next.get();
            JsonNode page = print(login.get().request(method, target.toString(), body, sent), target);
            next = paginate ? target.after(page) : Optional.empty();
        }
    }

    private void checkArguments() {
        if (!WITH_BODY.contains(method) && !Set.of("GET", "DELETE").contains(method)) {
            throw new IllegalArgumentException("method '" + method + "' (expected: GET, POST, PUT, PATCH or DELETE)");
        }
        if (URL.matcher(path).matches()) {
            throw new IllegalArgumentException(
                    "PATH is a URL (expected: a path such as identities): the saved login chooses the controller");
        }
        if (input != null && method.equals("GET")) {
            throw new IllegalArgumentException("--input does not work with GET, which has no body");
        }
        if (paginate && !method.equals("GET")) {
            throw new IllegalArgumentException("--paginate works only with GET");
        }
    }

    private Map<String, String> headers(boolean hasBody) {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.put("Accept", "application/json, */*;q=0.5");
        if (hasBody) {
            all.put("Content-Type", "application/json");
        }
        for (String header : headers) {
            Matcher parts = HEADER.matcher(header);
            if (!parts.matches()) {
                // Its value may be a secret.
                throw new IllegalArgumentException("a header is not 'NAME: VALUE' in ASCII");
            }
            all.put(parts.group(1), parts.group(2).strip());
        }
        return all;
    }

    /** Also prints a refusal, whose code a script may need. */
    private JsonNode print(ManagementClient.Response response, Target target) {
        HttpAnswer http = response.http();
        JsonNode json = response.json();
        if (!json.isMissingNode()) {
            Invocation.out().println(JsonOutput.text(json));
        } else if (http.body().contains("\uFFFD")) {
            throw new CommandFailure("the response is binary: get it with curl and 'login token'");
        } else {
            http.body().lines().map(TerminalText::lines).forEach(Invocation.out()::println);
        }
        if (http.status() >= 300) {
            throw new CommandFailure(Refusal.of(http.status(), json).text(method + " " + target.path()));
        }
        if (Invocation.out().checkError()) {
            throw new CommandFailure("the output is incomplete, because it could not be written");
        }
        return json;
    }
}
