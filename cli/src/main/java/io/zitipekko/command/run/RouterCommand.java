package io.zitipekko.command.run;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.command.FullPackage;
import io.zitipekko.command.TokenFile;
import io.zitipekko.command.logging.LogOptions;
import io.zitipekko.config.RouterConfig;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.node.router.RouterEnrollment;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code router enroll FILE --jwt TOKEN} and {@code router run FILE}. */
@Command(
        name = "router",
        description = "Enroll or run a router.",
        subcommands = {RouterCommand.Enroll.class, RouterCommand.Run.class})
@FullPackage
public final class RouterCommand {
    private RouterCommand() {}

    @Command(
            name = "enroll",
            description = "Enroll a router: exchange its enrollment token, or its fleet's, for certificates.")
    public static final class Enroll implements Callable<Integer> {
        private static final int MAX_FILE_BYTES = 1 << 20;

        @Parameters(paramLabel = "CONFIG.yml", description = "Router config file.")
        Path file = Path.of("");

        @Option(
                names = {"-j", "--jwt"},
                paramLabel = "FILE",
                required = true,
                description = "Enrollment token file.")
        Path jwt = Path.of("");

        @Option(
                names = "--own",
                paramLabel = "NAME",
                description =
                        "Enroll as this one of the controller's ownRouters. The token is then that of ownRouters.tokenFile.")
        @Nullable
        String own;

        @Option(
                names = "--ca",
                paramLabel = "FILE",
                description = "With --own: the certificate of the network's root CA.")
        @Nullable
        Path ca;

        private String enroll(RouterConfig config) {
            if (own == null && ca == null) {
                return RouterEnrollment.enroll(config, TokenFile.read(jwt));
            }
            if (own == null || ca == null) {
                throw new CommandFailure("--own and --ca need each other: pass both, or neither");
            }
            try {
                return RouterEnrollment.enrollOwn(
                        config,
                        own,
                        SavedText.read(jwt, MAX_FILE_BYTES).strip(),
                        Pem.certificates(SavedText.readAscii(ca, MAX_FILE_BYTES)));
            } catch (IOException e) {
                throw new CommandFailure(Explanation.of(e), e);
            }
        }

        @Override
        public Integer call() {
            RouterConfig config = RouterConfigReader.readForEnrollment(file);
            String id = enroll(config);
            Invocation.out()
                    .println("router " + id + " is enrolled; start it with: " + ProgramName.typed() + " router run "
                            + file);
            return 0;
        }
    }

    @Command(name = "run", description = "Run a router in the foreground.")
    public static final class Run implements Callable<Integer> {
        private static final Logger LOG = LoggerFactory.getLogger(Run.class);

        @Parameters(paramLabel = "CONFIG.yml", description = "Router config file.")
        Path file = Path.of("");

        @Option(
                names = {"-j", "--jwt"},
                paramLabel = "FILE",
                description = "Enrollment token file. If the router is not enrolled yet, it enrolls first.")
        @Nullable
        Path jwt;

        @Mixin
        LogOptions log = new LogOptions(() -> file);

        @Mixin
        LimitOptions limits = new LimitOptions();

        @Mixin
        AcceptedOptions accepted = new AcceptedOptions();

        /** OpenZiti's service starts each router with this option. Has no effect: routers renew their certificates in time. */
        @Option(
                names = {"-e", "--extend"},
                hidden = true)
        boolean extend;

        @Override
        public Integer call() {
            AllowList allowed = limits.given();
            if (extend) {
                LOG.warn(
                        "--extend has no effect: this router renews its certificates automatically before they expire");
            }
            if (jwt != null) {
                RouterConfig config = RouterConfigReader.readForEnrollment(file);
                if (!RouterEnrollment.isEnrolled(config)) {
                    LOG.info("router {} is enrolled", RouterEnrollment.enroll(config, TokenFile.read(jwt)));
                }
            }
            accepted.apply(LOG::warn);
            return new RouterRun(file, allowed).runAlone();
        }
    }
}
