package io.zitipekko.command.pki;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.Retirement;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.bodies.json.DateText;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pki retire}: ends the network's trust in a key, after it has listed who depends on it. */
@Command(
        name = "retire",
        description = {
            "End the trust in the key of a CA, a node or an identity, and close what depends on it. This cannot be undone.",
            "If anyone would be locked out, it lists them and changes nothing."
        },
        footer = {"", "Exits with 1 while someone depends on the key and it is not retired."})
public final class RetireCommand implements Callable<Integer> {
    private static final int MAX_FILE_SIZE = 1 << 20;
    private static final int MAX_SHOWN = 50;

    @Parameters(
            arity = "0..1",
            paramLabel = "CERT",
            description = "Certificate file, PEM or DER. Only the first of a chain counts.")
    @Nullable
    Path file;

    @Option(names = "--dry-run", description = "Only list who depends on the key.")
    boolean dryRun;

    @Option(names = "--renew", description = "Ask the routers and identities under this CA to renew. Retires nothing.")
    boolean renew;

    @Option(names = "--force", description = "Retire it anyway. Those who are locked out must enroll again.")
    boolean force;

    @Option(names = "--list", description = "List the retired keys and the deleted routers.")
    boolean list;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() {
        if (list == (file != null)
                || Stream.of(dryRun, renew, force, list).filter(given -> given).count() > 1) {
            throw new CommandFailure(
                    "expected: --list alone, or CERT with at most one of --dry-run, --renew and --force");
        }
        if (file == null) {
            printList();
            return 0;
        }
        ObjectNode request = Bodies.json(
                new Retirement.Request(Pem.write(certificate(file)), Optional.of(dryRun || renew), Optional.of(force)));
        SavedLogin login = SavedLogin.load();
        ManagementClient client = login.client();
        JsonNode response = (dryRun ? client.withoutEffect() : client).network("POST", "retirements", request);
        Retirement report = Bodies.read(response, Retirement.class);
        boolean retired = report.retired();
        if (json.isRequested()) {
            json.printData(response);
        } else {
            print(report);
        }
        if (report.obstacle() != null) {
            throw new CommandFailure("it cannot be retired, because " + report.obstacle());
        }
        if (retired) {
            login.learnRetirements(client);
        } else if (renew) {
            return renew(client, report);
        }
        return retired || report.dependents().isEmpty() ? 0 : 1;
    }

    static X509Certificate certificate(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_SIZE);
            boolean der = bytes.length > 1 && bytes[0] == 0x30 && bytes[1] < 0;
            return der
                    ? Pem.certificate(bytes)
                    : Pem.certificates(SavedText.decode(bytes)).getFirst();
        } catch (IOException | InvalidIdentityException e) {
            throw new CommandFailure(file + " cannot be read as a certificate: " + Explanation.of(e), e);
        }
    }

    private void print(Retirement report) {
        String what = (report.kind().equals("ca") ? "CA '" : "the key of '")
                + report.name() + "' (SHA-256 "
                + report.id() + ")";
        int count = report.dependentCount();
        boolean retired = report.retired();
        if (count == 0) {
            say(
                    retired
                            ? "Retired " + what + ". Nobody was locked out."
                            : "No enrolled router or identity depends on " + what + ".");
            return;
        }
        say(retired ? "Retired " + what + ". Locked out:" : "Retiring " + what + " would lock out:");
        Table table = new Table("KIND", "NAME");
        for (int i = 0; i < Math.min(MAX_SHOWN, report.dependents().size()); i++) {
            Retirement.Dependent each = report.dependents().get(i);
            table.add(each.kind(), each.name());
        }
        table.print(Invocation.out());
        if (count > MAX_SHOWN) {
            say("and " + (count - MAX_SHOWN) + " more, see -j");
        }
        if (retired) {
            say(
                    "Routers and identities return with 'invite NAME [--router] --re-enroll', controllers with a new certificate.");
        } else if (!renew && report.obstacle() == null) {
            say("Nothing was changed. "
                    + (report.kind().equals("ca") ? "Move them to the new CA with --renew, or lock" : "Lock")
                    + " them out with --force.");
        }
    }

    /** Leaves out an expired certificate, because the request would let it log in again. */
    private static void requestRenewal(ManagementClient client, String authenticator) {
        String pem = client.get(authenticator).path("certPem").asText();
        if (Pem.certificates(pem).getFirst().getNotAfter().toInstant().isBefore(Instant.now())) {
            throw new ManagementException("its certificate has expired: run 'invite NAME --re-enroll'");
        }
        client.create(authenticator + "/request-extend", JsonNodeFactory.instance.objectNode());
    }

    private int renew(ManagementClient client, Retirement report) {
        if (!report.kind().equals("ca")) {
            throw new CommandFailure(
                    "a renewal keeps the key, so --renew works only for a CA: use --force, and enroll again");
        }
        int failures = 0;
        for (Retirement.Dependent each : report.dependents()) {
            String kind = each.kind();
            String id = URLEncoder.encode(each.id(), StandardCharsets.UTF_8).replace("+", "%20");
            ObjectNode empty = JsonNodeFactory.instance.objectNode();
            try {
                switch (kind) {
                    case "router" -> client.fabric("POST", "routers/" + id + "/renew-certificates", empty);
                    case "identity" -> requestRenewal(client, "authenticators/" + id);
                    case "controller" -> throw new ManagementException("run 'pki rotate' there");
                    default -> throw new ManagementException("its owner must replace it");
                }
            } catch (ManagementException e) {
                failures++;
                Invocation.err()
                        .println(TerminalText.line(kind + " '" + each.name() + "' is not renewed: " + e.getMessage()));
            }
        }
        if (!json.isRequested()) {
            say((failures == 0 ? "All routers have renewed. " : "")
                    + "Running identities renew within ten minutes, the others after their next start."
                    + " Then run this command without --renew.");
        }
        return failures == 0 ? 0 : 1;
    }

    private void printList() {
        JsonNode entries = SavedLogin.load().client().getOwn("retirements/entries");
        if (json.isRequested()) {
            json.printData(entries);
            return;
        }
        Table table = new Table("KIND", "NAME", "SHA-256 OR ID", "UNTIL");
        Bodies.readAll(entries, Retirement.Entry.class)
                .forEach(each -> table.add(
                        each.kind(),
                        each.name(),
                        each.id(),
                        each.expiresAt().map(DateText::of).orElse("forever")));
        table.print(Invocation.out());
    }

    private static void say(String line) {
        Invocation.out().println(TerminalText.line(line));
    }
}
