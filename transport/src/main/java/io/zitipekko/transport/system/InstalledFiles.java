package io.zitipekko.transport.system;

import java.nio.file.Path;

/**
 * Finds what this machine's own tunneler and server keep in their usual places. Tests move all of those places below a
 * root of their own, so that their commands neither see nor change a real installation.
 */
public final class InstalledFiles {
    /** The system property with that root. */
    public static final String ROOT = "ziti.installation.root";

    private InstalledFiles() {}

    public static Path locate(Path usual) {
        String root = System.getProperty(ROOT);
        if (root == null) {
            return usual;
        }
        Path absolute = usual.toAbsolutePath();
        return Path.of(root).resolve(absolute.subpath(0, absolute.getNameCount()));
    }
}
