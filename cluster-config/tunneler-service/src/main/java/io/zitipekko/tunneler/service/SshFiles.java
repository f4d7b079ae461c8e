package io.zitipekko.tunneler.service;

import java.nio.file.Path;
import java.util.Optional;

/** The files that {@code up} writes for OpenSSH. */
public interface SshFiles {
    /** Whether they say that this service may be used. */
    boolean hasWritten(String service);

    /** The config file, unless ssh finds it by itself. Blocks. */
    Optional<Path> configToName();
}
