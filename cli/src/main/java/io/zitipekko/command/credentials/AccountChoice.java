package io.zitipekko.command.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Whether the next login lets the person choose an account. A provider otherwise answers at once, with whichever account the
 * browser has. The choice is due from the start of a login until the network has accepted it, because a provider that
 * refuses an account may never send the browser back.
 *
 * @param marker an empty file that exists while the choice is due
 */
public record AccountChoice(Path marker) {
    private static final String SELECT = "select_account";

    public static AccountChoice ofAdministrator() {
        return new AccountChoice(Invocation.logins().resolve("choose-account"));
    }

    static AccountChoice ofDevice(Path identityFile) {
        return new AccountChoice(Path.of(identityFile + ".choose-account"));
    }

    /** Makes the choice due, and returns whether it was. Where that cannot be stored, it is always due. */
    public boolean demand() {
        try {
            Files.createDirectories(marker.toAbsolutePath().getParent());
            // This follows no link, so root may do it in the service's folder.
            Files.createFile(marker);
            return false;
        } catch (IOException presentOrUnwritable) {
            return true;
        }
    }

    /** The network has accepted the login. */
    void settle() {
        try {
            Files.deleteIfExists(marker);
        } catch (IOException e) {
            Invocation.err()
                    .println("the next login asks for the account again: cannot delete " + marker + ": "
                            + Explanation.of(e));
        }
    }

    /**
     * The parameters of the authorization request. Entra refuses a choice together with a hint.
     *
     * @param sso that member of the provider's signer
     * @param metadata the provider's discovery document
     */
    static Map<String, String> parameters(boolean choose, JsonNode sso, ProviderAnswer metadata) {
        if (!choose) {
            return sso.hasNonNull("loginHint")
                    ? Map.of("login_hint", sso.path("loginHint").asText())
                    : Map.of();
        }
        boolean listed = metadata.json()
                .path("prompt_values_supported")
                .valueStream()
                .anyMatch(value -> value.asText().equals(SELECT));
        return Map.of("prompt", listed ? SELECT : sso.path("accountPrompt").asText("login"));
    }
}
