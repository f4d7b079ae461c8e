package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.command.FullPackage;
import io.zitipekko.command.run.RouterFolder;
import io.zitipekko.command.run.RouterRun;
import io.zitipekko.command.tunnel.UpTunneler;
import io.zitipekko.config.EndpointsFile;
import io.zitipekko.config.MinimalConfigs;
import io.zitipekko.config.RouterConfig;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.node.router.RouterEnrollment;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pkcs11.Pkcs11Url;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The router of an {@link UpHome}. Its config file is written when it enrolls, and then belongs to the operator.
 *
 * @param address where others reach it; empty for a new router that only dials out, or for an existing one as it is
 * @param invitation empty to run the router that is enrolled
 */
@FullPackage
record UpRouter(
        UpHome home, Optional<TransportAddress> address, Optional<PastedInvitation> invitation, Optional<Pkcs11Url> key)
        implements UpWay {
    private static final int MAX_BYTES = 4 << 20;

    static boolean isEnrolled(UpHome home) {
        if (Files.exists(home.routerFile()) && home.routerFile().toFile().length() == 0) {
            throw new CommandFailure(home.routerFile() + " is empty: restore it, or delete it and run 'up' with a token"
                    + " from 'invite NAME --router --re-enroll'");
        }
        return Files.exists(home.routerFile()) && RouterEnrollment.isEnrolled(config(home));
    }

    private static RouterConfig config(UpHome home) {
        return RouterConfigReader.readForEnrollment(home.routerFile());
    }

    @Override
    public void join() throws IOException {
        if (invitation.isPresent() && !(home.hasUsed(invitation.get()) && isEnrolled(home))) {
            enroll(invitation.get());
        }
        Optional<Path> damaged = certificates().damagedFile();
        if (damaged.isPresent()) {
            throw new CommandFailure(damaged.get() + " is empty or truncated: restore it, or run 'up' with a token"
                    + " from 'invite NAME --router --re-enroll'");
        }
    }

    private RouterFolder certificates() {
        return new RouterFolder(home.routerCertificates());
    }

    @Override
    public AllowList effective(AllowList stored) {
        return stored.over(RouterConfigReader.readLimits(home.routerFile()));
    }

    /** Leaves the config file and the key as they were if the enrollment fails. */
    private void enroll(PastedInvitation token) throws IOException {
        Path certificate = home.routerCertificates().resolve("client.cert");
        if (isEnrolled(home) && Files.exists(certificate) && !certificates().isDamaged("client.cert")) {
            String id = CertificateNames.commonName(Pem.certificates(SavedText.readAscii(certificate, MAX_BYTES))
                    .getFirst());
            if (!id.equals(token.subject())) {
                throw new CommandFailure(
                        home.folder() + " has the router " + id + ", and this token is for another: leave"
                                + " out the token to run it, or choose another --home. If the server was reinstalled,"
                                + " run 'down --forget' first");
            }
        }
        List<TransportAddress> controllers = controllers(token);
        Optional<String> before = text();
        boolean write = before.isEmpty() || !advertises(before.get());
        home.requireRoom();
        certificates().discardDamagedKey();
        if (write) {
            PkiFolder.write(home.routerFile(), generated(controllers.getFirst()), "rw-------");
        }
        try {
            RouterConfig config = config(home);
            PatientEnrollment.USUAL.run(
                    () -> RouterEnrollment.enrollOwnEnd(config, token.jwt(), Optional.empty(), key));
        } catch (RuntimeException e) {
            if (before.isEmpty()) {
                Files.delete(home.routerFile());
            } else if (write) {
                PkiFolder.write(home.routerFile(), before.get(), "rw-------");
            }
            throw e;
        }
        home.used(token);
        if (write) {
            before.ifPresent(old -> PkiFolder.write(home.folder().resolve("router.yml.old"), old, "rw-------"));
            // So the first start works while one controller of a cluster is down.
            new EndpointsFile(config(home).endpointsFile()).write(controllers);
        }
        Invocation.out().println("router enrolled; its config file is " + home.routerFile());
        key.ifPresent(url -> Invocation.out().println("its key is in " + url));
        if (write) {
            Invocation.out()
                    .println(address.map(own -> "open TCP port " + own.port() + " to clients and other routers")
                            .orElse("it only dials out, so it needs no open port, and clients are not sent to it"));
        }
    }

    /** The token is not verified yet, and its first address goes into a config file. */
    private static List<TransportAddress> controllers(PastedInvitation token) {
        List<TransportAddress> controllers = RouterEnrollment.controllers(token.claims());
        if (controllers.isEmpty() || !controllers.getFirst().host().matches("[\\w.:-]+")) {
            throw new CommandFailure("this token names no controller: use 'create config router' and 'router enroll'");
        }
        return controllers;
    }

    private String generated(TransportAddress controller) {
        String certificates = home.routerCertificates().toString();
        if (address.isEmpty()) {
            return MinimalConfigs.dialOnlyRouter(certificates, controller, true);
        }
        TransportAddress own = address.get();
        if (MinimalConfigs.unreachable(own, List.of(controller)).isPresent()) {
            throw new CommandFailure("other machines cannot reach this router at " + own.host()
                    + ": pass an --address that they can reach, or none for a router that only dials out");
        }
        FreePorts.obstacle(own.port()).ifPresent(reason -> {
            throw new CommandFailure(
                    "port " + own.port() + " is unavailable (" + reason + "): --address HOST:PORT chooses another");
        });
        return MinimalConfigs.router(certificates, own, controller, true);
    }

    private Optional<String> text() throws IOException {
        return Files.exists(home.routerFile())
                ? Optional.of(SavedText.read(home.routerFile(), MAX_BYTES))
                : Optional.empty();
    }

    private boolean advertises(String config) {
        return address.map(own -> config.contains(own.hostAndPort())).orElse(true);
    }

    /** Blocks until the router ends or this thread is interrupted. Returns the exit code. */
    @Override
    public int run(UpTunneler tunneler, AllowList limits) throws IOException {
        if (!advertises(text().orElse(""))) {
            throw new CommandFailure(
                    "the router in " + home.folder() + " has another address, which its certificate names: leave"
                            + " out --address, or get a new token with 'invite NAME --router --re-enroll --address HOST'");
        }
        RouterRun router = new RouterRun(home.routerFile(), limits);
        int code = router.runAlone();
        Foreground.await(router.stop());
        return code;
    }
}
