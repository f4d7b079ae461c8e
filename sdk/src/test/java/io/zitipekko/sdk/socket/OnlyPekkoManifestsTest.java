package io.zitipekko.sdk.socket;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

final class OnlyPekkoManifestsTest {
    private final ClassLoader application = getClass().getClassLoader();
    private final ClassLoader loader = new OnlyPekkoManifests(application);

    @Test
    void pekkoCanCompareItsVersionsWithoutOpeningASignedJar() throws IOException {
        assertThat(paths(application, JarFile.MANIFEST_NAME)).anyMatch(path -> path.contains("/bcprov-"));
        assertThat(paths(loader, JarFile.MANIFEST_NAME))
                .anyMatch(path -> path.contains("/pekko-actor_"))
                .anyMatch(path -> path.contains("/pekko-stream_"))
                .noneMatch(path -> path.contains("/bcprov-"));
    }

    @Test
    void otherResourcesAreAllThere() throws IOException {
        assertThat(paths(loader, "reference.conf")).isNotEmpty().isEqualTo(paths(application, "reference.conf"));
    }

    private static List<String> paths(ClassLoader loader, String name) throws IOException {
        return Collections.list(loader.getResources(name)).stream()
                .map(URL::getPath)
                .toList();
    }
}
