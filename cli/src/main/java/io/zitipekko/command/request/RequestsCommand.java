package io.zitipekko.command.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.TableOutput;
import io.zitipekko.command.local.NetworkOption;
import io.zitipekko.terminal.Invocation;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code requests}: lists access requests, oldest first. */
@Command(
        name = "requests",
        description = "List your access requests and those that you may decide. An administrator sees all.")
public final class RequestsCommand implements Runnable {
    private static final int PAGE = 500;

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "List as this identity (default: the saved login, or else the identity of 'up').")
    @Nullable
    Path file;

    @Mixin
    NetworkOption network = new NetworkOption();

    @Mixin
    JsonOutput json = new JsonOutput();

    @Mixin
    TableOutput output = new TableOutput();

    @Override
    public void run() {
        ArrayNode requests = RequestApi.asAnyone(file, network, RequestsCommand::all);
        if (json.isRequested()) {
            json.printData(requests);
        } else if (requests.isEmpty() && !output.isCsv()) {
            Invocation.out().println("No requests.");
        } else {
            List<ShownRequest> shown =
                    requests.valueStream().map(ShownRequest::new).toList();
            output.print(Table.of(ShownRequest.COLUMNS, shown));
            shown.stream()
                    .filter(request -> request.status().equals("pending"))
                    .forEach(request -> request.printWarning(request.id() + ": "));
        }
    }

    private static ArrayNode all(RequestApi api) {
        ArrayNode requests = JsonNodeFactory.instance.arrayNode();
        JsonNode page;
        do {
            page = api.get()
                    .apply(RequestApi.COLLECTION + "?sort=createdAt&limit=" + PAGE + "&offset=" + requests.size());
            page.forEach(requests::add);
        } while (page.size() == PAGE);
        return requests;
    }
}
