package io.zitipekko.command.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.HistoryPageBody;
import io.zitipekko.bodies.HistoryRecordBody;
import io.zitipekko.bodies.NamedBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.TableOutput;
import io.zitipekko.command.application.Applications;
import io.zitipekko.command.credentials.CredentialOptions;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.local.NetworkOption;
import io.zitipekko.command.local.UpIdentity;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code history}: reads the records a page at a time, and prints each page before it asks for the next. */
@Command(
        name = "history",
        description = "Show who reached what, newest first. Also refusals, logins, requests, grants and changes.",
        footer = {
            "",
            "An administrator gets all records. Where 'up' has run, or with -i, you get those of your own devices.",
            "Gaps are reported on standard error, or in the JSON. Exits with 3 if the records of a controller are missing."
        })
public final class HistoryCommand implements Callable<Integer> {
    private static final int INCOMPLETE = 3;
    private static final int ROWS_OF_A_TABLE = 100;
    private static final int PAGE = 500;

    @Mixin
    HistoryFilter filter = new HistoryFilter();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Print at most N rows (default: " + ROWS_OF_A_TABLE + " in a table, otherwise all).")
    @Nullable
    Long limit;

    @Option(names = "--expand", description = "Give each record of an action its own row in the table.")
    boolean expand;

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "Show the history of this identity's owner. Needs no administrator.")
    @Nullable
    Path file;

    @Mixin
    NetworkOption network = new NetworkOption();

    @Mixin
    JsonOutput json = new JsonOutput();

    @Mixin
    TableOutput table = new TableOutput();

    @Override
    public Integer call() {
        if (limit != null && limit < 1) {
            throw new CommandFailure("--limit " + limit + " (expected: 1 or more)");
        }
        if (json.isRequested() && table.isCsv()) {
            throw new CommandFailure("choose one of -j and --csv");
        }
        String query = filter.query(Clock.systemDefaultZone());
        if (file == null && !network.isGiven() && (SavedLogin.isChosen() || !UpIdentity.exists())) {
            ManagementClient client = SavedLogin.load().client();
            return print(page -> client.get("history?" + query + page));
        }
        // Never through the tunneler: every local user may use its socket, but only the owner can read the key.
        return Applications.once(
                network.identity(file),
                new CredentialOptions(),
                ziti -> print(page -> Foreground.await(ziti.get("current-identity/history?" + query + page))));
    }

    /** @param pages gets a page for the parameters that say which */
    int print(Function<String, JsonNode> pages) {
        boolean forProgram = json.isRequested() || table.isCsv();
        HistoryOutput output = json.isRequested()
                ? new HistoryOutput.Json(Invocation.out())
                : table.isCsv()
                        ? new HistoryOutput.Csv(Invocation.out())
                        : new HistoryOutput.Text(Invocation.out(), expand);
        Coverage coverage = new Coverage();
        Set<NamedBody> namesakes = new LinkedHashSet<>();
        long left = limit != null ? limit : forProgram ? Long.MAX_VALUE : ROWS_OF_A_TABLE;
        String cursor = "";
        boolean more;
        // Whether the action of the last row may have older records.
        boolean open = false;
        do {
            JsonNode sent = pages.apply("limit=" + (open ? PAGE : Math.min(left, PAGE)) + cursor);
            HistoryPageBody page = Bodies.read(sent, HistoryPageBody.class);
            // The output for programs keeps the fields of later releases.
            Iterator<JsonNode> asSent = sent.path("records").elements();
            coverage.add(sent.path("controllers"));
            namesakes.addAll(page.namesakes());
            more = page.next() != null;
            cursor = "&cursor=" + HistoryFilter.encoded(Objects.toString(page.next(), ""));
            for (HistoryRecordBody record : page.records()) {
                JsonNode whole = asSent.next();
                if (output.joins(record) || left-- > 0) {
                    output.add(record, whole);
                }
                open = output.joins(record);
            }
            // An error means that the reader, such as 'head', has gone.
        } while (more && (left > 0 || open) && !Invocation.out().checkError());
        more |= left < 0;
        output.end(coverage, more);
        if (Invocation.out().checkError()) {
            throw new CommandFailure("the output is incomplete, because it could not be written");
        }
        for (NamedBody other : namesakes) {
            Invocation.err()
                    .println(TerminalText.line("The history has another person '" + Cells.name(other)
                            + "', who is left out: see --person id:"
                            + other.id() + "."));
        }
        if (!json.isRequested()) {
            coverage.notes().map(TerminalText::line).forEach(Invocation.err()::println);
            if (more) {
                Invocation.err().println("There are older records: raise --limit to see them.");
            }
        }
        return coverage.isComplete() ? 0 : INCOMPLETE;
    }
}
