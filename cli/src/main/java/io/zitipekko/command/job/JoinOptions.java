package io.zitipekko.command.job;

import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.enroll.JobEnrollment;
import io.zitipekko.sdk.enroll.NetworkUrl;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.tls.SystemRoots;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code exec} and {@code up} join as a CI job. */
public final class JoinOptions {
    @Option(
            names = "--join",
            paramLabel = "RULE",
            description = "Join as a CI job, by a rule of 'ci add'. The identity ends with this command.")
    @Nullable
    String rule;

    @Option(
            names = "--oidc-token-file",
            paramLabel = "FILE",
            description = "With --join: the job's OIDC token (default: the variable " + PlatformToken.VARIABLE
                    + ", else one from GitHub Actions).")
    @Nullable
    Path tokenFile;

    public boolean isGiven() {
        if (rule == null && tokenFile != null) {
            throw new CommandFailure("--oidc-token-file needs --join RULE");
        }
        return rule != null;
    }

    /** Enrolls a new key. Blocks. */
    public ZitiIdentityFile join(String url) {
        if (!NetworkUrl.looksLike(url)) {
            throw new CommandFailure("--join needs the network's URL, as 'ci add' or 'ci list' prints it");
        }
        NetworkUrl network = NetworkUrl.parse(url);
        String networkToken = network.networkToken();
        try {
            // Never an audience that the server names: it could ask for a token of another network.
            String token = new PlatformToken(
                            Optional.ofNullable(tokenFile), System.getenv(), () -> SystemRoots.tls(SystemRoots.trust()))
                    .get(network.toString());
            return JobEnrollment.join(networkToken, String.valueOf(rule), token);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted while joining", e);
        }
    }

    /** The variables with which a job's command could join by itself. */
    public Set<String> secretVariables() {
        return isGiven() ? PlatformToken.SECRET_VARIABLES : Set.of();
    }

    /** The token's file. Of a Kubernetes volume the whole directory, because each new token appears at a new path there. */
    public Optional<Path> secretPath() {
        return Optional.ofNullable(tokenFile)
                .map(Path::toAbsolutePath)
                .map(file -> Files.exists(file.resolveSibling("..data")) ? file.resolveSibling("") : file);
    }
}
