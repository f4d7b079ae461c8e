package io.zitipekko.command.fabric;

import io.zitipekko.command.Progress;
import io.zitipekko.management.ManagementChannel;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.management.ManagementContentType;
import io.zitipekko.transport.management.proto.InvalidTerminatorHostState;
import io.zitipekko.transport.management.proto.TerminatorDetail;
import io.zitipekko.transport.management.proto.TerminatorState;
import io.zitipekko.transport.management.proto.ValidateTerminatorsRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code fabric validate terminators}. */
@Command(name = "terminators", description = "Validate terminators against the routers.")
final class ValidateTerminators implements Callable<Integer> {
    /** Longest wait for another host that has a wrong number of terminators. */
    private static final Duration HOSTS_WITHIN = Duration.ofSeconds(2);

    @Option(names = "--filter", paramLabel = "FILTER", description = "Terminator filter (default: all terminators).")
    String filter = "";

    @Option(names = "--fix-invalid", description = "Delete invalid terminators.")
    boolean fixInvalid;

    @Option(names = "--include-valid", description = "Also print valid terminators.")
    boolean includeValid;

    @Option(
            names = "--identity-filter",
            paramLabel = "FILTER",
            description = "Identity filter that selects the hosts for --expected-per-host.")
    String identityFilter = "";

    @Option(
            names = "--expected-per-host-and-svc",
            paramLabel = "COUNT",
            description = "Expected number of terminators per host and service.")
    int perServiceAndHost;

    @Option(
            names = "--expected-per-host",
            paramLabel = "COUNT",
            description = "Expected total number of terminators per host.")
    int perHost;

    @Override
    public Integer call() {
        int errors = 0;
        try (ManagementChannel channel = ValidateCommand.channel(fixInvalid);
                Progress progress = Progress.of("validating terminators")) {
            long count = channel.validate(
                    ManagementContentType.VALIDATE_TERMINATORS_REQUEST,
                    ValidateTerminatorsRequest.newBuilder()
                            .setTerminatorsFilter(filter)
                            .setFixInvalid(fixInvalid)
                            .setIdentitiesFilter(identityFilter)
                            .setExpectedPerSvcAndHost(perServiceAndHost)
                            .setExpectedPerHost(perHost)
                            .build());
            for (long left = count; left > 0; ) {
                progress.count(count - left, count);
                Message message = channel.next();
                if (message.contentType() == ManagementContentType.VALIDATE_HOSTS_RESULT) {
                    errors += printHost(message, progress);
                } else {
                    errors += print(ManagementChannel.read(TerminatorDetail.parser(), message), progress);
                    left--;
                }
            }
            // The controller does not tell the number of hosts, and OpenZiti's sends them last.
            if (perHost != 0 || perServiceAndHost != 0) {
                Optional<Message> host;
                while ((host = channel.next(HOSTS_WITHIN)).isPresent()) {
                    errors += printHost(host.get(), progress);
                }
            }
            progress.println(count + " terminators, " + errors + (errors == 1 ? " error" : " errors"));
        }
        return errors == 0 ? 0 : 1;
    }

    private static int printHost(Message message, Progress progress) {
        InvalidTerminatorHostState host = ManagementChannel.read(InvalidTerminatorHostState.parser(), message);
        progress.println("ERROR identity " + host.getIdentityId()
                + (host.getServiceId().isEmpty() ? "" : ", service " + host.getServiceId()) + ": "
                + host.getMessage());
        return 1;
    }

    private int print(TerminatorDetail terminator, Progress progress) {
        boolean valid = terminator.getState() == TerminatorState.VALID;
        if (!valid || includeValid) {
            progress.println((valid ? "" : "ERROR ") + "terminator " + terminator.getTerminatorId() + " of "
                    + terminator.getServiceName() + " at " + terminator.getRouterName() + " (" + terminator.getBinding()
                    + "): " + terminator.getState() + (terminator.getFixed() ? ", removed" : "")
                    + (terminator.getDetail().isEmpty() ? "" : ": " + terminator.getDetail()));
        }
        return valid ? 0 : 1;
    }
}
