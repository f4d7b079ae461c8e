package io.zitipekko.interop.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.overlay.TemporaryFolder;
import io.zitipekko.transport.address.FreePorts;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** People log in at the pages of our controller with a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("full")
final class LoginPagesIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String NAME = "[name=username]";
    private static final String PASSWORD = "[name=password]";
    private static final String CODE = "[name=code]";

    private Browser browser;
    private TemporaryFolder folder;
    private LocalNetwork network;
    private String application;

    @BeforeAll
    void start() {
        browser = Browser.start();
        folder = TemporaryFolder.create("ziti-pekko-pages-");
        NetworkHome home = new NetworkHome(folder.path().resolve("network"), FreePorts.neighbors(2), 1);
        home.prepare();
        network = new LocalNetwork(home);
        network.init("admin", "pages-admin");
        network.startController();
        network.login("admin", "pages-admin");
        // No program needs to listen there: the browser keeps the address with the code.
        application = "http://localhost:" + FreePorts.neighbors(1) + "/auth/callback";
    }

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
        if (network != null) {
            network.close();
            folder.close();
        }
    }

    private void begin() {
        browser.open(network.home().apiUrl()
                + "/oidc/authorize?client_id=openziti&response_type=code&scope=openid&state=s&code_challenge_method=S256"
                + "&code_challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM&redirect_uri=" + application);
    }

    private void logIn(String name, String password) {
        browser.fill(NAME, name);
        browser.fill(PASSWORD, password);
        browser.click("button");
    }

    @Test
    void aWrongPasswordIsSaidAndTheRightOneLeadsBackToTheApplication() {
        begin();
        logIn("admin", "wrong");

        browser.awaitText("Login failed");
        assertThat(browser.value(NAME)).isEqualTo("admin");

        logIn("admin", "pages-admin");
        assertThat(browser.awaitAddress(application)).contains("?code=", "&state=s");

        browser.open(network.home().apiUrl() + "/oidc/end_session");
        browser.awaitText("You are logged out");
    }

    @Test
    void anAuthenticatorAppIsSetUpOnceAndAskedForFromThenOn() throws Exception {
        addUserWithApp("carol", "carol-secret");
        begin();
        logIn("carol", "carol-secret");
        browser.awaitText("you have not set one up yet");
        browser.click("button");
        Matcher secret = Pattern.compile("enter this key manually:\\s+([A-Z2-7 ]+)")
                .matcher(browser.awaitText("Set up your authenticator app"));
        assertThat(secret.find()).isTrue();
        String key = secret.group(1).replace(" ", "");
        browser.fill(CODE, "000000");
        browser.click("button");
        browser.awaitText("That code did not work");
        browser.fill(CODE, code(key, 0));
        browser.click("button");
        browser.awaitAddress(application);

        begin();
        logIn("carol", "carol-secret");
        browser.awaitText("Enter the code from your authenticator app");
        // The first code is used up. The controller also accepts the next one.
        browser.fill(CODE, code(key, 1));
        browser.click("button");
        assertThat(browser.awaitAddress(application)).contains("?code=");
    }

    @Test
    void aLoginThatCannotContinueIsExplained() {
        browser.open(network.home().apiUrl() + "/oidc/login/username?authRequestID=forgotten");

        assertThat(browser.awaitText("This login has expired")).contains("Go back to your application");
    }

    private void addUserWithApp(String name, String password) {
        ObjectNode policy = JSON.createObjectNode().put("name", "app");
        ObjectNode first = policy.putObject("primary");
        first.putObject("cert").put("allowed", false).put("allowExpiredCerts", false);
        first.putObject("extJwt").put("allowed", false).putArray("allowedSigners");
        first.putObject("updb")
                .put("allowed", true)
                .put("lockoutDurationMinutes", 0)
                .put("maxAttempts", 0)
                .put("minPasswordLength", 5)
                .put("requireMixedCase", false)
                .put("requireNumberChar", false)
                .put("requireSpecialChar", false);
        policy.putObject("secondary").put("requireTotp", true).putNull("requireExtJwtSigner");
        ObjectNode identity = JSON.createObjectNode()
                .put("name", name)
                .put("type", "Default")
                .put("isAdmin", false)
                .put(
                        "authPolicyId",
                        network.management()
                                .create("auth-policies", policy)
                                .path("id")
                                .asText());
        ObjectNode authenticator = JSON.createObjectNode()
                .put("method", "updb")
                .put("username", name)
                .put("password", password)
                .put(
                        "identityId",
                        network.management()
                                .create("identities", identity)
                                .path("id")
                                .asText());
        network.management().create("authenticators", authenticator);
    }

    /** RFC 6238. Counts {@code steps} of 30 s from now. */
    static String code(String secret, int steps) throws GeneralSecurityException {
        BigInteger bits = BigInteger.ONE;
        for (char letter : secret.toCharArray()) {
            bits = bits.shiftLeft(5).or(BigInteger.valueOf("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(letter)));
        }
        byte[] all = bits.shiftRight(secret.length() * 5 % 8).toByteArray();
        byte[] key = Arrays.copyOfRange(all, all.length - secret.length() * 5 / 8, all.length);
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(key, "HmacSHA1"));
        byte[] hash = mac.doFinal(ByteBuffer.allocate(8)
                .putLong(System.currentTimeMillis() / 30_000 + steps)
                .array());
        int number = ByteBuffer.wrap(hash, hash[19] & 15, 4).getInt() & Integer.MAX_VALUE;
        return String.format(Locale.ROOT, "%06d", number % 1_000_000);
    }
}
