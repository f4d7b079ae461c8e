package io.zitipekko.command.tunnel;

import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.tunneler.service.NetworkMemory;
import io.zitipekko.tunneler.service.NetworksFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the identity files in a directory while they are there. It looks every second, which also works for mounted
 * secrets and network file systems. A file that fails is tried again when it changes. A working one counts as replaced only if it names another identity, because the SDK itself rewrites a file when it renews its certificate.
 */
final class IdentityDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityDirectory.class);

    /** @param subject of the file's certificate; empty if that is not in the file, or is unreadable */
    private record Attempt(FileTime written, Optional<X500Principal> subject, CompletableFuture<?> login) {}

    private final Path directory;
    private final Logins logins;
    private final NetworkMemory networks;
    private final Map<Path, Attempt> known = new HashMap<>();
    private final LogOnce problem = new LogOnce();
    private final Timers.Timer timer;

    private @Nullable Map<Path, FileTime> followed;

    IdentityDirectory(Path directory, Logins logins, NetworkMemory networks, Timers timers) {
        this.networks = networks;
        this.directory = directory;
        this.logins = logins;
        look();
        timer = timers.every(Duration.ofSeconds(1), Duration.ofSeconds(1), this::look);
    }

    private void look() {
        Map<Path, FileTime> present = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(IdentityDirectory::isIdentity).toList()) {
                present.put(file, Files.getLastModifiedTime(file));
            }
        } catch (IOException | UncheckedIOException e) {
            problem.log(LOG::warn, "cannot read " + directory + ", keeping its identities: " + Explanation.of(e));
            return;
        }
        if (present.isEmpty()) {
            problem.log(LOG::warn, directory + " has no identity file (*.json) yet");
        } else {
            problem.clear();
        }
        if (!present.equals(followed)) {
            networks.follow(present.keySet());
            followed = present;
        }
        for (Path file : List.copyOf(known.keySet())) {
            if (!present.containsKey(file)) {
                LOG.info("{} was removed, logging out", file);
                known.remove(file);
                logins.remove(file);
            }
        }
        present.forEach(this::serve);
    }

    private static boolean isIdentity(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        return name.endsWith(".json") && !name.startsWith(".") && Files.isRegularFile(file);
    }

    private void serve(Path file, FileTime written) {
        Attempt last = known.get(file);
        if (last != null && last.written().equals(written)) {
            return;
        }
        Optional<X500Principal> subject = subject(file);
        if (last != null && !last.login().isCompletedExceptionally()) {
            if (subject.isEmpty() || last.subject().isEmpty() || subject.equals(last.subject())) {
                // A login under way may still fail with the former content.
                if (last.login().isDone()) {
                    known.put(file, new Attempt(written, last.subject(), last.login()));
                }
                return;
            }
            LOG.info("{} has another identity, logging the former one out", file);
            logins.remove(file);
        }
        CompletionStage<?> login = logins.add(file).whenComplete((_, failure) -> {
            // A logout cancels the login that still waits.
            if (failure != null && !(Cause.of(failure) instanceof CancellationException) && Files.exists(file)) {
                LOG.warn(
                        logins.willRetry(failure)
                                ? "{} cannot log in yet: {}"
                                : "skipping {} until it changes or the tunneler restarts: {}",
                        file + NetworksFile.in(file),
                        logins.explained(failure, file));
            }
        });
        known.put(file, new Attempt(written, subject, login.toCompletableFuture()));
    }

    private static Optional<X500Principal> subject(Path file) {
        try {
            return Optional.ofNullable(ZitiIdentityFile.read(file).cert())
                    .filter(cert -> cert.startsWith("pem:"))
                    .flatMap(cert -> Pem.certificates(cert.substring("pem:".length())).stream()
                            .findFirst())
                    .map(X509Certificate::getSubjectX500Principal);
        } catch (IOException | IllegalArgumentException | InvalidIdentityException halfWritten) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        timer.cancel();
    }
}
