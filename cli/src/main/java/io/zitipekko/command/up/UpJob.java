package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.command.job.JoinOptions;
import io.zitipekko.command.job.JoinedJob;
import io.zitipekko.command.tunnel.UpTunneler;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code up URL --join RULE}: each run joins anew, and its identity ends with it. */
record UpJob(UpHome home, JoinOptions options, String url) implements UpWay {

    /** That of a killed run is replaced. */
    private Path file() {
        return home.identities().resolve("job.json");
    }

    @Override
    public void join() throws IOException {
        if (Files.exists(home.routerFile()) || !home.identityFiles().stream().allMatch(file()::equals)) {
            throw new CommandFailure(
                    home.folder() + " has an enrollment that a job should not share: choose another --home");
        }
        PkiFolder.requireWritable(file());
        home.requireRoom();
        ZitiIdentityFile identity = options.join(url);
        PkiFolder.write(file(), identity.toJson(), "rw-------");
        Invocation.err().println("enrolled as a job, in " + file());
    }

    /** Exits with 1 when the identity ends, so that Kubernetes restarts the container, which joins again. */
    @Override
    public int run(UpTunneler tunneler, AllowList limits) throws IOException {
        JoinedJob job = new JoinedJob(ZitiIdentityFile.read(file()), () -> {
            if (!file().toFile().delete() && Files.exists(file())) {
                Invocation.err().println(file() + " cannot be deleted");
            }
        });
        job.atExpiry(() -> System.exit(1));
        job.atRemoval(() -> System.exit(1));
        return job.during(() -> tunneler.runWithoutRenewal(home.folder(), home.identities(), limits));
    }
}
