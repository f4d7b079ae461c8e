package io.zitipekko.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A form gets the server's dry run by sending its request through the frame of {@code form.js}. */
final class DashboardFormsTest {
    private static final Pattern DIRECT = Pattern.compile(
            "\\b(?:manage|management|call|fetch)\\(\\s*'(POST|PUT|PATCH|DELETE)',\\s*['`]([^'`]*)['`]?|\\bmanage\\(\\s*'(?:POST|PUT|PATCH|DELETE)',\\s*\\w+");

    @Test
    void onlyLoginsAndRequestsThatChangeNobodysAccessAreSentWithoutAPreview() throws IOException {
        List<String> direct = new ArrayList<>();
        try (DirectoryStream<Path> scripts =
                Files.newDirectoryStream(SourceTree.ROOT.resolve("web/dashboard"), "*.js")) {
            for (Path script : scripts) {
                DIRECT.matcher(Files.readString(script))
                        .results()
                        .map(call -> call.group(2) == null
                                ? call.group()
                                : call.group(2).replaceAll("\\$\\{[^}]*}", "*"))
                        .forEach(direct::add);
            }
        }

        assertThat(direct)
                .containsExactlyInAnyOrder(
                        "*/authenticate?method=password",
                        "*/authenticate?method=ext-jwt",
                        "*/authenticate/mfa",
                        "*/current-api-session",
                        "current-identity/authenticators/*",
                        "/dashboard/data/preview",
                        "network/plan",
                        "sso-providers/trial",
                        "sso-providers/*/trial",
                        "*/test");
    }
}
