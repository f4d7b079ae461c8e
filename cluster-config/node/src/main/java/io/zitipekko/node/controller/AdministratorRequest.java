package io.zitipekko.node.controller;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.node.NodeException;
import io.zitipekko.pki.FileOwner;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a running controller without an administrator its first one, by a file in its data directory. A user who may write
 * there controls the store anyway, and no other user can make this request. While the controller waits, it touches
 * another file. The command recognizes by this file that a controller is running.
 */
final class AdministratorRequest {
    private static final Logger LOG = LoggerFactory.getLogger(AdministratorRequest.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    /** A controller that has not touched its file for this time is no longer running. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private final Path dataDir;
    private final Path waiting;
    private final Path request;
    private final Path refusal;

    AdministratorRequest(Path dataDir) {
        this.dataDir = dataDir;
        waiting = dataDir.resolve("administrator.awaited");
        request = dataDir.resolve("administrator.json");
        refusal = dataDir.resolve("administrator.refused");
    }

    /** @param hash hash of the password, which itself is never on disk */
    private record Wanted(String name, String username, String salt, String hash, boolean strong) {
        @Override
        public String toString() {
            return "Wanted[" + username + ", ***]";
        }
    }

    /** Whether a running controller waits for its administrator. */
    boolean isWaitedFor() {
        try {
            return Files.getLastModifiedTime(waiting)
                    .toInstant()
                    .isAfter(Instant.now().minus(SILENCE));
        } catch (IOException nobodyWaits) {
            return false;
        }
    }

    /**
     * Sends the request to the waiting controller. Fails with {@link NodeException} when the controller refuses, cannot
     * read the request of this user, or does not answer.
     */
    CompletionStage<Void> send(Authenticator.Password password, String name) {
        return CompletableFuture.runAsync(
                () -> {
                    FileOwner.refusal(waiting).ifPresent(reason -> {
                        throw new NodeException(reason);
                    });
                    try {
                        Files.deleteIfExists(refusal);
                        PkiFolder.write(
                                request,
                                JSON.writeValueAsString(new Wanted(
                                        name,
                                        password.username(),
                                        password.salt(),
                                        password.hash(),
                                        password.strong())),
                                "rw-------");
                        awaitAnswer();
                    } catch (IOException e) {
                        throw new NodeException(
                                "cannot send the request to the running controller through its data directory: "
                                        + Explanation.of(e),
                                e);
                    }
                },
                Background.THREADS);
    }

    private void awaitAnswer() throws IOException {
        long lastSign = System.nanoTime();
        while (Files.exists(request)) {
            if (isWaitedFor()) {
                lastSign = System.nanoTime();
            } else if (System.nanoTime() - lastSign > SILENCE.multipliedBy(3).toNanos()) {
                Files.deleteIfExists(request);
                throw new NodeException("the running controller is not responding: check its log, or stop it first");
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis() / 5);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new NodeException("interrupted while waiting for the running controller", e);
            }
        }
        if (Files.exists(refusal)) {
            String reason = Files.readString(refusal);
            Files.delete(refusal);
            throw new NodeException(reason);
        }
    }

    /** Creates the administrator of a request. */
    interface Creation {
        CompletionStage<Void> create(Authenticator.Password password, String name);
    }

    /** Checks periodically for a request, until an administrator exists or the returned object is closed. */
    AutoCloseable await(ControllerContext context) {
        return await(
                () -> {
                    boolean exists =
                            context.model().view().all(Identities.TYPE).stream().anyMatch(Identity::admin);
                    if (exists) {
                        LOG.info("this controller now has an administrator");
                    }
                    return exists;
                },
                (password, name) -> ControllerInit.createAdministrator(context, password, name));
    }

    /** @param exists whether there is nothing to wait for any more */
    AutoCloseable await(BooleanSupplier exists, Creation creation) {
        try {
            StoreFolder.make(dataDir);
        } catch (RaftLogException e) {
            throw new NodeException(String.valueOf(e.getMessage()), e);
        }
        // One thread answers the request. That may take long on a small machine, so another one touches the file.
        ScheduledExecutorService looking = Executors.newScheduledThreadPool(2, task -> {
            Thread thread = new Thread(task, "first-administrator");
            thread.setDaemon(true);
            return thread;
        });
        ScheduledFuture<?> looks = looking.scheduleWithFixedDelay(
                () -> look(exists, creation, looking), 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        ScheduledFuture<?> touches =
                looking.scheduleWithFixedDelay(this::touch, 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        return () -> {
            touches.cancel(false);
            looks.cancel(true);
            looking.shutdownNow();
            Files.deleteIfExists(waiting);
        };
    }

    private void look(BooleanSupplier exists, Creation creation, ScheduledExecutorService looking) {
        try {
            if (exists.getAsBoolean()) {
                Files.deleteIfExists(waiting);
                looking.shutdown();
            } else if (Files.exists(request)) {
                answer(creation);
            } else if (!Files.exists(waiting)) {
                Files.createFile(waiting);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot check for the first administrator: {}", Explanation.of(e));
        }
    }

    private void touch() {
        try {
            Files.setLastModifiedTime(waiting, FileTime.from(Instant.now()));
        } catch (NoSuchFileException notYetOrOver) {
            // The other thread makes and deletes it.
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "cannot signal that this controller is waiting for its first administrator: {}", Explanation.of(e));
        }
    }

    private void answer(Creation creation) throws IOException {
        try {
            Wanted wanted = JSON.readValue(request.toFile(), Wanted.class);
            creation.create(
                            new Authenticator.Password(
                                    wanted.username(), wanted.salt(), wanted.hash(), 0, wanted.strong(), null),
                            wanted.name())
                    .toCompletableFuture()
                    .join();
        } catch (IOException | RuntimeException e) {
            Files.writeString(refusal, Explanation.of(e));
        } finally {
            Files.deleteIfExists(request);
        }
    }
}
