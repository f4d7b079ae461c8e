package io.zitipekko.sdk.socket;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/**
 * The class loader of the SDK's own actor system. To compare the versions of its modules, Pekko reads the manifest of
 * every jar of the application, and the JVM verifies each signed one for that. So Pekko gets only its own manifests.
 */
final class OnlyPekkoManifests extends ClassLoader {
    private static final Pattern OF_PEKKO = Pattern.compile("pekko-[^/]*/" + Pattern.quote(JarFile.MANIFEST_NAME));

    static {
        registerAsParallelCapable();
    }

    OnlyPekkoManifests(ClassLoader parent) {
        super(parent);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> found = Collections.list(super.getResources(name));
        if (name.equals(JarFile.MANIFEST_NAME)) {
            found.removeIf(url -> !OF_PEKKO.matcher(url.getPath()).find());
        }
        return Collections.enumeration(found);
    }
}
