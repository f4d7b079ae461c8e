package io.zitipekko.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.config.section.Section;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.pki.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Holds docs/reference/configuration.md to the readers and to {@link KnownKeys}. */
final class ConfigurationReferenceTest {
    @TempDir
    static Path folder;

    private static NodePki pki;
    private static List<DocumentedKey> documented;

    @BeforeAll
    static void readThePage() throws IOException {
        pki = new NodePki(folder);
        documented = DocumentedKey.all();
    }

    @ParameterizedTest
    @EnumSource
    void everyKeyThatANodeReadsIsDocumented(FullConfig node) {
        assertThat(requested(node))
                .filteredOn(path -> documented.stream()
                        .noneMatch(key -> (node.has(key) && key.path().equals(path))
                                || key.path().startsWith(path + ".")
                                || key.path().startsWith(path + "[].")))
                .as("keys that are missing from docs/reference/configuration.md")
                .isEmpty();
    }

    @Test
    void everyDocumentedKeyIsRead() {
        Set<String> ofController = requested(FullConfig.CONTROLLER);
        Set<String> ofRouter = requested(FullConfig.ROUTER);

        assertThat(documented)
                .filteredOn(key -> !(FullConfig.CONTROLLER.has(key) && ofController.contains(key.path())))
                .filteredOn(key -> !(FullConfig.ROUTER.has(key) && ofRouter.contains(key.path())))
                .as("documented keys that no reader asks for")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void theKnownKeysAreThoseThatANodeReads(FullConfig node) {
        assertThat(requested(node))
                .filteredOn(path -> node.keys().use(path.replace("[]", "")).isEmpty())
                .isEmpty();
        assertThat(node.keys().readPaths())
                // Both kinds of node share the list of these, but a router serves no logins and no pages.
                .filteredOn(path -> node == FullConfig.CONTROLLER || !path.startsWith("web."))
                .isSubsetOf(requested(node).stream()
                        .map(path -> path.replace("[]", "").replace("NAME", KnownKeys.ANY))
                        .toList());
    }

    @ParameterizedTest
    @EnumSource
    void settingTheDocumentedDefaultsChangesNothing(FullConfig node) {
        List<DocumentedKey> keys = documented.stream()
                .filter(key -> node.has(key) && !key.defaultValue().isEmpty())
                .toList();
        Map<?, ?> explicit = node.content(pki);
        keys.forEach(key -> FullConfig.set(explicit, key.path(), key.defaultValue()));

        assertThat(keys).hasSizeGreaterThan(30);
        assertThat(read(node, new Section(explicit)))
                .usingRecursiveComparison()
                .withEqualsForType((_, _) -> true, ReloadingIdentity.class)
                .withEqualsForType((_, _) -> true, CertificateAuthority.class)
                .ignoringFields("warnings", "mistakes")
                .isEqualTo(read(node, new Section(node.content(pki))));
    }

    @ParameterizedTest
    @EnumSource
    void aRequiredKeyCannotBeLeftOut(FullConfig node) {
        assertThat(documented)
                .filteredOn(key -> node.has(key) && key.required())
                .isNotEmpty()
                .allSatisfy(key -> {
                    Map<?, ?> config = node.content(pki);
                    FullConfig.set(config, key.path(), null);

                    assertThatThrownBy(() -> read(node, new Section(config))).isInstanceOf(ConfigException.class);
                });
    }

    private static Set<String> requested(FullConfig node) {
        Set<String> paths = new TreeSet<>();
        for (Map<?, ?> config : node.variants(pki)) {
            Section root = new Section(config);
            read(node, root);
            root.requested().forEach(path -> paths.add(path.replaceAll("\\[\\d+]", "[]")));
        }
        return paths;
    }

    private static Object read(FullConfig node, Section root) {
        Path file = folder.resolve("config.yml");
        return node == FullConfig.CONTROLLER
                ? ControllerConfigReader.read(file, root, Clock.systemUTC())
                : RouterConfigReader.readForRun(file, root, new ArrayList<>(), Clock.systemUTC());
    }
}
