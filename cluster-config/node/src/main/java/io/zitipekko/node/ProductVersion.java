package io.zitipekko.node;

import io.zitipekko.transport.channel.message.VersionInfo;
import java.util.Objects;

/** The version that our nodes report. Peers choose features by the OpenZiti release that we are compatible with. */
public final class ProductVersion {
    /** The OpenZiti release whose protocols and APIs these nodes support. */
    public static final String COMPATIBLE_WITH = "v2.1.0";

    /** Version of this build. The build writes it into the jar from the root pom.xml. Class folders have none. */
    public static final String OWN =
            Objects.requireNonNullElse(ProductVersion.class.getPackage().getImplementationVersion(), "development");

    private ProductVersion() {}

    public static VersionInfo controller() {
        return own();
    }

    public static VersionInfo router() {
        return own();
    }

    private static VersionInfo own() {
        return new VersionInfo(COMPATIBLE_WITH, "ziti-pekko-" + OWN, "2026-11-22 00:00:00", "linux", "amd64");
    }
}
